import fc from "fast-check";
import { expect, test } from "vitest";
import { assertProperty } from "../../property.testing.ts";
import {
  type ArrayVersion,
  createEmptyVersion,
  diffVersions,
  forEachValue,
  getValueAt,
  withValue,
} from "./persistent-array.ts";

const numbers = fc.oneof(fc.nat({ max: 5 }), fc.nat({ max: 90 }));
/** Each step picks an earlier version, counted back from the last, and sets one index to a value. */
const steps = fc.array(
  fc.record({
    back: fc.oneof({ weight: 6, arbitrary: fc.constant(0) }, fc.nat({ max: 300 })),
    number: numbers,
    value: fc.option(fc.nat({ max: 2 }), { nil: undefined }),
  }),
  { maxLength: 250, size: "max" },
);
type Oracle = ReadonlyMap<number, number>;
type TrackedVersion = { readonly version: ArrayVersion; readonly oracle: Oracle };

function buildVersions(
  list: typeof steps extends fc.Arbitrary<infer Steps> ? Steps : never,
): TrackedVersion[] {
  const versions: TrackedVersion[] = [{ version: createEmptyVersion(), oracle: new Map() }];
  for (const { back, number, value } of list) {
    const from = versions.at(-1 - (back % versions.length));
    if (from === undefined) throw new Error("no version");
    const oracle = new Map(from.oracle);
    if (value === undefined) oracle.delete(number);
    else oracle.set(number, value);
    versions.push({ version: withValue(from.version, number, value), oracle });
  }
  return versions;
}

function listValues(version: ArrayVersion): [number, unknown][] {
  const actual: [number, unknown][] = [];
  forEachValue(version, (number, value) => actual.push([number, value]));
  return actual;
}

const toSortedEntries = (oracle: Oracle): [number, number][] =>
  [...oracle].sort((a, b) => a[0] - b[0]);

/** Returns the number of steps between a version and the backing array. */
function getChainLength({ state }: ArrayVersion): number {
  let steps = 0;
  for (let each = state; each.tag === "older"; each = each.next.state) steps += 1;
  return steps;
}

test("property: every version keeps its values, regardless of the order of reads", () => {
  let longestChain = 0;
  assertProperty(
    fc.property(steps, fc.array(fc.tuple(fc.nat(), numbers)), (list, reads) => {
      const versions = buildVersions(list);
      for (const [versionIndex, number] of reads) {
        const { version, oracle } = versions[versionIndex % versions.length] ?? {};
        if (version === undefined) throw new Error("no version");
        longestChain = Math.max(longestChain, getChainLength(version));
        expect(getValueAt(version, number)).toBe(oracle?.get(number));
      }
      for (const { version, oracle } of versions)
        expect(listValues(version)).toEqual(toSortedEntries(oracle));
    }),
    { numRuns: 150, reached: () => expect(longestChain).toBeGreaterThan(40) },
  );
});

test("property: the differences between two versions match those of their expected contents", () => {
  let separateArrayCount = 0;
  assertProperty(
    fc.property(steps, fc.array(fc.tuple(fc.nat(), fc.nat())), (list, pairs) => {
      const versions = buildVersions(list);
      for (const [one, other] of pairs) {
        const [before, after] = [
          versions[one % versions.length],
          versions[other % versions.length],
        ];
        if (before === undefined || after === undefined) throw new Error("no version");
        const indices = new Set([...before.oracle.keys(), ...after.oracle.keys()]);
        const expected = [...indices]
          .sort((a, b) => a - b)
          .map((number) => ({
            number,
            before: before.oracle.get(number),
            after: after.oracle.get(number),
          }))
          .filter((each) => each.before !== each.after);
        const actual = diffVersions(before.version, after.version);
        expect(actual.toSorted((a, b) => a.number - b.number)).toEqual(expected);
        // `diffVersions` has made `after` the newest version of its chain. Count the cases where `before` belongs to
        // another chain.
        if (getBackingArray(before.version) !== getBackingArray(after.version))
          separateArrayCount += 1;
      }
    }),
    { numRuns: 150, reached: () => expect(separateArrayCount).toBeGreaterThan(40) },
  );
});

function getBackingArray({ state }: ArrayVersion): object {
  let each = state;
  while (each.tag === "older") each = each.next.state;
  return each.values;
}

test("every version stays within a bounded number of steps of its backing array, after many updates and alternating reads", () => {
  let newest = createEmptyVersion();
  for (let at = 0; at < 10_000; at += 1) newest = withValue(newest, at, at);
  const retained: ArrayVersion[] = [newest];
  for (let at = 0; at < 20_000; at += 1) {
    newest = withValue(newest, at % 10_000, "other");
    if (at % 100 === 0) retained.push(newest);
  }
  // The bound is six times the square root of 10,000, plus the change that started a new chain.
  expect(Math.max(...retained.map(getChainLength))).toBeLessThanOrEqual(601);
  expect(new Set(retained.map(getBackingArray)).size).toBeGreaterThan(30);
  for (const version of retained) for (const at of [0, 9999]) getValueAt(version, at);
  expect(Math.max(...retained.map(getChainLength))).toBeLessThanOrEqual(601);
});

test("after a long chain, later changes do not each copy the array", () => {
  let base = createEmptyVersion();
  for (let at = 0; at < 5000; at += 1) base = withValue(base, at, at);
  const branches = Array.from({ length: 500 }, (_, at) => withValue(base, at, "branch"));
  expect(new Set(branches.map(getBackingArray)).size).toBeLessThanOrEqual(3);
});
