import type {
  AdmissionOperation,
  BoundWhyTrace,
  PropertyWhyTrace,
} from "@receipts/formats/solver/admission.ts";
import { subtract } from "../../bosatsu/evaluate/int.ts";
import { getLimitedSide, getLimitHeadroom } from "../decide/escrow.ts";
import { type BoundViolation, createExplainer, type Deferral } from "../decide/explain.ts";
import { type HolderIndex, type MinimalHolderSet, namedHoldersMax } from "../decide/holders.ts";
import type { AdmissionProblem, BlockingReason, MovedLimit } from "../decide/question.ts";
import { createFitsAfterWriteCheck, getAdmittedRanges } from "../decide/ranges.ts";
import type { BatchDecision } from "../decide-batch.ts";
import { getAge } from "../program/requests.ts";

/**
 * Returns a function that builds one entry of the result's `operations`, with its fields in the schema's order.
 * `holders` lists the admitted operations that debit or credit each key.
 */
export function createOperationEntryBuilder(
  batchDecision: BatchDecision,
  holders: HolderIndex,
): (index: number) => AdmissionOperation {
  const { problem, decision, requests, inputToJson, operations } = batchDecision;
  const explain = createExplainer(problem, decision, holders);
  const getRange = getAdmittedRanges(problem, decision);
  const fitsAfter = createFitsAfterWriteCheck(problem, decision);
  const getDecidedFields = (index: number) => {
    const path = decision.componentByOperation.has(index) ? "search" : "escrow";
    const range = batchDecision.omitsRanges ? undefined : getRange(index);
    // The range of amounts for which the operation would be admitted ("if and only if").
    const admittedIff = range && {
      amountAtLeast: range.low?.toString() ?? null,
      amountAtMost: range.high?.toString() ?? null,
      given: range.given,
    };
    if (decision.admitted[index] === true)
      return { path, verdict: "admitted", admittedIff } as const;
    const explanations = toWhyTraces(explain(index), problem, holders);
    return {
      path,
      verdict: "deferred",
      why: explanations,
      admittedIff,
      fitsAfterWrite: fitsAfter(index),
    } as const;
  };
  return (index) => {
    const operation = problem.operations[index];
    const request = requests[index];
    if (operation === undefined || request === undefined)
      throw new RangeError(`no operation ${index}`);
    const entry = {
      id: operation.id,
      operation: request.handler,
      input: inputToJson(request),
      age: getAge(operations?.[index]),
      footprint: operation.footprint.slice(),
      effects: operation.effects.map(({ key, delta }) => ({
        key: problem.keys[key]?.key ?? "",
        delta: String(delta),
      })),
    };
    // Extends the entry in place, because copying it for every operation is slow in a large batch.
    return Object.assign(entry, getBlockedFields(batchDecision, index) ?? getDecidedFields(index));
  };
}

export function getOperationId(problem: AdmissionProblem, index: number): string {
  const id = problem.operations[index]?.id;
  if (id === undefined) throw new RangeError(`no operation ${index}`);
  return id;
}

/** Returns the verdict of a rejected or inconclusive operation, and undefined for any other. */
function getBlockedFields(
  { problem, decision, replay: { drift }, startState }: BatchDecision,
  index: number,
) {
  if (drift !== undefined) {
    const details =
      drift.operation === undefined ? {} : { operation: getOperationId(problem, drift.operation) };
    return { verdict: "inconclusive", reason: "model drift", about: details } as const;
  }
  const reason = decision.reasons[index];
  if (reason === undefined) return undefined;
  if (reason.reason === "refused") return { verdict: "refused", rule: reason.rule } as const;
  if (reason.reason === "moved limit") {
    const why = [toMovedLimitTrace(reason)];
    return { path: "escrow", verdict: "deferred", why } as const;
  }
  return {
    verdict: "inconclusive",
    ...toInconclusiveFields(reason, problem, startState?.findSimilarKeys),
  } as const;
}

