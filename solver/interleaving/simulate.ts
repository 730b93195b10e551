import type { CellValue, InterleavingStep } from "@receipts/formats/solver/interleaving.ts";
import { blocked } from "../orders/interleavings.ts";
import { formatCellValues, type InterleavingModel } from "./program/model.ts";
import { endPosition } from "./program/unfold.ts";

/** One interleaving, step by step. */
export type Simulation = {
  readonly steps: readonly InterleavingStep[];
  readonly preemptions: number;
  /** For each property, whether its condition is true before each step and at the end. */
  readonly holds: readonly (readonly boolean[])[];
  /** Whether all operations have finished. */
  readonly ended: boolean;
  /** The index in the schedule at which an operation could not take a step, and the reason. */
  readonly stopped: { readonly index: number; readonly reason: "ended" | "waits" } | undefined;
};

/** Runs one schedule, given as the scenario index of the operation for each step. */
export function simulate(model: InterleavingModel, order: readonly number[]): Simulation {
  const { operations, properties, unfolding } = model;
  const positions = operations.map(({ start }) => start);
  let cells = model.initial;
  const stepCounts = operations.map(() => 0);
  const steps: InterleavingStep[] = [];
  const holds: boolean[][] = properties.map(() => []);
  let preemptions = 0;
  evaluateProperties();
  let stopped: Simulation["stopped"];
  for (const [index, operation] of order.entries()) {
    const next = tryStep(operation);
    if (next === "ended" || next === "waits") {
      stopped = { index, reason: next };
      break;
    }
    const preemptedId = findPreempted(operation, order[index - 1]);
    if (preemptedId !== null) preemptions += 1;
    const waiting = operations.flatMap(({ id }, other) => (tryStep(other) === "waits" ? [id] : []));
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
    holds,
    ended: positions.every((each) => each === endPosition),
    stopped,
  };

  function evaluateProperties(): string[] {
    return properties.flatMap((property, index) => {
      const isTrue = unfolding.evaluateProperty(property, cells, () => {});
      holds[index]?.push(isTrue);
      return isTrue ? [property.name] : [];
    });
  }

  function findPreempted(operation: number, last: number | undefined): string | null {
    if (last === undefined || last === operation) return null;
    return typeof tryStep(last) === "string" ? null : (operations[last]?.id ?? null);
  }

  function tryStep(operation: number): StepResult | "ended" | "waits" {
    const position = positions[operation] ?? endPosition;
    if (position === endPosition) return "ended";
    const after = Int32Array.from(cells);
    const accesses = { read: [], write: [] } as Record<"read" | "write", InterleavingStep["reads"]>;
    const next = unfolding.step(position, after, (cell, access, value) => {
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
    if (next === blocked) return "waits";
    return { position: next, cells: after, reads: accesses.read, writes: accesses.write };
  }
}

function hasSameValue(one: CellValue, other: CellValue): boolean {
  return JSON.stringify(one.value) === JSON.stringify(other.value);
}

type StepResult = {
  readonly position: number;
  readonly cells: Int32Array<ArrayBuffer>;
  readonly reads: InterleavingStep["reads"];
  readonly writes: InterleavingStep["writes"];
};
