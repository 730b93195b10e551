import { describe, expect, test } from "vitest";
import { findComponents } from "./components.ts";
import type { AdmissionProblem, BalanceProperty } from "./question.ts";

const propertyOn = (...keys: readonly number[]): BalanceProperty => ({
  name: keys.join(),
  scope: "step",
  keys,
  holds: () => true,
});

/** Creates a problem with one operation for each list of changed keys. */
function createProblem(
  properties: readonly BalanceProperty[],
  ...changed: readonly (readonly number[])[]
): AdmissionProblem {
  return {
    keys: Array.from({ length: 6 }, (_, index) => ({ key: `k${index}`, initial: 0, limits: [] })),
    properties,
    operations: changed.map((keys, index) => ({
      id: `t${index}`,
      footprint: [],
      touches: keys,
      effects: keys.map((key) => ({ key, delta: 1 })),
      blockedBy: undefined,
    })),
    searchBound: 8,
  };
}

describe("findComponents, which groups the operations that affect the same properties", () => {
  const alwaysDecidable = () => true;
  const component = (
    operations: readonly number[],
    properties: readonly number[],
    keys: readonly number[],
  ) => ({ operations, properties, keys });

  test.for<readonly [string, AdmissionProblem, readonly object[]]>([
    ["finds no component if there is no property", createProblem([], [0], [0]), []],
    [
      "finds no component if no property reads a changed key",
      createProblem([propertyOn(5)], [0], [1]),
      [],
    ],
    [
      "groups the operations that affect one property, with all its keys",
      createProblem([propertyOn(3, 1)], [1], [0], [3]),
      [component([0, 2], [0], [1, 3])],
    ],
    [
      "merges components that a third operation links, and sorts their members",
      createProblem([propertyOn(1, 0), propertyOn(5, 4), propertyOn(4, 1)], [5], [0], [4, 1]),
      [component([0, 1, 2], [0, 1, 2], [0, 1, 4, 5])],
    ],
    [
      "keeps unlinked components separate, ordered by their first operation",
      createProblem([propertyOn(0), propertyOn(1)], [1], [0], [1]),
      [component([0, 2], [1], [1]), component([1], [0], [0])],
    ],
    [
      "lists a key once even if a property names it twice",
      createProblem([propertyOn(2, 2)], [2]),
      [component([0], [0], [2])],
    ],
  ])("%s", ([, problem, expected]) => {
    expect(findComponents(problem, alwaysDecidable)).toEqual(expected);
  });

  test("an undecidable operation does not link two components", () => {
    const problem = createProblem([propertyOn(0), propertyOn(1)], [0], [0, 1], [1]);
    expect(findComponents(problem, (index) => index !== 1)).toEqual([
      component([0], [0], [0]),
      component([2], [1], [1]),
    ]);
  });
});
