import { expect, test } from "vitest";
import {
  createEmptyEntries,
  type DictEntries,
  diffEntries,
  getEntry,
  getSortedEntries,
  isSameEntries,
  type KeyComparator,
  withEntry,
  withoutEntry,
} from "./dict-entries.ts";

const byNumber: KeyComparator = (left, right) => Number(left) - Number(right);
const empty = createEmptyEntries(byNumber);

test("removed keys are freed, so a dictionary used as a queue does not grow", () => {
  let queue = empty;
  for (let index = 0; index < 20_000; index += 1) {
    queue = withEntry(queue, index, index);
    if (index >= 10) queue = withoutEntry(queue, index - 10);
  }
  expect(getSortedEntries(queue)).toEqual(
    Array.from({ length: 10 }, (_, index) => [19_990 + index, 19_990 + index]),
  );
  expect(queue.numbering.keys.length).toBeLessThanOrEqual(64);
});

test("a dictionary is unchanged and can still be diffed after dictionaries derived from it add keys", () => {
  let entries: DictEntries = empty;
  for (let index = 0; index < 1000; index += 1) entries = withEntry(entries, index, "first");
  for (let index = 1000; index < 5000; index += 1) {
    const branch = withEntry(entries, index, "only here");
    expect(getEntry(branch, index)).toBe("only here");
    expect(getEntry(entries, index)).toBeUndefined();
  }
  const after = withEntry(entries, 7, "second");
  expect(diffEntries(entries, after)).toEqual([[7, "second"]]);
  expect(diffEntries(after, withoutEntry(after, 7))).toEqual([[7, undefined]]);
  expect(getSortedEntries(entries).map(([key]) => key)).toEqual(
    Array.from({ length: 1000 }, (_, index) => index),
  );
});

test("diffEntries returns undefined for dictionaries that were created independently", () => {
  const one = withEntry(empty, 1, "a");
  const other = withEntry(createEmptyEntries(byNumber), 2, "a");
  expect(diffEntries(one, other)).toBeUndefined();
});

test("dictionaries with the same entries are equal regardless of how they were built", () => {
  const createFilled = (...keys: readonly number[]) =>
    keys.reduce((entries, key) => withEntry(entries, key, key), empty);
  for (const [left, right] of [
    [createFilled(1, 2, 3), createFilled(3, 1, 2)],
    [createFilled(1, 2, 3), withoutEntry(withEntry(createFilled(1, 2, 3), 500, 0), 500)],
  ] as const) {
    expect(isSameEntries(left, right, Object.is)).toBe(true);
    expect(isSameEntries(right, left, Object.is)).toBe(true);
  }
  for (const [left, right] of [
    [createFilled(1, 2), createFilled(1, 2, 3)],
    [createFilled(1, 2), withEntry(createFilled(2, 1), 1, "other")],
    [createFilled(1, 2), withEntry(createEmptyEntries(byNumber), 1, 1)],
    [createFilled(1, 2), withEntry(withEntry(createEmptyEntries(byNumber), 1, 1), 3, 2)],
  ] as const) {
    expect(isSameEntries(left, right, Object.is)).toBe(false);
    expect(isSameEntries(right, left, Object.is)).toBe(false);
  }
});
