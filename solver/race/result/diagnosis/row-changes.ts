import { diffRows } from "../../common/row-diff.ts";
import type { Row } from "../../sql/conditions.ts";

/** An insert has no `before`, and a delete has no `after`. */
export type RowChange = { readonly before: Row | undefined; readonly after: Row | undefined };

/** The most rows among which the two versions of a row are matched by similarity. */
const comparedRowsMax = 100;

/**
 * Returns the changes between two states of a table. A result records no primary keys, so the new version of a row is
 * taken to be the added row that has the most values in common with it.
 */
export function listRowChanges(
  before: readonly Row[],
  after: readonly Row[],
): readonly RowChange[] {
  if (before === after) return [];
  const { removed, added } = diffRows(before, after);
  const unmatched = [...added];
  const changes = removed.map((row): RowChange => {
    const scores = unmatched.slice(0, comparedRowsMax).map((other) => getSimilarity(row, other));
    const best = Math.max(0, ...scores);
    const isOnlyPair = removed.length === 1 && added.length === 1;
    const [match] = best > 0 || isOnlyPair ? unmatched.splice(scores.indexOf(best), 1) : [];
    return { before: row, after: match };
  });
  return [...changes, ...unmatched.map((row) => ({ before: undefined, after: row }))];
}

/** Returns the columns whose values an update changes. */
export function getChangedColumns({ before, after }: RowChange): readonly number[] {
  if (before === undefined || after === undefined) return [];
  return [...after.keys()].filter((column) => !isEqual(before[column], after[column]));
}

/** Returns whether a change in one list starts from a row version that a change in the other starts from or produces. */
export function haveCommonRow(one: readonly RowChange[], other: readonly RowChange[]): boolean {
  const continues = (later: readonly RowChange[], earlier: readonly RowChange[]) => {
    const versions = new Set(earlier.flatMap(getVersions).map((row) => JSON.stringify(row)));
    return later.some(({ before }) => versions.has(JSON.stringify(before)));
  };
  return continues(one, other) || continues(other, one);
}

export function getVersions({ before, after }: RowChange): readonly Row[] {
  return [before, after].filter((row) => row !== undefined);
}

export function isEqual(one: unknown, other: unknown): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}

/** Counts the equal values of two rows. The first column is usually the key, so it outweighs the others. */
function getSimilarity(one: Row, other: Row): number {
  const weights = one.map((value, column) => {
    if (typeof value !== "string" || value !== other[column]) return 0;
    return column === 0 ? one.length : 1;
  });
  return weights.reduce<number>((sum, weight) => sum + weight, 0);
}
