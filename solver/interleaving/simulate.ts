import type { CellValue, InterleavingStep } from "@receipts/formats/solver/interleaving.ts";
import { blockedPosition } from "../orders/interleavings.ts";
import { formatCellValues, type InterleavingModel } from "./program/model.ts";
import { endPosition } from "./program/stepper.ts";

/** The record of one simulated interleaving. */
export type Simulation = {
  readonly steps: readonly InterleavingStep[];
  readonly preemptions: number;
  /** For each property, whether its condition is true before each step and at the end. */
  readonly conditionValues: readonly (readonly boolean[])[];
  /** Whether all operations have finished. */
  readonly ended: boolean;
  /** The index in the schedule at which an operation could not take a step, and the reason. */
  readonly stopped: { readonly index: number; readonly reason: "ended" | "blocked" } | undefined;
};

/** Runs one schedule, which lists for each step the index of the operation that takes it. */
export function simulate(model: InterleavingModel, schedule: readonly number[]): Simulation {
  const { operations, properties, stepper } = model;
  const positions = operations.map(({ start }) => start);
  let cells = model.initial;
  const stepCounts = operations.map(() => 0);
  const steps: InterleavingStep[] = [];
  const conditionValues: boolean[][] = properties.map(() => []);
  let preemptions = 0;
  evaluateProperties();
  let stopped: Simulation["stopped"];
  for (const [index, operation] of schedule.entries()) {
    const next = tryStep(operation);
    if (next === "ended" || next === "blocked") {
      stopped = { index, reason: next };
      break;
    }
    const preemptedId = findPreempted(operation, schedule[index - 1]);
    if (preemptedId !== null) preemptions += 1;
    const waiting = operations.flatMap(({ id }, otherOperation) =>
      tryStep(otherOperation) === "blocked" ? [id] : [],
    );
    positions[operation] = next.position;
    cells = next.cells;
    stepCounts[operation] = (stepCounts[operation] ?? 0) + 1;
    steps.push({
      operation: operations[operation]?.id ?? "",
      step: stepCounts[operation] ?? 0,
      reads: next.reads,
      writes: next.writes,
      preempts: preemptedId,
      waiting,
      state: formatCellValues(model.cells, cells),
      holds: evaluateProperties(),
    });
  }
  return {
    steps,
    preemptions,
    conditionValues,
    ended: positions.every((each) => each === endPosition),
    stopped,
  };

  function evaluateProperties(): string[] {
    return properties.flatMap((property, index) => {
      const isTrue = stepper.evaluateProperty(property, cells, () => {});
      conditionValues[index]?.push(isTrue);
      return isTrue ? [property.name] : [];
    });
  }

  function findPreempted(operation: number, previousOperation: number | undefined): string | null {
    if (previousOperation === undefined || previousOperation === operation) return null;
    return typeof tryStep(previousOperation) === "string"
      ? null
      : (operations[previousOperation]?.id ?? null);
  }

  function tryStep(operation: number): StepResult | "ended" | "blocked" {
    const position = positions[operation] ?? endPosition;
    if (position === endPosition) return "ended";
    const nextCells = Int32Array.from(cells);
    const accesses = { read: [], write: [] } as Record<"read" | "write", InterleavingStep["reads"]>;
    const next = stepper.step(position, nextCells, (cell, access, value) => {
      const { name = "", toJson } = model.cells[cell] ?? {};
      const cellAccess = { cell: name, value: toJson?.(value) ?? null };
      // List a repeated access with the same value once.
      if (
        !accesses[access].some(
          (recorded) => recorded.cell === name && hasSameValue(recorded, cellAccess),
        )
      ) {
        accesses[access].push(cellAccess);
      }
    });
    if (next === blockedPosition) return "blocked";
    return { position: next, cells: nextCells, reads: accesses.read, writes: accesses.write };
  }
}

function hasSameValue(access: CellValue, other: CellValue): boolean {
  return JSON.stringify(access.value) === JSON.stringify(other.value);
}

type StepResult = {
  readonly position: number;
  readonly cells: Int32Array<ArrayBuffer>;
  readonly reads: InterleavingStep["reads"];
  readonly writes: InterleavingStep["writes"];
};
