import { rowAt, type Separator } from "./split-rows.ts";

/**
 * Passes each row to `take`, split as by `splitRows`, and keeps none in memory. Returns the number of the
 * first row with a misplaced quote, or undefined. `trims` removes the spaces around unquoted cells.
 */
export function eachRow(
  text: string,
  separator: Separator,
  take: (cells: readonly string[], row: number) => void,
  trims = false,
): number | undefined {
  const quoteFrom = nextOf(text, '"');
  const turnFrom = nextOf(text, "\r");
  let at = text.startsWith("\ufeff") ? 1 : 0;
  for (let row = 1; at < text.length; row += 1) {
    const found = text.indexOf("\n", at);
    const end = found === -1 ? text.length : found;
    const turn = turnFrom(at);
    // A line without quotes, which a line feed ends, is split at once.
    if (!trims && quoteFrom(at) > end && turn >= end - 1) {
      take(text.slice(at, Math.min(turn, end)).split(separator), row);
      at = end + 1;
      continue;
    }
    const split = rowAt(text, at, separator, trims);
    if (split === undefined) return row;
    take(split.cells, row);
    at = split.next;
  }
  return undefined;
}

/** Returns a function that finds the next occurrence of a character, or Infinity. Offsets must not decrease. */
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
