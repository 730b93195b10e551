/**
 * A table over the 2^n subsets of n elements, such as operations. When a state depends only on which elements have
 * been applied, the table answers questions about all n! orders. A subset is a bit mask in which bit i stands for
 * element i. Its byte in the table is 1 for true.
 */
export type SubsetTable = Uint8Array;

/** The maximum number of elements in a table. A table of this size takes a megabyte. */
export const searchedOperationsMax = 20;

/** Maintains the state of the current subset while `tabulate` adds and removes elements. */
export type SubsetTracker = {
  readonly add: (element: number) => void;
  readonly remove: (element: number) => void;
  /** Returns whether the current subset is allowed. */
  readonly allowed: () => boolean;
};

/**
 * Fills a table by visiting every subset once. Consecutive subsets differ in few elements, so the tracker sees about
 * two changes per subset.
 */
export function tabulate(elementCount: number, tracker: SubsetTracker): SubsetTable {
  assertTableSize(elementCount);
  const table = new Uint8Array(2 ** elementCount);
  const visit = (element: number, subset: number): void => {
    if (element === elementCount) {
      table[subset] = tracker.allowed() ? 1 : 0;
      return;
    }
    visit(element + 1, subset);
    tracker.add(element);
    visit(element + 1, subset | (1 << element));
    tracker.remove(element);
  };
  visit(0, 0);
  return table;
}

/** Marks the subsets that have an order in which every prefix, including the empty one, is allowed. */
export function tabulateReachable(elementCount: number, allowed: SubsetTable): SubsetTable {
  assertTableSize(elementCount);
  const table = new Uint8Array(2 ** elementCount);
  table[0] = allowed[0] ?? 0;
  for (let subset = 1; subset < table.length; subset += 1) {
    if (allowed[subset] !== 1) continue;
    for (let rest = subset; rest !== 0; rest &= rest - 1) {
      if (table[subset ^ (rest & -rest)] === 1) {
        table[subset] = 1;
        break;
      }
    }
  }
  return table;
}

/**
 * Returns the largest subset of `candidates` that is marked in the table, if any. Ties go to the lexicographically
 * first: {0, 3} before {1, 2}.
 */
export function findLargestSubset(candidates: number, table: SubsetTable): number | undefined {
  let best: number | undefined;
  let size = -1;
  for (let subset = candidates; ; subset = (subset - 1) & candidates) {
    if (table[subset] === 1) {
      const count = countElements(subset);
      if (count > size || (count === size && comesFirst(subset, best ?? 0))) {
        best = subset;
        size = count;
      }
    }
    if (subset === 0) return best;
  }
}

/**
 * Returns the smallest subset of `candidates` that satisfies `predicate`, if any. Ties go to the lexicographically
 * first.
 */
export function findSmallestSubset(
  candidates: number,
  predicate: (subset: number) => boolean,
): number | undefined {
  let best: number | undefined;
  let size = Number.POSITIVE_INFINITY;
  for (let subset = candidates; ; subset = (subset - 1) & candidates) {
    const count = countElements(subset);
    if (count < size || (count === size && comesFirst(subset, best ?? 0))) {
      if (predicate(subset)) {
        best = subset;
        size = count;
      }
    }
    if (subset === 0) return best;
  }
}

/** Returns whether `subset` contains the lowest element in which the two differ. */
function comesFirst(subset: number, other: number): boolean {
  const differingBits = subset ^ other;
  return (subset & differingBits & -differingBits) !== 0;
}

/** Returns the lexicographically first order of `goal` in which every prefix is allowed, if any. */
export function findFirstOrder(goal: number, allowed: SubsetTable): readonly number[] | undefined {
  if (allowed[0] !== 1) return undefined;
  const deadEnds = new Set<number>();
  const order: number[] = [];
  const extend = (done: number): boolean => {
    if (done === goal) return true;
    for (let rest = goal & ~done; rest !== 0; rest &= rest - 1) {
      const bit = rest & -rest;
      const next = done | bit;
      if (allowed[next] !== 1 || deadEnds.has(next)) continue;
      order.push(31 - Math.clz32(bit));
      if (extend(next)) return true;
      order.pop();
    }
    deadEnds.add(done);
    return false;
  };
  return extend(0) ? order : undefined;
}

/** Counts the orders of `goal` in which every prefix is allowed. */
export function countOrders(goal: number, allowed: SubsetTable): bigint {
  const elementCount = countElements(goal);
  assertTableSize(elementCount);
  const size = 2 ** elementCount;
  // With 19 or more elements, the number of orders exceeds the safe integers, so each count has a low and a high part.
  const low = new Float64Array(size);
  const high = new Float64Array(size);
  low[0] = allowed[0] === 1 ? 1 : 0;
  let subset = 0;
  for (let denseIndex = 1; denseIndex < size; denseIndex += 1) {
    // Step to the next subset of the goal: the carry passes through the bits outside it.
    subset = (subset - goal) & goal;
    if (allowed[subset] !== 1) continue;
    let lowSum = 0;
    let highSum = 0;
    for (let rest = denseIndex; rest !== 0; rest &= rest - 1) {
      const before = denseIndex ^ (rest & -rest);
      lowSum += low[before] ?? 0;
      highSum += high[before] ?? 0;
    }
    const carry = Math.floor(lowSum / lowPartModulus);
    low[denseIndex] = lowSum - carry * lowPartModulus;
    high[denseIndex] = highSum + carry;
  }
  return BigInt(high[size - 1] ?? 0) * BigInt(lowPartModulus) + BigInt(low[size - 1] ?? 0);
}

const lowPartModulus = 2 ** 32;

export function factorial(elementCount: number): bigint {
  let product = 1n;
  for (let factor = 2n; factor <= BigInt(elementCount); factor += 1n) product *= factor;
  return product;
}

/** Returns the members of a subset in ascending order. */
export function listElements(subset: number): readonly number[] {
  const elements: number[] = [];
  for (let rest = subset; rest !== 0; rest &= rest - 1)
    elements.push(31 - Math.clz32(rest & -rest));
  return elements;
}

export function countElements(subset: number): number {
  // Adds up neighbouring bits, pairs, and nibbles; the product adds up the bytes.
  const pairs = subset - ((subset >>> 1) & 0x55555555);
  const nibbles = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

function assertTableSize(elementCount: number): void {
  if (elementCount > searchedOperationsMax)
    throw new RangeError(`a table over ${elementCount} things; at most ${searchedOperationsMax}`);
}
