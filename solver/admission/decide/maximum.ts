import { add, type Int, multiply } from "../../bosatsu/evaluate/int.ts";
import {
  countElements,
  findLargestSubset,
  listElements,
  tabulate,
} from "../../orders/subset-table.ts";
import { argsort } from "./argsort.ts";
import {
  analyzeContention,
  type Contention,
  findConflictGroups,
  isContested,
  type SearchResults,
} from "./contention.ts";
import { createReservations, fitsHeadroom, type Reservations, reserveOperation } from "./escrow.ts";
import type { AdmissionProblem, BalanceSide, KeyEffect } from "./question.ts";
import { getMagnitude, getSide } from "./question.ts";
import { isAdmissible } from "./search.ts";

/**
 * How a size was shown to be the maximum: by enumerating all subsets (`table`), or by taking the smallest amounts
 * first (`sorted prefix`). `bound` means that the size is only an upper bound.
 */
export type MaximumProof = "table" | "sorted prefix" | "bound";

export type MaximumSet = {
  /** The indices of the chosen operations, ascending. Their number equals `sizeUpperBound`, unless `proof` is `bound`. */
  readonly chosen: readonly number[];
  readonly sizeUpperBound: number;
  readonly proof: MaximumProof;
};

/** The most operations for which a table over all subsets is built. */
export const tableOperationsMax = 16;

/**
 * Finds a largest set of operations for which the bounds hold in every order and the properties hold in at least one
 * order. Each group of conflicting operations is solved separately. For a small group, all subsets are searched. For a
 * group that competes for one key, the smallest amounts are taken first, which is optimal. For any other group, the
 * smallest amounts are also taken first, but the result may not be optimal, so an upper bound is reported.
 */
export function findMaximumSet(problem: AdmissionProblem, search: SearchResults): MaximumSet {
  const contention = analyzeContention(problem, search);
  const solutions = findConflictGroups(contention).map((group) => solveGroup(contention, group));
  const proofs = new Set(solutions.map(({ proof }) => proof));
  const weakestProof = (["bound", "sorted prefix"] as const).find((proof) => proofs.has(proof));
  return {
    chosen: collectChosen(problem, solutions),
    sizeUpperBound: solutions.reduce((sum, { sizeUpperBound }) => sum + sizeUpperBound, 0),
    proof: weakestProof ?? "table",
  };
}

function collectChosen(
  { operations }: AdmissionProblem,
  solutions: readonly MaximumSet[],
): readonly number[] {
  const isChosen = new Uint8Array(operations.length);
  for (const { chosen } of solutions) for (const index of chosen) isChosen[index] = 1;
  return Array.from(operations.keys()).filter((index) => isChosen[index] === 1);
}

function solveGroup(contention: Contention, group: readonly number[]): MaximumSet {
  const { demand, search } = contention;
  const allHaveContestedCount = (count: number): boolean =>
    group.every(
      (index) => demand.count[index] === count && !search.componentByOperation.has(index),
    );
  // A single operation without conflicts fits regardless of what else is admitted.
  if (group.length === 1 && allHaveContestedCount(0))
    return { chosen: group, sizeUpperBound: 1, proof: "table" };
  const isSingleKey = allHaveContestedCount(1);
  if (group.length <= tableOperationsMax) {
    const chosen = isSingleKey
      ? searchLargestForKey(contention, group)
      : findLargestByTable(contention, group);
    return { chosen, sizeUpperBound: chosen.length, proof: "table" };
  }
  if (isSingleKey) {
    const chosen = pickSmallestForKey(contention, group);
    return { chosen, sizeUpperBound: chosen.length, proof: "sorted prefix" };
  }
  const chosen = admitSmallestFirst(contention, group);
  return { chosen, sizeUpperBound: computeUpperBound(contention, group), proof: "bound" };
}

