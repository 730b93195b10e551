import { expect, test } from "vitest";
import type { InterleavingStep } from "./interleaving.ts";
import { buildLanes } from "./interleaving-lanes.ts";

function createStep(
  overrides: Partial<InterleavingStep> & { operation: string; n: string },
): InterleavingStep {
  const { n: cellValue, ...rest } = overrides;
  return {
    step: 1,
    reads: [],
    writes: [],
    preempts: null,
    waiting: [],
    state: [{ cell: "n", value: cellValue }],
    holds: [],
    ...rest,
  };
}

test("buildLanes lays out one lane per operation and one column per step, and marks changed cells, waits and property changes", () => {
  const lanes = buildLanes(
    [
      createStep({ operation: "a", n: "0", holds: ["even"] }),
      createStep({ operation: "b", n: "1", preempts: "a", writes: [{ cell: "n", value: "1" }] }),
      createStep({ operation: "a", step: 2, n: "2", waiting: ["b"], holds: ["even"] }),
    ],
    { operations: ["a", "b", "c"], properties: ["even"], initial: [{ cell: "n", value: "0" }] },
  );
  expect(
    lanes.lanes.map(({ operation, marks }) => [
      operation,
      ...marks.map(({ column, kind, stepNumber, preempts }) => [
        column,
        kind,
        stepNumber,
        preempts,
      ]),
    ]),
  ).toEqual([
    ["a", [0, "step", 1, undefined], [2, "step", 2, undefined]],
    ["b", [1, "step", 1, "a"], [2, "waits", undefined, undefined]],
    ["c"],
  ]);
  expect(lanes.states.map(([cell]) => [cell?.value, cell?.changed])).toEqual([
    ["0", false],
    ["0", false],
    ["1", true],
    ["2", true],
  ]);
  expect(lanes.properties).toEqual([
    { name: "even", holds: [true, false, true], changeColumns: [1, 2] },
  ]);
});
