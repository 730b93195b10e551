import type {
  Admission,
  AdmissionComponent,
  AdmissionReplay,
} from "@receipts/formats/solver/admission.ts";
import { starvingAge } from "@receipts/formats/solver/batch.ts";
import type { LazyAdmission } from "@receipts/formats/solver/encode-admission.ts";
import { getLineAndColumn } from "../../bosatsu/tree/source.ts";
import type { AdmissionDecision } from "../decide/decide.ts";
import { createReservations } from "../decide/escrow.ts";
import { computeGuaranteeCost } from "../decide/guarantee-cost.ts";
import { indexHolders } from "../decide/holders.ts";
import { type AdmissionProblem, isUndecided } from "../decide/question.ts";
import type { BatchDecision } from "../decide-batch.ts";
import { getAge } from "../program/requests.ts";
import type { ModelDrift } from "../replay/drift.ts";
import { getAdmittedInOrder, getWitnessOrder } from "../replay/orders.ts";
import { createKeyEntryBuilder } from "./keys.ts";
import { createOperationEntryBuilder, getOperationId } from "./operations.ts";

export type AdmissionFiles = Pick<
  Admission,
  "sources" | "batch" | "carried" | "state" | "handlers" | "scale" | "database"
>;

/**
 * Builds the admission result. Keys and operations are rebuilt on each iteration, because storing them would take more
 * memory than the rest of a large batch. If a handler deviated from the specification (drift), every verdict is
 * revoked.
 */
export function buildLazyResult(
  batchDecision: BatchDecision,
  files: AdmissionFiles,
): LazyAdmission {
  const { problem, replay } = batchDecision;
  const hasDrift = replay.drift !== undefined;
  const decision = hasDrift ? revokeAdmissions(batchDecision.decision) : batchDecision.decision;
  const allInconclusive = isAllInconclusive(decision);
  const guaranteeCost =
    hasDrift || allInconclusive ? null : computeGuaranteeCost(problem, decision);
  const admitted = getAdmittedInOrder(decision).map((index) => getOperationId(problem, index));
  const effectiveDecision = { ...batchDecision, decision };
  const holders = indexHolders(problem, decision.admitted);
  const hasWitness = decision.components.some(({ witness }) => witness !== undefined);
  return {
    schema: needsSchemaV2(batchDecision, files) ? "yichus.admission/2" : "yichus.admission/1",
    ...files,
    searchBound: problem.searchBound,
    mode: decision.mode,
    keys: createLazyList(
      problem.keys.length,
      createKeyEntryBuilder(effectiveDecision, holders, !hasDrift && !allInconclusive),
    ),
    operations: createLazyList(
      problem.operations.length,
      createOperationEntryBuilder(effectiveDecision, holders),
    ),
    components: decision.components.map((component) => toComponentEntry(problem, component)),
    admitted,
    order: hasWitness
      ? getWitnessOrder(decision).map((index) => getOperationId(problem, index))
      : "any",
    ...(files.carried === undefined
      ? {}
      : { starving: findRepeatedlyDeferred(batchDecision, decision) }),
    rounds: { serial: admitted.length, escrow: admitted.length === 0 ? 0 : 1 },
    price: guaranteeCost,
    replay:
      files.handlers === "none" && !hasDrift
        ? { ...notRunReplayEntry }
        : toReplayEntry(batchDecision, allInconclusive && !hasDrift),
  };
}

const notRunReplayEntry = {
  status: "not run",
  orders: 0,
  steps: 0,
  subsets: { groups: 0, of: 0, steps: 0 },
  drift: null,
} as const;

/** Returns whether the result needs version 2 of the schema. */
function needsSchemaV2(
  { decision }: BatchDecision,
  { state, handlers, scale }: AdmissionFiles,
): boolean {
  const usesV2Fields = state !== undefined || handlers !== undefined || scale !== undefined;
  return usesV2Fields || decision.reasons.some((reason) => reason?.reason === "refused");
}

function createLazyList<Item>(count: number, build: (index: number) => Item): Iterable<Item> {
  return {
    *[Symbol.iterator]() {
      for (let index = 0; index < count; index += 1) yield build(index);
    },
  };
}

function findRepeatedlyDeferred(
  { operations, replay }: BatchDecision,
  { reasons, admitted }: Pick<AdmissionDecision, "reasons" | "admitted">,
): string[] {
  if (replay.drift !== undefined) return [];
  return (operations ?? []).flatMap((operation, index) => {
    const age = getAge(operation) ?? 0;
    const reason = reasons[index]?.reason;
    const isDeferred = reason === undefined ? admitted[index] !== true : reason === "moved limit";
    return isDeferred && age + 1 >= starvingAge ? [operation.id] : [];
  });
}

function revokeAdmissions(decision: AdmissionDecision): AdmissionDecision {
  return {
    ...decision,
    admitted: decision.admitted.map(() => false),
    reserved: createReservations(decision.reserved.debits.length),
    components: decision.components.map((component) => ({
      ...component,
      admitted: [],
      witness: undefined,
    })),
  };
}

/** Returns whether the batch has operations and all are inconclusive. */
function isAllInconclusive({ reasons }: AdmissionDecision): boolean {
  return reasons.length > 0 && reasons.every(isUndecided);
}

function toComponentEntry(
  problem: AdmissionProblem,
  component: AdmissionDecision["components"][number],
): AdmissionComponent {
  const toIds = (list: readonly number[]): string[] =>
    list.map((index) => getOperationId(problem, index));
  const { witness } = component;
  return {
    keys: component.keys.map((key) => problem.keys[key]?.key ?? ""),
    properties: component.properties.map((index) => problem.properties[index]?.name ?? ""),
    candidates: toIds(component.operations),
    searched: component.searchTables !== undefined,
    admitted: toIds(component.admitted),
    order: toIds(witness?.order ?? []),
    safeOrders: witness === undefined ? null : String(witness.safeOrders),
    allOrders: witness === undefined ? null : String(witness.allOrders),
  };
}

/** Returns the `replay` field of a result. */
export function toReplayEntry(
  { problem, requests, replay, texts }: BatchDecision,
  notRun: boolean,
): AdmissionReplay {
  const { orders, steps, subsets, drift } = replay;
  if (drift !== undefined) {
    return { status: "drift", orders, steps, subsets, drift: toDriftEntry(drift) };
  }
  return { status: notRun ? "not run" : "verified", orders, steps, subsets, drift: null };

  function toDriftEntry(modelDrift: ModelDrift): NonNullable<AdmissionReplay["drift"]> {
    const { order, precedingOperations, operation, key, expected, actual, location } = modelDrift;
    const { line, column } = getLineAndColumn(
      texts.get(location.path) ?? "",
      location.region.start,
    );
    return {
      order,
      after: precedingOperations.map((index) => getOperationId(problem, index)),
      step: operation === undefined ? 0 : precedingOperations.length + 1,
      id: operation === undefined ? null : getOperationId(problem, operation),
      operation: operation === undefined ? null : (requests[operation]?.handler ?? null),
      key,
      expected: expected === undefined ? null : String(expected),
      got: actual === undefined ? null : String(actual),
      position: { path: location.path, line, column },
    };
  }
}
