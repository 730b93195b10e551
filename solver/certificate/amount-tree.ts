/**
 * A balanced binary tree over the positions `start` to `end - 1` of a list of amounts. Positions are empty until
 * `insertAmount` fills them. Each node summarizes its filled positions, so that a query visits few nodes.
 */
export type AmountTree = {
  readonly start: number;
  readonly end: number;
  /** Undefined for a single position. */
  readonly halves: { readonly left: AmountTree; readonly right: AmountTree } | undefined;
  count: number;
  total: bigint;
  largest: bigint;
};

export function createAmountTree(start: number, end: number): AmountTree {
  const middle = (start + end) >> 1;
  const halves =
    end - start > 1
      ? { left: createAmountTree(start, middle), right: createAmountTree(middle, end) }
      : undefined;
  return { start, end, halves, count: 0, total: 0n, largest: 0n };
}

export function insertAmount(tree: AmountTree, position: number, amount: bigint): void {
  tree.count += 1;
  tree.total += amount;
  if (amount > tree.largest) tree.largest = amount;
  if (tree.halves === undefined) return;
  const { left, right } = tree.halves;
  insertAmount(position < left.end ? left : right, position, amount);
}

/** Returns how many amounts from the left it takes to reach a positive threshold. The tree's total must reach it. */
export function countToReach({ halves }: AmountTree, threshold: bigint): number {
  if (halves === undefined) return 1;
  const { left, right } = halves;
  if (left.total >= threshold) return countToReach(left, threshold);
  return left.count + countToReach(right, threshold - left.total);
}

/** Returns the first `count` amounts from the left. The tree must contain that many. */
export function listFirstAmounts({ halves, total }: AmountTree, count: number): bigint[] {
  if (count === 0) return [];
  if (halves === undefined) return [total];
  const { left, right } = halves;
  if (left.count >= count) return listFirstAmounts(left, count);
  return [...listFirstAmounts(left, left.count), ...listFirstAmounts(right, count - left.count)];
}

/** Returns the first position from `from` on whose amount is at least `minimum`, which must be positive. */
export function findAtLeast(tree: AmountTree, from: number, minimum: bigint): number | undefined {
  if (tree.end <= from || tree.largest < minimum) return undefined;
  if (tree.halves === undefined) return tree.start;
  const { left, right } = tree.halves;
  return findAtLeast(left, from, minimum) ?? findAtLeast(right, from, minimum);
}
