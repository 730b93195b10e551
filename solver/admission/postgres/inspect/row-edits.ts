import { isBlank, type SqlToken, scanTokens } from "@receipts/postgres/sql-tokens.ts";

// A trigger edits its row only through the value that its PL/pgSQL function returns. So a column is safe if the function
// returns `new`, `old` or null, and no statement has that column or a whole row as its target.

/** Stands for the column among the tokens. No word or symbol has this form. */
const columnToken = "<column>";

/** Matches the column of `new` or `old`, or one of those rows. The function's name may come first. */
const target = String.raw`(?:\S+ \. )?(?:new|old) (?:\. ${columnToken} |(?!\. ))`;

const editPattern = new RegExp(
  [
    // An assignment or a declaration. `then` and `else` also occur in expressions.
    `(?:;|declare|begin|loop|> >) ${target}`,
    `(?:then|else) ${target}[:=[]`,
    // A list of targets. `for` also matches `alias for new`.
    String.raw`(?:into|strict|for|foreach) (?:\S+ (?:\. \S+ )*, )*${target}`,
    `(?:call|diagnostics) (?:[^;]* )?${target}`,
    String.raw`return (?!(?:new|old|null|coalesce \( (?:new , old|old , new) \)) ;)`,
  ]
    .map((pattern) => ` ${pattern}`)
    .join("|"),
);

/** Returns whether a `before` row trigger with this PL/pgSQL body could store another value in the column. */
export function mayEditColumn(body: string, column: string): boolean {
  const tokens = Array.from(scanTokens(body))
    .filter((token) => !isBlank(token))
    .map((token) => normalizeToken(token, column.toLowerCase()));
  // A column that has the name of a keyword or a row is replaced only where it is a field.
  const text = tokens.map(({ text, isColumn }, at) =>
    isColumn && tokens[at - 1]?.text === "." ? columnToken : text,
  );
  return editPattern.test(` ${text.join(" ")} `);
}

/** Removes the quotes of a plain name. Any other quoted text becomes one token without spaces. */
function normalizeToken({ kind, text }: SqlToken, column: string) {
  const name = (
    text.startsWith('"') ? text.slice(1, -1).replaceAll('""', '"') : text
  ).toLowerCase();
  const isPlain = kind !== "quoted" || /^\w+$/.test(name);
  return { text: isPlain ? name : "<quoted>", isColumn: name === column };
}
