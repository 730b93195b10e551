import fc from "fast-check";
import { expect, test } from "vitest";
import { assertProperty } from "../../../tests/support/property.ts";
import { findFewestHolders } from "./holders.ts";

/** Lists every subset, ordered by size and then by the positions of the members. */
function listSubsetsBySize(count: number): readonly (readonly number[])[] {
  const subsets = Array.from({ length: 2 ** count }, (_, mask) =>
    Array.from({ length: count }, (_unused, index) => index).filter(
      (index) => (mask & (1 << index)) !== 0,
    ),
  );
  return subsets.sort((a, b) => a.length - b.length || (a.join() < b.join() ? -1 : 1));
}

test("property: findFewestHolders returns the smallest sufficient subset, with ties broken by arrival", () => {
  const amounts = fc.array(fc.integer({ min: 1, max: 9 }), { maxLength: 7 });
  assertProperty(
    fc.property(amounts, fc.integer({ min: -3, max: 40 }), (values, threshold) => {
      const holders = values.map((amount, operation) => ({ operation, amount }));
      const expected = listSubsetsBySize(values.length).find(
        (members) => members.reduce((sum, index) => sum + (values[index] ?? 0), 0) >= threshold,
      );
      const fewest = findFewestHolders(holders, threshold);
      expect(fewest?.members).toEqual(expected);
      expect(fewest?.count).toBe(expected?.length);
    }),
    { numRuns: 400 },
  );
});

test("findFewestHolders returns a count instead of a list when more than 32 operations are needed to reach the threshold", () => {
  const holders = Array.from({ length: 40 }, (_, operation) => ({ operation, amount: 1 }));
  expect(findFewestHolders(holders, 32)?.members).toHaveLength(32);
  expect(findFewestHolders(holders, 33)).toEqual({ count: 33, members: undefined });
  expect(findFewestHolders(holders, 41)).toBeUndefined();
});