/** Returns the requested amounts and the available headroom, for a group that competes for one key. */
function getSingleKeyDemand(
  { problem, headroom, contested, demand }: Contention,
  group: readonly number[],
): { readonly amounts: readonly Int[]; readonly available: Int } {
  const effects = problem.operations[group[0] ?? -1]?.effects ?? [];
  const contestedEffect = effects.find((effect) => isContested(contested, effect));
  if (contestedEffect === undefined) throw new Error("nothing is contested");
  const available = headroom[getSide(contestedEffect.delta)][contestedEffect.key] ?? 0;
  return { available, amounts: group.map((index) => demand.largest[index] ?? 0) };
}

/** Takes the smallest amounts that fit, for a group that competes for one key; ties go to the earliest. */
function pickSmallestForKey(contention: Contention, group: readonly number[]): readonly number[] {
  const { amounts, available } = getSingleKeyDemand(contention, group);
  let reserved: Int = 0;
  const chosen: number[] = [];
  for (const member of argsort(amounts)) {
    reserved = add(reserved, amounts[member] ?? 0);
    if (reserved > available) break;
    chosen.push(group[member] ?? -1);
  }
  return chosen;
}

/**
 * Returns the same set as `findLargestByTable`, for a group that competes for one key. It walks the subsets, earliest
 * members first, and skips branches that overflow or cannot beat the best so far.
 */
function searchLargestForKey(contention: Contention, group: readonly number[]): readonly number[] {
  const { amounts, available } = getSingleKeyDemand(contention, group);
  let best = { subset: 0, count: 0 };
  const extend = (subset: number, count: number, reserved: Int, from: number): void => {
    if (reserved > available) return;
    if (count > best.count) best = { subset, count };
    for (let next = from; count + amounts.length - next > best.count; next += 1) {
      extend(subset | (1 << next), count + 1, add(reserved, amounts[next] ?? 0), next + 1);
    }
  };
  extend(0, 0, 0, 0);
  return listElements(best.subset).map((member) => group[member] ?? -1);
}

function findLargestByTable(contention: Contention, group: readonly number[]): readonly number[] {
  const tracker = createMembershipTracker(contention);
  const table = tabulate(group.length, {
    add: (member) => tracker.change(group[member] ?? -1, 1),
    remove: (member) => tracker.change(group[member] ?? -1, -1),
    allowed: tracker.isAdmissible,
  });
  const best = findLargestSubset(2 ** group.length - 1, table) ?? 0;
  return listElements(best).map((member) => group[member] ?? -1);
}

/** Admits every operation that still fits, in order of size and then of arrival. */
function admitSmallestFirst(contention: Contention, group: readonly number[]): readonly number[] {
  const { problem, search, headroom, demand } = contention;
  const reserved = createReservations(problem.keys.length);
  const subsets = new Map<number, number>();
  const chosen: number[] = [];
  for (const member of argsort(group.map((index) => demand.largest[index] ?? 0))) {
    const index = group[member] ?? -1;
    const operation = problem.operations[index];
    if (operation === undefined || !fitsHeadroom(headroom, reserved, operation)) continue;
    const component = search.componentByOperation.get(index);
    if (component !== undefined) {
      const { operations = [], searchTables } = search.components[component] ?? {};
      const subset = (subsets.get(component) ?? 0) | (1 << operations.indexOf(index));
      if (searchTables !== undefined && !isAdmissible(searchTables, subset)) continue;
      subsets.set(component, subset);
    }
    reserveOperation(reserved, operation);
    chosen.push(index);
  }
  return chosen;
}

type MembershipTracker = {
  readonly change: (index: number, sign: 1 | -1) => void;
  /** Returns whether the current members satisfy all bounds in every order, and have a safe order. */
  readonly isAdmissible: () => boolean;
};

