import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import { argsort } from "./argsort.ts";

/** The `count` largest amounts of a prefix. */
type LargestAmounts = { readonly count: number; readonly sum: Int; readonly smallest: Int };

/** A prefix of a list of positive amounts, ordered from the largest amount to the smallest. */
export type PrefixRanking = {
  /** Sets the length of the prefix, in logarithmic time for each amount that enters or leaves it. */
  readonly resize: (length: number) => void;
  /** Takes at least one amount, and stops once they are enough. Returns `undefined` if they never are. */
  readonly takeUntil: (
    isEnough: (count: number, sum: Int) => boolean,
  ) => LargestAmounts | undefined;
};

/**
 * Sorts the whole list once, and starts with an empty prefix. Two Fenwick trees over the sorted order count and sum
 * the amounts that are in the prefix: node 6 covers the ranks 5 and 6, and node 8 the ranks 1 to 8.
 */
export function createPrefixRanking(amounts: readonly Int[]): PrefixRanking {
  const order = argsort(amounts).toReversed();
  const ranks = amounts.map(() => 0);
  for (const [position, index] of order.entries()) ranks[index] = position + 1;
  const counts = Array<number>(order.length + 1).fill(0);
  const sums = Array<Int>(order.length + 1).fill(0);
  const update = (index: number, count: number, amount: Int) => {
    for (let node = ranks[index] ?? 1; node <= order.length; node += node & -node) {
      counts[node] = (counts[node] ?? 0) + count;
      sums[node] = add(sums[node] ?? 0, amount);
    }
  };
  let size = 0;
  return {
    resize(length) {
      for (; size < length; size += 1) update(size, 1, amounts[size] ?? 0);
      for (; size > length; size -= 1) update(size - 1, -1, subtract(0, amounts[size - 1] ?? 0));
    },
    takeUntil(isEnough) {
      // Find the last rank up to which the amounts are not enough. The next amount completes them.
      let rank = 0;
      let count = 0;
      let sum: Int = 0;
      for (let step = getPowerOfTwoAbove(order.length); step > 0; step >>= 1) {
        if (rank + step > order.length) continue;
        const nextCount = count + (counts[rank + step] ?? 0);
        const nextSum = add(sum, sums[rank + step] ?? 0);
        if (isEnough(nextCount, nextSum)) continue;
        rank += step;
        count = nextCount;
        sum = nextSum;
      }
      if (rank === order.length) return undefined;
      const smallest = amounts[order[rank] ?? 0] ?? 0;
      return { count: count + 1, sum: add(sum, smallest), smallest };
    },
  };
}

/** Returns the first index from `from` on whose amount is at least `minimum`, which must be positive. */
export type AmountSearch = (from: number, minimum: Int) => number | undefined;

/** Builds a search that takes logarithmic time. Node n of its tree holds the maximum of the nodes 2n and 2n + 1. */
export function createAmountSearch(amounts: readonly Int[]): AmountSearch {
  const leafCount = getPowerOfTwoAbove(amounts.length);
  const maxima = Array<Int>(leafCount).fill(0).concat(amounts);
  for (let node = leafCount - 1; node > 0; node -= 1) {
    const left = maxima[2 * node] ?? 0;
    const right = maxima[2 * node + 1] ?? 0;
    // biome-ignore lint/complexity/useMathMinMax: an amount can be a bigint, which Math.max rejects.
    maxima[node] = left > right ? left : right;
  }
  return (from, minimum) => {
    const search = (node: number, start: number, end: number): number | undefined => {
      if (end <= from || (maxima[node] ?? 0) < minimum) return undefined;
      if (node >= leafCount) return start;
      const middle = (start + end) >> 1;
      return search(2 * node, start, middle) ?? search(2 * node + 1, middle, end);
    };
    return search(1, 0, leafCount);
  };
}

function getPowerOfTwoAbove(count: number): number {
  return 1 << (32 - Math.clz32(count));
}
