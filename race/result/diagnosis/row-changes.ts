import { isDeepStrictEqual } from "node:util";
import { diffRows } from "../../common/row-diff.ts";
import type { Row } from "../../sql/conditions.ts";

/** An insert has no `before`, and a delete has no `after`. */
export type RowChange = { readonly before: Row | undefined; readonly after: Row | undefined };

/** The most rows among which the two versions of a row are matched by similarity. */
const comparedRowsMax = 100;

/**
 * Returns the changes between two states of a table. `key` has the columns that identify a row. Without them, or if
 * their values are masked, the new version of a row is taken to be the added row that is most similar to it.
 */
export function listRowChanges(
  before: readonly Row[],
  after: readonly Row[],
  key: readonly number[] = [],
): readonly RowChange[] {
  if (before === after) return [];
  const { removed, added } = diffRows(before, after);
  const hasKey = (row: Row) => key.every((column) => typeof row[column] === "string");
  const matches =
    key.length > 0 && removed.every(hasKey)
      ? matchByKey(removed, added, key)
      : matchBySimilarity(removed, added);
  const matched = new Set(matches);
  return [
    ...removed.map((row, index) => ({ before: row, after: added[matches[index] ?? -1] })),
    ...added.flatMap((row, index) => (matched.has(index) ? [] : { before: undefined, after: row })),
  ];
}

/** Returns the columns whose values an update changes. */
export function getChangedColumns({ before, after }: RowChange): readonly number[] {
  if (before === undefined || after === undefined) return [];
  return [...after.keys()].filter((column) => !isDeepStrictEqual(before[column], after[column]));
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

/** Returns the index of each removed row's new version, or -1. */
function matchByKey(removed: readonly Row[], added: readonly Row[], key: readonly number[]) {
  const toText = (row: Row) => JSON.stringify(key.map((column) => row[column]));
  const indexes = new Map(added.map((row, index) => [toText(row), index]));
  return removed.map((row) => indexes.get(toText(row)) ?? -1);
}

function matchBySimilarity(removed: readonly Row[], added: readonly Row[]) {
  if (removed.length === 1 && added.length === 1) return [0];
  const unmatched = [...added.entries()];
  return removed.map((row) => {
    const scores = unmatched
      .slice(0, comparedRowsMax)
      .map(([, other]) => getSimilarity(row, other));
    const best = Math.max(0, ...scores);
    const [match] = best > 0 ? unmatched.splice(scores.indexOf(best), 1) : [];
    return match?.[0] ?? -1;
  });
}

/** Counts the equal values of two rows. The first column is usually the key, so it outweighs the others. */
function getSimilarity(one: Row, other: Row): number {
  const weights = one.map((value, column) => {
    if (typeof value !== "string" || value !== other[column]) return 0;
    return column === 0 ? one.length : 1;
  });
  return weights.reduce<number>((sum, weight) => sum + weight, 0);
}
