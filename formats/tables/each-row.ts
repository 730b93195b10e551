import { rowAt, type Separator } from "./split-rows.ts";

/**
 * Gives each row of a text to `take`, split as `splitRows` does, so that a caller keeps no more of a table with a
 * million rows than it needs. Returns the number of the first row whose quotes are not in place; undefined where
 * all could be read.
 */
export function eachRow(
  text: string,
  separator: Separator,
  take: (cells: readonly string[], row: number) => void,
): number | undefined {
  const quoteFrom = nextOf(text, '"');
  const turnFrom = nextOf(text, "\r");
  let at = text.startsWith("\ufeff") ? 1 : 0;
  for (let row = 1; at < text.length; row += 1) {
    const found = text.indexOf("\n", at);
    const end = found === -1 ? text.length : found;
    const turn = turnFrom(at);
    // A line without quotes, which a line feed ends, is split at once.
    if (quoteFrom(at) > end && turn >= end - 1) {
      take(text.slice(at, Math.min(turn, end)).split(separator), row);
      at = end + 1;
      continue;
    }
    const split = rowAt(text, at, separator);
    if (split === undefined) return row;
    take(split.cells, row);
    at = split.next;
  }
  return undefined;
}

/** Tells where a character stands next, or the end of the text; each place is asked for from a later one. */
function nextOf(text: string, character: string): (from: number) => number {
  let next = -1;
  return (from) => {
    if (next < from) {
      const found = text.indexOf(character, from);
      next = found === -1 ? Number.POSITIVE_INFINITY : found;
    }
    return next;
  };
}
