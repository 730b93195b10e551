import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import {
  countElements,
  findLargestSubset,
  type SubsetTable,
  type SubsetTracker,
  tabulate,
  tabulateReachable,
} from "../../orders/subset-table.ts";
import type { AdmissionDecision } from "./decide.ts";
import { createReservations, getHeadroom, getReserved, reserveEffect } from "./escrow.ts";
import {
  countExcludedBySearch,
  countSmallestFitting,
  findMaximumSet,
  type MaximumProof,
  tableOperationsMax,
} from "./maximum.ts";
import {
  type AdmissionProblem,
  type BalanceProperty,
  type BalanceSide,
  getMagnitude,
  getOppositeSide,
  getSide,
  type KeyEffect,
  type ProblemOperation,
} from "./question.ts";

/**
 * The size of a largest set, and the method that established it. If `proof` is `"bound"`, the size is only an upper
 * bound.
 */
type BestSize = { readonly size: number; readonly proof: MaximumProof };

/**
 * The cost of guaranteeing that the admitted operations are safe in any order: their number, compared with what other
 * strategies could admit. Rejected and inconclusive operations are not counted, nor are those that move a key further
 * beyond a bound that it violates initially.
 */
export type GuaranteeCost = {
  readonly admitted: number;
  /** The size of the largest set that is safe in any order, as the admitted set is. */
  readonly bestAnyOrder: BestSize;
  /**
   * The number admitted by applying operations one by one in arrival order, keeping each if the resulting state is
   * allowed.
   */
  readonly arrivalSerial: number;
  /** The size of the largest set that has at least one order in which every state is allowed. */
  readonly bestFixedOrder: BestSize;
};

export function computeGuaranteeCost(
  problem: AdmissionProblem,
  decision: AdmissionDecision,
): GuaranteeCost {
  const decidable = problem.operations.filter((_, index) => decision.reasons[index] === undefined);
  const headroom = getHeadroom(problem.keys);
  const operations = decidable.filter(({ effects }) =>
    effects.every(({ key, delta }) => (headroom[getSide(delta)][key] ?? 0) >= 0),
  );
  const admitted = decision.admitted.filter((isAdmitted) => isAdmitted).length;
  const operationCount = operations.length;
  if (admitted === operationCount && decision.components.length === 0) {
    // Everything was admitted in any order, so no other strategy can admit more.
    const bestFixedOrder = {
      size: operationCount,
      proof: operationCount > tableOperationsMax ? "bound" : "table",
    } as const;
    return {
      admitted,
      bestAnyOrder: { size: operationCount, proof: "table" },
      arrivalSerial: operationCount,
      bestFixedOrder,
    };
  }
  const { sizeUpperBound, proof } = findMaximumSet(problem, decision);
  return {
    admitted,
    bestAnyOrder: { size: sizeUpperBound, proof },
    arrivalSerial: countAdmittedSerially(problem, operations),
    bestFixedOrder:
      decidable.length > tableOperationsMax
        ? { size: computeFixedOrderBound(problem, decision, decidable), proof: "bound" }
        : {
            size: getLargestSize(operations.length, tabulateOrderableSubsets(problem, operations)),
            proof: "table",
          },
  };
}

function getLargestSize(elementCount: number, table: SubsetTable): number {
  const best = findLargestSubset(2 ** elementCount - 1, table);
  return best === undefined ? 0 : countElements(best);
}

/** Marks the subsets of operations that have at least one order in which all bounds and properties hold. */
function tabulateOrderableSubsets(
  problem: AdmissionProblem,
  operations: readonly ProblemOperation[],
): SubsetTable {
  const table = tabulateReachable(
    operations.length,
    tabulate(operations.length, trackState(problem, operations, "step")),
  );
  if (!problem.properties.some(({ scope }) => scope === "commit")) return table;
  const validAtCommit = tabulate(operations.length, trackState(problem, operations, "commit"));
  return table.map((isReachable, subset) => (validAtCommit[subset] === 1 ? isReachable : 0));
}

/**
 * Tracks all balances. A state is checked only against invariants that some decidable operation can affect, because
 * operations that touch an initially violated property are already inconclusive.
 */
function trackState(
  problem: AdmissionProblem,
  operations: readonly ProblemOperation[],
  scope: BalanceProperty["scope"],
): SubsetTracker {
  const balances = problem.keys.map(({ initial }) => initial);
  const properties = getRelevantProperties(problem, operations, scope);
  const isOutOfBounds = createOutOfBoundsCheck(problem);
  let violations = 0;
  const change = (key: number, delta: Int): void => {
    const before = balances[key] ?? 0;
    const after = add(before, delta);
    balances[key] = after;
    if (isOutOfBounds(key, before)) violations -= 1;
    if (isOutOfBounds(key, after)) violations += 1;
  };
  return {
    add: (element) => {
      for (const { key, delta } of operations[element]?.effects ?? []) change(key, delta);
    },
    remove: (element) => {
      for (const { key, delta } of operations[element]?.effects ?? [])
        change(key, subtract(0, delta));
    },
    allowed: () =>
      (scope === "commit" || violations === 0) &&
      properties.every(({ keys, holds }) => holds(keys.map((key) => balances[key] ?? 0))),
  };
}

