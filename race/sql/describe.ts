import { type Command, isCommand, isQuery, readCommand, runsStoredCode } from "./command.ts";
import { cacheByText } from "./text-cache.ts";
import { normalizeSql, readNames, readTokens } from "./tokens.ts";

/**
 * How the scheduler treats a text:
 * - `query`: one statement that reads or writes rows, and takes a snapshot;
 * - `session-only`: one statement that only changes or shows the session's own state;
 * - `release`: RELEASE SAVEPOINT, which wakes the sessions that wait for the subtransaction;
 * - `end`: a plain COMMIT or ROLLBACK;
 * - `other`: anything else, including a text of several statements.
 */
export type StatementKind = "query" | "session-only" | "release" | "end" | "other";

/** What is known about a text that a client sends, from its syntax alone. It may hold several statements. */
export type StatementDescription = {
  readonly kind: StatementKind;
  /** The command of each statement. */
  readonly commands: readonly Command[];
  /** The command of its only statement, or `other` if it may have several. */
  readonly command: Command;
  /** Its keywords and names in lower case, without those in strings and comments. */
  readonly names: readonly string[];
  /** Whether it may write or lock rows, apart from what the functions that it calls do. */
  readonly mayWriteOrLock: boolean;
  /**
   * Whether it only opens a transaction and changes its settings. Other participants cannot observe that, so it takes
   * no step. SET CONSTRAINTS is excluded because it runs checks.
   */
  readonly onlyBegins: boolean;
  /** Whether its last statement is a plain COMMIT or ROLLBACK. */
  readonly endsTransaction: boolean;
  /** Whether it is what a client sends after an error: the end of the transaction, or a rollback to a savepoint. */
  readonly isCleanup: boolean;
  /** Whether it has the keyword anywhere, even in a string, which may be executed. */
  readonly mayBegin: boolean;
  /** The same for a commit, which CALL and DO may also run. */
  readonly mayCommit: boolean;
};

const plainEndPattern = /^(?:commit|end|rollback|abort)(?:\s+(?:work|transaction))?$/;

/** Matches the keywords of a query that may lock rows: a locking clause, or the use of a cursor that has one. */
export const rowLockPattern = /\bfor\b[\s\S]*\b(?:update|share)\b|\b(?:fetch|move)\b/i;

export const describeStatement = cacheByText((text): StatementDescription => {
  const code = normalizeSql(text);
  const statements = code.split(";").map((statement) => statement.trim());
  while (statements.length > 1 && statements.at(-1) === "") statements.pop();
  const commands = statements.map(readCommand);
  const [first = "empty", ...rest] = commands;
  const isCertain = !hasAmbiguousQuotes(text);
  const command = isCertain && rest.length === 0 ? first : "other";
  const endsTransaction = plainEndPattern.test(statements.at(-1) ?? "");
  const kind = getKind(command, endsTransaction);
  return {
    kind,
    commands,
    command,
    names: readNames(text),
    mayWriteOrLock:
      /\b(?:insert|update|delete|merge|into)\b/.test(code) || rowLockPattern.test(code),
    onlyBegins:
      isCertain &&
      first === "begin" &&
      rest.every((other) => isCommand(other, "empty", "set", "set snapshot")),
    endsTransaction,
    isCleanup: kind === "end" || /^rollback\b/i.test(text),
    mayBegin: /\b(?:begin|start)\b/i.test(text),
    mayCommit: /\b(?:commit|end|call|do)\b/i.test(text),
  };
});

/**
 * Returns whether a text does several things that no other participant can be scheduled between: several queries, a
 * query and its commit, or a call of code that may contain those.
 */
export function isCompound(text: string, isAutocommit: boolean): boolean {
  const { kind, commands } = describeStatement(text);
  if (kind !== "other") return false;
  const queryCount = commands.filter(isQuery).length;
  const commitsItself = isAutocommit && commands[0] !== "begin";
  return (
    queryCount > 1 ||
    (queryCount > 0 && (commitsItself || commands.includes("commit"))) ||
    (commitsItself && commands.some(runsStoredCode))
  );
}

/** Returns whether a text is no single query, but is one transaction that behaves the same between BEGIN and COMMIT. */
export function canWrapText(text: string): boolean {
  const { commands } = describeStatement(text);
  if (commands.length === 1) return commands[0] === "execute";
  const controls = ["begin", "commit", "rollback", "rollback to", "savepoint", "release"] as const;
  return !commands.some((command) => isCommand(command, ...controls));
}

/**
 * Returns whether the text alone does not determine where its statements end. Whether a backslash escapes a quote in
 * an ordinary string depends on standard_conforming_strings, and on whether the string continues an escape string.
 */
function hasAmbiguousQuotes(text: string): boolean {
  return readTokens(text).some(
    (token) =>
      token.isUnclosed ||
      (token.text.startsWith("'") && token.text.includes("\\'") && text.includes(";")),
  );
}

function getKind(command: Command, endsTransaction: boolean): StatementKind {
  if (isQuery(command)) return "query";
  if (isCommand(command, "show", "savepoint", "reset", "set")) return "session-only";
  if (command === "release") return "release";
  return endsTransaction && command !== "other" ? "end" : "other";
}
