export type EditDistanceOptions = {
  /** If the lengths alone differ by more than this, the distance is `Infinity`, and is not computed. */
  readonly limit?: number;
  /** The number of edits that a swap of adjacent characters counts as. The default is 1. */
  readonly swapCost?: 1 | 2;
};

/**
 * Returns the fewest insertions, deletions, replacements and swaps of adjacent characters that turn one text into the
 * other (optimal string alignment). With a `swapCost` of 2, this is the Levenshtein distance.
 */
export function editDistance(
  one: string,
  other: string,
  { limit = Number.POSITIVE_INFINITY, swapCost = 1 }: EditDistanceOptions = {},
): number {
  const [left, right] = [[...one], [...other]];
  if (Math.abs(left.length - right.length) > limit) return Number.POSITIVE_INFINITY;
  let beforeLast: readonly number[] = [];
  let last = Array.from({ length: right.length + 1 }, (_, column) => column);
  for (const [row, letter] of left.entries()) {
    const next = [row + 1];
    for (const [column, otherLetter] of right.entries()) {
      const isSwapped = letter === right[column - 1] && otherLetter === left[row - 1];
      next.push(
        Math.min(
          getCell(last, column + 1) + 1,
          getCell(next, column) + 1,
          getCell(last, column) + (letter === otherLetter ? 0 : 1),
          isSwapped ? getCell(beforeLast, column - 1) + swapCost : Number.POSITIVE_INFINITY,
        ),
      );
    }
    [beforeLast, last] = [last, next];
  }
  return getCell(last, right.length);
}

function getCell(row: readonly number[], index: number): number {
  const value = row[index];
  if (value === undefined) throw new Error(`no column ${index} in a row of ${row.length}`);
  return value;
}
