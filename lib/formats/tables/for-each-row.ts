import { type CellSeparator, createQuoteCheck, readRow } from "./split-rows.ts";

/** `emptyStrings` has the indexes of the cells that are written as `""`. */
export type RowVisitor = (
  cells: readonly string[],
  row: number,
  emptyStrings?: readonly number[],
) => void;

/**
 * Passes each row to `onRow`, split as by `splitRows`, and keeps none in memory. Returns the number of the first row
 * with a misplaced quote, or undefined. `trimCells` removes the spaces around unquoted cells.
 */
export function forEachRow(
  text: string,
  separator: CellSeparator,
  onRow: RowVisitor,
  trimCells = false,
): number | undefined {
  const findQuote = createCharFinder(text, '"');
  const findCarriageReturn = createCharFinder(text, "\r");
  const findDoubtfulQuote = createQuoteCheck();
  let offset = text.startsWith("\ufeff") ? 1 : 0;
  for (let row = 1; offset < text.length; row += 1) {
    const index = text.indexOf("\n", offset);
    const end = index === -1 ? text.length : index;
    const carriageReturn = findCarriageReturn(offset);
    // Fast path: a line that has no quotes and ends in a line feed is split directly.
    if (!trimCells && findQuote(offset) > end && carriageReturn >= end - 1) {
      onRow(text.slice(offset, Math.min(carriageReturn, end)).split(separator), row);
      offset = end + 1;
      continue;
    }
    const split = readRow(text, offset, separator, trimCells);
    if (split === undefined) return row;
    const doubtfulRow = findDoubtfulQuote(split, row);
    if (doubtfulRow !== undefined) return doubtfulRow;
    onRow(split.cells, row, split.emptyStrings);
    offset = split.next;
  }
  return undefined;
}

/** Returns a function that finds the next occurrence of a character, or Infinity. Offsets must not decrease. */
function createCharFinder(text: string, character: string): (from: number) => number {
  let next = -1;
  return (from) => {
    if (next < from) {
      const index = text.indexOf(character, from);
      next = index === -1 ? Number.POSITIVE_INFINITY : index;
    }
    return next;
  };
}
