import { expect, test } from "vitest";
import {
  createEmptyEntries,
  type DictEntries,
  diffEntries,
  getEntry,
  getSortedEntries,
  isSameEntries,
  type KeyOrder,
  withEntry,
  withoutEntry,
} from "./dict-entries.ts";

const byNumber: KeyOrder = (left, right) => Number(left) - Number(right);
const empty = createEmptyEntries(byNumber);

test("removed keys are freed, so a dictionary used as a queue does not grow", () => {
  let queue = empty;
  for (let at = 0; at < 20_000; at += 1) {
    queue = withEntry(queue, at, at);
    if (at >= 10) queue = withoutEntry(queue, at - 10);
  }
  expect(getSortedEntries(queue)).toEqual(
    Array.from({ length: 10 }, (_, at) => [19_990 + at, 19_990 + at]),
  );
  expect(queue.numbering.keys.length).toBeLessThanOrEqual(64);
});

test("a dictionary keeps its key numbering when derived dictionaries add keys", () => {
  let all: DictEntries = empty;
  for (let at = 0; at < 1000; at += 1) all = withEntry(all, at, "first");
  for (let at = 1000; at < 5000; at += 1) {
    const branch = withEntry(all, at, "only here");
    expect(getEntry(branch, at)).toBe("only here");
    expect(getEntry(all, at)).toBeUndefined();
  }
  const after = withEntry(all, 7, "second");
  expect(diffEntries(all, after)).toEqual([[7, "second"]]);
  expect(diffEntries(after, withoutEntry(after, 7))).toEqual([[7, undefined]]);
  expect(getSortedEntries(all).map(([key]) => key)).toEqual(
    Array.from({ length: 1000 }, (_, at) => at),
  );
});

test("unrelated dictionaries are not compared by key numbers", () => {
  const one = withEntry(empty, 1, "a");
  const other = withEntry(createEmptyEntries(byNumber), 2, "a");
  expect(diffEntries(one, other)).toBeUndefined();
});

test("dictionaries with the same entries are equal regardless of how they were built", () => {
  const filled = (...keys: readonly number[]) =>
    keys.reduce((all, key) => withEntry(all, key, key), empty);
  for (const [left, right] of [
    [filled(1, 2, 3), filled(3, 1, 2)],
    [filled(1, 2, 3), withoutEntry(withEntry(filled(1, 2, 3), 500, 0), 500)],
  ] as const) {
    expect(isSameEntries(left, right, Object.is)).toBe(true);
    expect(isSameEntries(right, left, Object.is)).toBe(true);
  }
  for (const [left, right] of [
    [filled(1, 2), filled(1, 2, 3)],
    [filled(1, 2), withEntry(filled(2, 1), 1, "other")],
    [filled(1, 2), withEntry(createEmptyEntries(byNumber), 1, 1)],
    [filled(1, 2), withEntry(withEntry(createEmptyEntries(byNumber), 1, 1), 3, 2)],
  ] as const) {
    expect(isSameEntries(left, right, Object.is)).toBe(false);
    expect(isSameEntries(right, left, Object.is)).toBe(false);
  }
});
