import type { Problem } from "../tree/problem.ts";
import { type Cursor, ParseAbort } from "./cursor.ts";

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
    problems.push({ ...error.problem, path });
    cursor.openConstructs.length = 0;
    cursor.lastClosed = undefined;
    cursor.lastMultilineString = undefined;
    const failedAt = error.problem.region.start;
    // If one line ends in CR LF, all do, so report it once and skip the rest of the file.
    cursor.offset =
      cursor.text[failedAt] === "\r"
        ? cursor.text.length
        : findNextStatement(cursor.text, Math.max(failedAt, start + 1));
    return undefined;
  }
}

/** Returns the offset of the first unindented line, at or after `from`, that looks like a new statement. */
function findNextStatement(text: string, from: number): number {
  const start = /^(?!(?:case|elif|else)\b)[a-zA-Z_([`"']/gm;
  start.lastIndex = from;
  return start.exec(text)?.index ?? text.length;
}
