/** Predefined edits to the demo's handlers, each of which the reader applies with one button. */
export const preparedEdits = ["credit-twice", "drop-the-debit", "delete-the-guard"] as const;

export type PreparedEdit = (typeof preparedEdits)[number];

type Replacement = readonly [from: string, to: string];

/** Each text to replace occurs exactly once in the published handlers. */
const replacements: Readonly<Record<PreparedEdit, readonly Replacement[]>> = {
  "credit-twice": [[".add(amount))", ".add(amount).add(amount))"]],
  "drop-the-debit": [["balance_of(now, source).sub(amount))", "balance_of(now, source))"]],
  "delete-the-guard": [
    [", permits\n", "\n"],
    ["amount) as request: Transfer)", "amount): Transfer)"],
    ["; or changes nothing and answers False.", "."],
    ["  if now.permits(request):\n", ""],
    ["    now = now.with_balance(source", "  now = now.with_balance(source"],
    ["    now = now.with_balance(target", "  now = now.with_balance(target"],
    ["    _ <- accounts", "  _ <- accounts"],
    ["    pure(True)\n  else:\n    pure(False)\n", "  pure(True)\n"],
  ],
};

/** Applies a prepared edit. Throws if the handlers no longer contain the text that it replaces. */
export function applyPreparedEdit(handlers: string, edit: PreparedEdit): string {
  return replacements[edit].reduce((text, [from, to]) => {
    if (text.split(from).length !== 2)
      throw new Error(`"${from}" does not stand once in the handlers`);
    return text.replace(from, () => to);
  }, handlers);
}

/** Returns the number of the first line in the handler's body that a prepared edit changes. */
export function findEditedLine(handlers: string, edit: PreparedEdit): number {
  const lines = handlers.split("\n");
  const signature = lines.findIndex((line) => line.startsWith("def "));
  const editedLines = applyPreparedEdit(handlers, edit).split("\n");
  return editedLines.findIndex((line, index) => index > signature && line !== lines[index]) + 1;
}

export function isPreparedEdit(name: string): name is PreparedEdit {
  return preparedEdits.some((edit) => edit === name);
}
