/** The maximum number of suggestions in a message. */
const suggestionsMax = 3;

/** The distance between names that differ only in case, which is less than any other edit. */
const caseOnlyDistance = 0.5;

/**
 * Returns the candidates nearest to `name`, best first, without duplicates. A candidate is near if at most a third of
 * the letters must change (one for short names, none for a single letter), or if it differs only in case. Ties are in
 * code-unit order.
 */
export function findSimilarNames(name: string, candidates: Iterable<string>): readonly string[] {
  const limit = name.length === 1 ? caseOnlyDistance : Math.max(1, Math.floor(name.length / 3));
  const matches: { readonly candidate: string; readonly distance: number }[] = [];
  for (const candidate of new Set(candidates)) {
    if (candidate === name) continue;
    const distance = getCaseDistance(name, candidate) ?? editDistance(name, candidate, limit);
    if (distance <= limit) matches.push({ candidate, distance });
  }
  return matches
    .sort((left, right) => left.distance - right.distance || compareCodeUnits(left, right))
    .slice(0, suggestionsMax)
    .map(({ candidate }) => candidate);
}

function getCaseDistance(left: string, right: string): number | undefined {
  return left.toLowerCase() === right.toLowerCase() ? caseOnlyDistance : undefined;
}

function compareCodeUnits(
  left: { readonly candidate: string },
  right: { readonly candidate: string },
) {
  if (left.candidate === right.candidate) return 0;
  return left.candidate < right.candidate ? -1 : 1;
}

/**
 * Returns the fewest insertions, deletions, replacements and swaps of adjacent characters that turn one text into the
 * other (optimal string alignment, in UTF-16 code units). Returns `Infinity` if the lengths alone differ by more than
 * `limit`.
 */
export function editDistance(left: string, right: string, limit: number): number {
  if (Math.abs(left.length - right.length) > limit) return Number.POSITIVE_INFINITY;
  let beforeLast: readonly number[] = [];
  let last = createFirstRow(right);
  for (let row = 1; row <= left.length; row += 1) {
    const next = computeRow(left, right, row, { last, beforeLast });
    beforeLast = last;
    last = next;
  }
  return getCell(last, right.length);
}

function createFirstRow(right: string): readonly number[] {
  const row: number[] = [];
  for (let column = 0; column <= right.length; column += 1) row.push(column);
  return row;
}

function computeRow(
  left: string,
  right: string,
  row: number,
  above: { readonly last: readonly number[]; readonly beforeLast: readonly number[] },
): readonly number[] {
  const next = [row];
  for (let column = 1; column <= right.length; column += 1) {
    const same = left[row - 1] === right[column - 1];
    let best = Math.min(
      getCell(above.last, column) + 1,
      getCell(next, column - 1) + 1,
      getCell(above.last, column - 1) + (same ? 0 : 1),
    );
    const swapped =
      row > 1 &&
      column > 1 &&
      left[row - 1] === right[column - 2] &&
      left[row - 2] === right[column - 1];
    if (swapped) best = Math.min(best, getCell(above.beforeLast, column - 2) + 1);
    next.push(best);
  }
  return next;
}

function getCell(row: readonly number[], index: number): number {
  const value = row[index];
  if (value === undefined) throw new Error(`no column ${index} in a row of ${row.length}`);
  return value;
}
