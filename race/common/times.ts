// Recognizes the times in stored values.

import type { RowDiff, Rows } from "./row-diff.ts";

type Row = Rows[number];

/** A date with a time, or a Unix time from 2020 to 2036, with any fraction. */
const timePattern =
  /(\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d)(?:\.\d+)?|\b((?:1[6-9]|20)\d{8})(?:\d{3}|\d{6}|\.\d+)?\b/g;

/** A larger change of a time is not explained by the clock moving during a race. */
const tickMsMax = 3_600_000;

/** Returns the times in a value, in whole seconds as milliseconds, without their zones. */
export function listTimes(text: string): readonly number[] {
  return [...text.matchAll(timePattern)].map(([, date, seconds]) =>
    date === undefined ? Number(seconds) * 1000 : Date.parse(`${date.replace(" ", "T")}Z`),
  );
}

/** Returns whether two values are equal apart from times that are at most `clockMs` apart. */
export function isEqualUpToClock(one: string, other: string, clockMs: number): boolean {
  if (one.replace(timePattern, "") !== other.replace(timePattern, "")) return false;
  const [times, otherTimes] = [listTimes(one), listTimes(other)];
  return !times.some((time, index) => Math.abs(time - (otherTimes[index] ?? 0)) > clockMs);
}

/**
 * Separates the updates that change nothing but a reading of the clock. `ticks` has their old and new rows; `removed`
 * and `added` have the other changes.
 */
export function splitClockTicks(
  changes: RowDiff,
): RowDiff & { readonly ticks: readonly (readonly [Row, Row])[] } {
  const toKey = (row: Row) => JSON.stringify(row).replace(timePattern, "");
  const candidates = new Map<string, Row[]>();
  for (const row of changes.added) {
    const rows = candidates.get(toKey(row)) ?? [];
    rows.push(row);
    candidates.set(toKey(row), rows);
  }
  const ticks: (readonly [Row, Row])[] = [];
  const removed: Row[] = [];
  for (const row of changes.removed) {
    const rows = candidates.get(toKey(row)) ?? [];
    const next = rows.at(-1);
    if (next && isEqualUpToClock(JSON.stringify(row), JSON.stringify(next), tickMsMax)) {
      ticks.push([row, next]);
      rows.pop();
    } else removed.push(row);
  }
  const ticked = new Set(ticks.map(([, row]) => row));
  return { ticks, removed, added: changes.added.filter((row) => !ticked.has(row)) };
}