/** Returns the properties that have the given scope and read a key that these operations change. */
function getRelevantProperties(
  problem: AdmissionProblem,
  operations: readonly ProblemOperation[],
  scope: BalanceProperty["scope"],
): readonly BalanceProperty[] {
  if (problem.properties.length === 0) return [];
  const changed = new Set(operations.flatMap(({ effects }) => effects.map(({ key }) => key)));
  return problem.properties.filter(
    (property) => property.scope === scope && property.keys.some((key) => changed.has(key)),
  );
}

function createOutOfBoundsCheck({
  keys,
}: AdmissionProblem): (key: number, balance: Int) => boolean {
  const headroom = getHeadroom(keys);
  const allowedRanges = keys.map(({ initial }, key) => {
    const [below, above] = [headroom.debits[key], headroom.credits[key]];
    // A bound that is violated initially is left out, because no counted operation moves away from it.
    return {
      low: below === undefined || below < 0 ? undefined : subtract(initial, below),
      high: above === undefined || above < 0 ? undefined : add(initial, above),
    };
  });
  return (key, balance) => {
    const { low, high } = allowedRanges[key] ?? {};
    return (low !== undefined && balance < low) || (high !== undefined && balance > high);
  };
}

function countAdmittedSerially(
  problem: AdmissionProblem,
  operations: readonly ProblemOperation[],
): number {
  // The second tracker is needed only for commit properties.
  const scopes = ["step", "commit"] as const;
  const scopeCount = problem.properties.some(({ scope }) => scope === "commit") ? 2 : 1;
  const trackers = scopes
    .slice(0, scopeCount)
    .map((scope) => trackState(problem, operations, scope));
  let count = 0;
  for (const element of operations.keys()) {
    for (const tracker of trackers) tracker.add(element);
    if (trackers.every((tracker) => tracker.allowed())) count += 1;
    else for (const tracker of trackers) tracker.remove(element);
  }
  return count;
}

/**
 * Returns an upper bound on the size of the largest set that is safe in one fixed order. It is the tightest of three
 * bounds. First, a key can accept the most debits if the smallest are taken and every credit comes before them.
 * Second, the same holds with debits and credits swapped. Third, a component admits no more operations than its
 * largest subset with a safe order.
 */
function computeFixedOrderBound(
  problem: AdmissionProblem,
  decision: AdmissionDecision,
  operations: readonly ProblemOperation[],
): number {
  const excluded = [
    countExcludedOnSide(problem, operations, "debits"),
    countExcludedOnSide(problem, operations, "credits"),
    countExcludedBySearch(decision.components),
  ];
  return operations.length - Math.max(...excluded);
}

/**
 * Counts the operations whose debits or credits, depending on `side`, cannot fit within the bounds. An operation is
 * counted only against the first key that it changes in that direction, so it is never counted twice.
 */
function countExcludedOnSide(
  problem: AdmissionProblem,
  operations: readonly ProblemOperation[],
  side: BalanceSide,
): number {
  const isCounted = ({ delta }: KeyEffect): boolean => getSide(delta) === side;
  const countedEffects = operations.flatMap(({ effects }) => effects.find(isCounted) ?? []);
  const requested = createReservations(problem.keys.length);
  for (const effect of countedEffects) reserveEffect(requested, effect);
  for (const { effects } of operations) {
    for (const effect of effects) if (!isCounted(effect)) reserveEffect(requested, effect);
  }
  const headroom = getHeadroom(problem.keys)[side];
  // Amounts need sorting only on keys where some do not fit.
  const contended = new Map<number, { readonly capacity: Int; readonly sizes: Int[] }>();
  for (const [key, total] of requested[side].entries()) {
    const capacity = add(
      headroom[key] ?? total,
      getReserved(requested, getOppositeSide(side), key),
    );
    if (total > capacity) contended.set(key, { capacity, sizes: [] });
  }
  for (const { key, delta } of countedEffects) contended.get(key)?.sizes.push(getMagnitude(delta));
  let excluded = 0;
  for (const { capacity, sizes } of contended.values()) {
    excluded += sizes.length - countSmallestFitting(sizes, capacity);
  }
  return excluded;
}