function toMovedLimitTrace({ key, initial, delta, limit }: MovedLimit): BoundWhyTrace {
  const side = getLimitedSide(limit);
  const headroom = getLimitHeadroom(initial, limit);
  const need = side === "debits" ? subtract(0, delta) : delta;
  const shortfall = String(subtract(need, headroom));
  const change =
    side === "debits" ? { depositAtLeast: shortfall } : { withdrawalAtLeast: shortfall };
  return {
    bound: limit.name,
    key,
    limit: String(limit.limit),
    initial: String(initial),
    headroom: String(headroom),
    need: String(need),
    shortfall,
    heldBy: { side, upTo: 0, total: "0", ids: [] },
    smallest: { count: 0, ids: [] },
    repair: null,
    admissibleIf: { ...change, amountAtMost: String(headroom) },
  };
}

type InconclusiveOperation = Extract<AdmissionOperation, { readonly verdict: "inconclusive" }>;

function toInconclusiveFields(
  reason: Exclude<BlockingReason, { readonly reason: "refused" | "moved limit" }>,
  problem: AdmissionProblem,
  findSimilarKeys: ((key: string) => readonly string[]) | undefined,
): Pick<InconclusiveOperation, "reason" | "about"> {
  switch (reason.reason) {
    case "unclassified write":
    case "no implementing write":
      return { reason: reason.reason, about: { operation: reason.operation } };
    case "unknown key": {
      const [key = ""] = reason.keys;
      const similarKeys = findSimilarKeys?.(key) ?? [];
      return {
        reason: "unknown key",
        about: {
          key,
          keys: [...reason.keys],
          ...(similarKeys.length === 0 ? {} : { near: [...similarKeys] }),
        },
      };
    }
    case "initial state violates": {
      const [first = ""] = reason.violated;
      return {
        reason: `initial state violates ${first}`,
        about: { key: problem.keys[reason.key]?.key ?? "", violated: [...reason.violated] },
      };
    }
    case "search bound exhausted": {
      const { component, size, bound } = reason;
      return { reason: "search bound exhausted", about: { component, size, bound } };
    }
  }
}

/** Converts a deferral to the explanations in the result's `why` field: the violated bounds, or the violated property. */
function toWhyTraces(
  deferral: Deferral,
  problem: AdmissionProblem,
  holders: HolderIndex,
): (BoundWhyTrace | PropertyWhyTrace)[] {
  if (deferral.tag === "bounds") {
    return deferral.violations.map((violation) => toBoundWhyTrace(violation, problem, holders));
  }
  const { property, component, minimalConflict, repair } = deferral;
  const toIds = (operations: readonly number[]): string[] =>
    operations.map((index) => getOperationId(problem, index));
  return [
    {
      property: problem.properties[property]?.name ?? "",
      component,
      with: toIds(deferral.admittedOperations),
      smallest: { count: minimalConflict.length, ids: toIds(minimalConflict) },
      repair: repair === undefined ? null : { count: repair.length, ids: toIds(repair) },
    },
  ];
}

function toBoundWhyTrace(
  violation: BoundViolation,
  problem: AdmissionProblem,
  holders: HolderIndex,
): BoundWhyTrace {
  const {
    limit,
    key,
    headroom,
    need,
    shortfall,
    side,
    holderCount,
    total,
    minimalConflict,
    repair,
  } = violation;
  const state = problem.keys[key];
  const holderList = holders[side][key] ?? [];
  const getHolderId = (index: number): string =>
    getOperationId(problem, holderList[index]?.operation ?? -1);
  const toIdSet = ({ count, members }: MinimalHolderSet) => ({
    count,
    ids: members?.map(getHolderId),
  });
  return {
    bound: limit.name,
    key: state?.key ?? "",
    limit: String(limit.limit),
    initial: String(state?.initial ?? 0),
    headroom: String(headroom),
    need: String(need),
    shortfall: String(shortfall),
    heldBy: {
      side,
      upTo: holderCount,
      total: String(total),
      ids:
        holderCount <= namedHoldersMax
          ? holderList.slice(0, holderCount).map((_, index) => getHolderId(index))
          : undefined,
    },
    smallest: toIdSet(minimalConflict),
    repair: repair === undefined ? null : toIdSet(repair),
    admissibleIf: {
      depositAtLeast: side === "debits" ? String(shortfall) : undefined,
      withdrawalAtLeast: side === "credits" ? String(shortfall) : undefined,
      amountAtMost: String(headroom),
    },
  };
}
