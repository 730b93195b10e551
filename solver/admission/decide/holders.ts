import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import { argsort } from "./argsort.ts";
import type { AdmissionProblem, BalanceSide } from "./question.ts";
import { getMagnitude, getSide } from "./question.ts";

/**
 * A holder is an admitted operation that reserves part of a key's balance, either as a debit or as a credit (the
 * side).
 */
export type ReservationHolder = { readonly operation: number; readonly amount: Int };

/** The holders of one side of one key, in arrival order. */
export type HolderList = readonly ReservationHolder[];

export type HolderIndex = { readonly [side in BalanceSide]: readonly HolderList[] };

/** Lists the holders by side and key, so that a deferral can refer to a prefix of a list. */
export function indexHolders(problem: AdmissionProblem, admitted: readonly boolean[]): HolderIndex {
  const lists = {
    debits: problem.keys.map((): ReservationHolder[] => []),
    credits: problem.keys.map((): ReservationHolder[] => []),
  };
  for (const [index, operation] of problem.operations.entries()) {
    if (admitted[index] !== true) continue;
    for (const { key, delta } of operation.effects) {
      lists[getSide(delta)][key]?.push({ operation: index, amount: getMagnitude(delta) });
    }
  }
  return lists;
}

/** Returns how many of the holders arrived before `operation`. */
export function countArrivedBefore(holders: HolderList, operation: number): number {
  let low = 0;
  let high = holders.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((holders[middle]?.operation ?? 0) < operation) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the total amount of the first `holderCount` holders. */
export type PrefixTotalFn = (list: HolderList, holderCount: number) => Int;

/** Computes a list's prefix sums on first use, since only keys with deferrals need them. */
export function createPrefixTotalCache(): PrefixTotalFn {
  const cache = new WeakMap<HolderList, readonly Int[]>();
  return (list, holderCount) => {
    const totals = cache.get(list) ?? computePrefixSums(list);
    cache.set(list, totals);
    return totals[holderCount] ?? 0;
  };
}

function computePrefixSums(list: HolderList): readonly Int[] {
  let total: Int = 0;
  const totals: Int[] = [total];
  for (const { amount } of list) {
    total = add(total, amount);
    totals.push(total);
  }
  return totals;
}

export type MinimalHolderSet = {
  readonly count: number;
  /** The indices of the holders in their list. `undefined` when there are more than `namedHoldersMax`. */
  readonly members: readonly number[] | undefined;
};

/** The most holders that an explanation lists individually. Beyond this, it only counts them. */
export const namedHoldersMax = 32;

/**
 * Returns the fewest holders whose amounts reach `threshold`, preferring the earliest arrivals. Returns `undefined` if
 * all of them together fall short.
 */
export function findFewestHolders(
  holders: readonly ReservationHolder[],
  threshold: Int,
): MinimalHolderSet | undefined {
  return findFewestAmong({ holders, sums: sumLargest(holders) }, threshold);
}

/** Applies `findFewestHolders` to the first `holderCount` holders. */
export type FewestHoldersFn = (
  list: HolderList,
  holderCount: number,
  threshold: Int,
) => MinimalHolderSet | undefined;

/**
 * Returns a `FewestHoldersFn` that caches its results for the most recently used prefix of each list. Once a key is
 * close to its bound, consecutive deferrals involve the same holders and often the same amount.
 */
export function createFewestHoldersCache(): FewestHoldersFn {
  const lists = new WeakMap<HolderList, CachedPrefix>();
  return (list, holderCount, threshold) => {
    let cachedPrefix = lists.get(list);
    if (cachedPrefix?.holderCount !== holderCount) {
      const holders = holderCount === list.length ? list : list.slice(0, holderCount);
      cachedPrefix = {
        holderCount,
        prefix: { holders, sums: sumLargest(holders) },
        cache: new Map(),
      };
      lists.set(list, cachedPrefix);
    }
    const { cache, prefix } = cachedPrefix;
    if (cache.has(threshold)) return cache.get(threshold);
    const fewest = findFewestAmong(prefix, threshold);
    cache.set(threshold, fewest);
    return fewest;
  };
}

type CachedPrefix = {
  readonly holderCount: number;
  readonly prefix: HoldersWithSums;
  readonly cache: Map<Int, MinimalHolderSet | undefined>;
};

/** `sums[n]` is the total of the n largest holders. */
type HoldersWithSums = {
  readonly holders: readonly ReservationHolder[];
  readonly sums: readonly Int[];
};

function sumLargest(holders: readonly ReservationHolder[]): readonly Int[] {
  const amounts = holders.map(({ amount }) => amount);
  const order = argsort(amounts);
  const sums: Int[] = [0];
  let sum: Int = 0;
  for (let index = order.length - 1; index >= 0; index -= 1) {
    sum = add(sum, amounts[order[index] ?? 0] ?? 0);
    sums.push(sum);
  }
  return sums;
}

function findFewestAmong(
  { holders, sums }: HoldersWithSums,
  threshold: Int,
): MinimalHolderSet | undefined {
  if ((sums.at(-1) ?? 0) < threshold) return undefined;
  const count = findFirstSumAtLeast(sums, threshold);
  if (count > namedHoldersMax) return { count, members: undefined };
  if (count < 2) {
    const first = holders.findIndex(({ amount }) => amount >= threshold);
    return { count, members: count === 0 ? [] : [first] };
  }
  return { count, members: pickEarliest(holders, count, threshold) };
}

/** Returns the first index at which the ascending sums reach the threshold. The last sum must reach it. */
function findFirstSumAtLeast(sums: readonly Int[], threshold: Int): number {
  let low = 0;
  let high = sums.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sums[middle] ?? 0) < threshold) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Picks the earliest `count` holders whose amounts reach the threshold. A holder is picked if the largest holders
 * after it can supply the remainder.
 */
function pickEarliest(
  holders: readonly ReservationHolder[],
  count: number,
  threshold: Int,
): readonly number[] {
  const largestSums = sumLargestBySuffix(holders, count);
  const members: number[] = [];
  let remainingAmount = threshold;
  for (const [index, { amount }] of holders.entries()) {
    const remainingPicks = count - members.length - 1;
    if (remainingPicks < 0) break;
    if (add(amount, largestSums[index + 1]?.[remainingPicks] ?? 0) < remainingAmount) continue;
    members.push(index);
    remainingAmount = subtract(remainingAmount, amount);
  }
  return members;
}

/**
 * Returns a table whose entry `[index][n]` is the sum of the n largest amounts from `index` on, or of all of them if
 * fewer remain.
 */
function sumLargestBySuffix(
  holders: readonly ReservationHolder[],
  count: number,
): readonly (readonly Int[])[] {
  const largestSums: Int[][] = [];
  const largestAmounts: Int[] = [];
  for (let index = holders.length - 1; index >= 0; index -= 1) {
    const amount = holders[index]?.amount ?? 0;
    const insertAt = largestAmounts.findIndex((other) => other < amount);
    largestAmounts.splice(insertAt === -1 ? largestAmounts.length : insertAt, 0, amount);
    largestAmounts.length = Math.min(largestAmounts.length, count);
    largestSums[index] = sumPrefixes(largestAmounts, count);
  }
  return largestSums;
}

function sumPrefixes(largestAmounts: readonly Int[], count: number): Int[] {
  const totals: Int[] = [0];
  for (let n = 0; n < count; n += 1) totals.push(add(totals[n] ?? 0, largestAmounts[n] ?? 0));
  return totals;
}