function createMembershipTracker({ problem, search, headroom }: Contention): MembershipTracker {
  const reserved = createReservations(problem.keys.length);
  const subsets = new Map<number, number>();
  let violatedBounds = 0;
  let unsafeComponents = 0;
  const countViolation = ({ key, delta }: KeyEffect): number => {
    const side = getSide(delta);
    const available = headroom[side][key];
    const total = reserved[side][key] ?? 0;
    // The headroom is negative if the bound is violated initially, which is no fault of an empty set.
    return available !== undefined && total > 0 && total > available ? 1 : 0;
  };
  const countUnsafe = (component: number): number => {
    const searchTables = search.components[component]?.searchTables;
    return searchTables !== undefined && searchTables.admissible[subsets.get(component) ?? 0] !== 1
      ? 1
      : 0;
  };
  return {
    change: (index, sign) => {
      for (const effect of problem.operations[index]?.effects ?? []) {
        violatedBounds -= countViolation(effect);
        adjustReservation(reserved, effect, sign);
        violatedBounds += countViolation(effect);
      }
      const component = search.componentByOperation.get(index);
      if (component === undefined) return;
      const bit = search.components[component]?.operations.indexOf(index) ?? -1;
      unsafeComponents -= countUnsafe(component);
      subsets.set(component, (subsets.get(component) ?? 0) ^ (1 << bit));
      unsafeComponents += countUnsafe(component);
    },
    isAdmissible: () => violatedBounds === 0 && unsafeComponents === 0,
  };
}

function adjustReservation(reserved: Reservations, { key, delta }: KeyEffect, sign: 1 | -1): void {
  const side = getSide(delta);
  reserved[side][key] = add(reserved[side][key] ?? 0, multiply(sign, getMagnitude(delta)));
}

/**
 * Returns an upper bound on how many of the group's operations can be admitted. It is the tightest of three bounds.
 * First, a key can accept the most debits if the smallest are taken, where each operation is counted at one key only.
 * Second, the same holds for credits. Third, a component (operations that affect the same properties) admits no more
 * than its largest subset with a safe order.
 */
function computeUpperBound(contention: Contention, group: readonly number[]): number {
  const { componentByOperation, components } = contention.search;
  const affectedComponents = new Set(
    group.flatMap((index) => components[componentByOperation.get(index) ?? -1] ?? []),
  );
  const excluded = [
    countExcludedOnSide(contention, group, "debits"),
    countExcludedOnSide(contention, group, "credits"),
    countExcludedBySearch([...affectedComponents]),
  ];
  return group.length - Math.max(...excluded);
}

function countExcludedOnSide(
  { problem, headroom }: Contention,
  group: readonly number[],
  side: BalanceSide,
): number {
  const countedEffects = group.flatMap((index) => {
    const effects = problem.operations[index]?.effects ?? [];
    return effects.find(({ delta }) => getSide(delta) === side) ?? [];
  });
  let excluded = 0;
  for (const [key, effects] of Map.groupBy(countedEffects, (effect) => effect.key)) {
    const available = headroom[side][key];
    const amounts = effects.map(({ delta }) => getMagnitude(delta));
    if (available !== undefined)
      excluded += amounts.length - countSmallestFitting(amounts, available);
  }
  return excluded;
}

/** Returns how many of the amounts, taken smallest first, fit into the headroom. */
export function countSmallestFitting(amounts: readonly Int[], headroom: Int): number {
  let total: Int = 0;
  for (const amount of amounts) total = add(total, amount);
  if (total <= headroom) return amounts.length;
  let sum: Int = 0;
  let count = 0;
  for (const index of argsort(amounts)) {
    sum = add(sum, amounts[index] ?? 0);
    if (sum > headroom) break;
    count += 1;
  }
  return count;
}

/** Counts the operations that the largest admissible subsets of these components leave out. */
export function countExcludedBySearch(components: SearchResults["components"]): number {
  let excluded = 0;
  for (const { operations, searchTables } of components) {
    if (searchTables === undefined) continue;
    const fullSubset = 2 ** operations.length - 1;
    excluded +=
      operations.length -
      countElements(findLargestSubset(fullSubset, searchTables.admissible) ?? 0);
  }
  return excluded;
}
