import type { Problem } from "../tree/problem.ts";
import { type Cursor, findLineEnd, findTriviaEnd, ParseAbort } from "./cursor.ts";
import { findCertainHint } from "./hint.ts";
import { findUnmatchedBracket } from "./look-ahead.ts";

/**
 * Parses one statement. If that fails, records the problem and moves to the next line that can begin a statement, so
 * that one parse reports all independent errors.
 */
export function readWithRecovery<Result>(
  cursor: Cursor,
  path: string,
  problems: Problem[],
  read: () => Result,
): Result | undefined {
  const start = cursor.offset;
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ParseAbort)) throw error;
    const problem = findBracketProblem(cursor, start, error.problem.region.start) ?? error.problem;
    problems.push({ ...problem, path });
    cursor.openConstructs.length = 0;
    cursor.lastClosed = undefined;
    cursor.lastMultilineString = undefined;
    const failedAt = problem.region.start;
    // If one line ends in CR LF, all do, so report it once and skip the rest of the file.
    cursor.offset =
      cursor.text[failedAt] === "\r"
        ? cursor.text.length
        : findNextStatement(cursor.text, Math.max(failedAt, start + 1));
    return undefined;
  }
}

/**
 * Returns a problem for an unmatched closing bracket on the line where parsing stopped, or directly after it. Such a
 * bracket ends a block or a pattern early, so the rule that fails reports another place.
 */
function findBracketProblem(
  cursor: Cursor,
  start: number,
  failedAt: number,
): ParseAbort["problem"] | undefined {
  const { text, lastMultilineString } = cursor;
  // After a missing quote, or in another language's comment, a bracket may be meant as text.
  if ((lastMultilineString?.end ?? 0) > start || findCertainHint(text, failedAt) !== undefined)
    return undefined;
  const stoppedAt = Math.max(cursor.offset, failedAt);
  const end = Math.min(
    Math.max(findLineEnd(text, stoppedAt), findTriviaEnd(text, stoppedAt) + 1),
    findNextStatement(text, Math.max(failedAt, start + 1)),
  );
  const bracket = findUnmatchedBracket(text, start, end);
  if (bracket === undefined) return undefined;
  const { offset, expected } = bracket;
  // Inside another bracket, the rule's own message names the construct and what may follow.
  if (offset === failedAt && expected !== undefined) return undefined;
  const close = text.charAt(offset);
  const open = "([{".charAt(")]}".indexOf(close));
  return {
    code: "ParseFailure",
    expected: expected === undefined ? "no closing bracket here" : `\`${expected}\``,
    found: `\`${close}\``,
    enclosingConstruct: undefined,
    hint: `This \`${close}\` has no matching \`${open}\`. Remove it, or add the missing bracket.`,
    region: { start: offset, end: offset + 1 },
  };
}

/** Returns the offset of the first unindented line, at or after `from`, that looks like a new statement. */
function findNextStatement(text: string, from: number): number {
  const start = /^(?!(?:case|elif|else)\b)[a-zA-Z_([`"']/gm;
  start.lastIndex = from;
  return start.exec(text)?.index ?? text.length;
}
