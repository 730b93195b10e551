import { describe, expect, test } from "vitest";
import {
  countElements,
  countOrders,
  factorial,
  findFirstOrder,
  findLargestSubset,
  findSmallestSubset,
  searchedOperationsMax,
  tabulate,
  tabulateReachable,
} from "./subset-table.ts";

const allowAll = (elementCount: number): Uint8Array => new Uint8Array(2 ** elementCount).fill(1);

test("if all subsets are allowed, every order is safe and the first one is ascending", () => {
  expect(countOrders(0b1011, allowAll(4))).toBe(6n);
  expect(findFirstOrder(0b1011, allowAll(4))).toEqual([0, 1, 3]);
});

test("order counts stay exact beyond 2^53", () => {
  expect(countOrders(2 ** 19 - 1, allowAll(19))).toBe(121645100408832000n);
  expect(factorial(19)).toBe(121645100408832000n);
});

test("if element 1 must precede 0 and 2, two of the six orders are safe", () => {
  const allowed = Uint8Array.from([1, 0, 1, 1, 0, 0, 1, 1]);
  expect(countOrders(0b111, allowed)).toBe(2n);
  expect(findFirstOrder(0b111, allowed)).toEqual([1, 0, 2]);
});

test("ties between subsets of equal size go to the lexicographically first", () => {
  const marked = new Set([0b0110, 0b1001, 0b1100]);
  const table = allowAll(4).map((_, subset) => (marked.has(subset) ? 1 : 0));
  expect(findLargestSubset(0b1111, table)).toBe(0b1001);
  expect(findLargestSubset(0b1110, table)).toBe(0b0110);
  expect(findSmallestSubset(0b1111, (subset) => marked.has(subset))).toBe(0b1001);
  expect(findSmallestSubset(0b1110, (subset) => marked.has(subset))).toBe(0b0110);
});

describe("subset tables are limited to 20 elements", () => {
  const noopTracker = { add: () => {}, remove: () => {}, allowed: () => true };
  const tooMany = searchedOperationsMax + 1;
  test.for<readonly [string, () => unknown]>([
    ["tabulate throws above the limit", () => tabulate(tooMany, noopTracker)],
    ["tabulateReachable throws above the limit", () => tabulateReachable(tooMany, allowAll(1))],
    ["countOrders throws above the limit", () => countOrders(2 ** tooMany - 1, allowAll(1))],
  ])("%s", ([, build]) => {
    expect(build).toThrow("a table over 21 things; at most 20");
  });

  test("a table at exactly the limit is built", () => {
    expect(tabulateReachable(searchedOperationsMax, allowAll(0))).toHaveLength(
      2 ** searchedOperationsMax,
    );
  });
});

test("countElements counts the set bits of a subset, up to bit 30", () => {
  const subsets = [0, 1, 0b1010_1010, 2 ** 20 - 1, 2 ** 30 - 1, 1 << 30];
  expect(subsets.map(countElements)).toEqual([0, 1, 4, 20, 30, 1]);
});
