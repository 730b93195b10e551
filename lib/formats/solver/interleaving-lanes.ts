import type { CellValue, InterleavingStep } from "./interleaving.ts";

/**
 * The layout of a schedule: time runs to the right, with one column per step and one lane per operation. It is plain
 * data, so that a page can draw it at build time and scrub through it later.
 */
export type ScheduleLanes = {
  /** The operations in the order of the scenario; those that take no step have a lane as well. */
  readonly lanes: readonly Lane[];
  /** All cells before the first step, and after each. */
  readonly states: readonly (readonly LaneValue[])[];
  /** For each property, whether its condition is true after each step. */
  readonly properties: readonly {
    readonly name: string;
    readonly holds: readonly boolean[];
    /** The columns at which the property's truth value changes. */
    readonly turns: readonly number[];
  }[];
};

type Lane = {
  readonly operation: string;
  /** The columns, from 0, at which the operation steps or is seen to wait. */
  readonly marks: readonly LaneMark[];
};

export type LaneMark = {
  readonly column: number;
  readonly what: "step" | "waits";
  /** For a step: its number among those of its operation, and the operation that it interrupts. */
  readonly number: number | undefined;
  readonly preempts: string | undefined;
  readonly reads: readonly CellValue[];
  readonly writes: readonly CellValue[];
};

/** A cell's value, and whether the preceding step changed it. */
export type LaneValue = CellValue & { readonly changed: boolean };

/** Lays out a schedule. `operations` are all ids of the scenario, `properties` all names. */
export function buildLanes(
  steps: readonly InterleavingStep[],
  {
    operations,
    properties,
    initial,
  }: {
    readonly operations: readonly string[];
    readonly properties: readonly string[];
    readonly initial: readonly CellValue[];
  },
): ScheduleLanes {
  const states = [initial, ...steps.map(({ state }) => state)];
  return {
    lanes: operations.map((operation) => ({ operation, marks: buildMarks(operation, steps) })),
    states: states.map((state, index) =>
      state.map((cellValue) => toLaneValue(cellValue, states[index - 1])),
    ),
    properties: properties.map((name) => {
      const holds = steps.map((step) => step.holds.includes(name));
      const turns = holds.flatMap((isTrue, index) =>
        index > 0 && isTrue !== holds[index - 1] ? [index] : [],
      );
      return { name, holds, turns };
    }),
  };
}

function buildMarks(operation: string, steps: readonly InterleavingStep[]): readonly LaneMark[] {
  return steps.flatMap((step, column): readonly LaneMark[] => {
    if (step.operation === operation) {
      const { reads, writes, preempts } = step;
      return [
        { column, what: "step", number: step.step, preempts: preempts ?? undefined, reads, writes },
      ];
    }
    if (!step.waiting.includes(operation)) return [];
    return [
      { column, what: "waits", number: undefined, preempts: undefined, reads: [], writes: [] },
    ];
  });
}

function toLaneValue(cellValue: CellValue, before: readonly CellValue[] | undefined): LaneValue {
  const previousCell = before?.find(({ cell }) => cell === cellValue.cell);
  const changed =
    previousCell !== undefined &&
    JSON.stringify(previousCell.value) !== JSON.stringify(cellValue.value);
  return { ...cellValue, changed };
}
