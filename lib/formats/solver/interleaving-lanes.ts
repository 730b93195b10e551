import type { CellValue, InterleavingStep } from "./interleaving.ts";

/**
 * The layout of a schedule (one interleaving of concurrent operations) as a swimlane diagram. Time runs to the right,
 * with one column per step and one lane per operation. It is plain data, so that a page can draw it at build time and
 * the reader can step through it later.
 */
export type ScheduleLanes = {
  /** One lane per operation, in the scenario's order. An operation that takes no step still has a lane. */
  readonly lanes: readonly Lane[];
  /** The values of all cells (shared variables) before the first step and after each step. */
  readonly states: readonly (readonly LaneValue[])[];
  /** For each property, whether its condition is true after each step. */
  readonly properties: readonly {
    readonly name: string;
    readonly holds: readonly boolean[];
    /** The columns at which the property's truth value changes. */
    readonly changeColumns: readonly number[];
  }[];
};

type Lane = {
  readonly operation: string;
  /** One mark for each column in which the operation takes a step or waits. Columns are zero-based. */
  readonly marks: readonly LaneMark[];
};

export type LaneMark = {
  readonly column: number;
  readonly kind: "step" | "waits";
  /** The step's number within its operation. It is undefined for a wait. */
  readonly stepNumber: number | undefined;
  /** The operation that this step interrupts, if any. */
  readonly preempts: string | undefined;
  readonly reads: readonly CellValue[];
  readonly writes: readonly CellValue[];
};

/** A cell's value, and whether the preceding step changed it. */
export type LaneValue = CellValue & { readonly changed: boolean };

/**
 * Lays out a schedule. `operations` lists the ids of all operations in the scenario, and `properties` lists the names
 * of all properties.
 */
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
      const changeColumns = holds.flatMap((isTrue, index) =>
        index > 0 && isTrue !== holds[index - 1] ? [index] : [],
      );
      return { name, holds, changeColumns };
    }),
  };
}

function buildMarks(operation: string, steps: readonly InterleavingStep[]): readonly LaneMark[] {
  return steps.flatMap((step, column): readonly LaneMark[] => {
    if (step.operation === operation) {
      const { reads, writes, preempts } = step;
      return [
        {
          column,
          kind: "step",
          stepNumber: step.step,
          preempts: preempts ?? undefined,
          reads,
          writes,
        },
      ];
    }
    if (!step.waiting.includes(operation)) return [];
    return [
      { column, kind: "waits", stepNumber: undefined, preempts: undefined, reads: [], writes: [] },
    ];
  });
}

function toLaneValue(
  cellValue: CellValue,
  previousState: readonly CellValue[] | undefined,
): LaneValue {
  const previousCell = previousState?.find(({ cell }) => cell === cellValue.cell);
  const changed =
    previousCell !== undefined &&
    JSON.stringify(previousCell.value) !== JSON.stringify(cellValue.value);
  return { ...cellValue, changed };
}
