import type { Value } from "../tree/value.ts";

/**
 * A persistent array (Henry Baker, "Shallow Binding Makes Functional Arrays Fast", 1991). The newest
 * version owns the array and each older one stores its difference from the next, so the newest is read
 * and updated in constant time. Reading an older version reverses the chain and makes it the newest. A
 * long chain continues with a copy of the array, which bounds both the cost of reversing and the memory
 * that an old version retains. Small arrays are copied on every change.
 */
export type ArrayVersion = { state: Newest | Older };

type Newest = {
  readonly tag: "newest";
  /** `undefined` marks an empty index. */
  readonly values: (Value | undefined)[];
  /** The number of changes since the array was last copied. */
  changes: number;
};

/** Equals `next`, except that index `number` holds `value`. */
type Older = {
  readonly tag: "older";
  readonly next: ArrayVersion;
  readonly number: number;
  readonly value: Value | undefined;
};

/** Returns an empty array. */
export function createEmptyVersion(): ArrayVersion {
  return { state: { tag: "newest", values: [], changes: 0 } };
}

/** Returns a first version that takes ownership of `values`. */
export function createVersion(values: (Value | undefined)[]): ArrayVersion {
  return { state: { tag: "newest", values, changes: 0 } };
}

/** Returns the value at an index, if there is one. */
export function getValueAt(version: ArrayVersion, number: number): Value | undefined {
  return getNewest(version).values[number];
}

/** Returns a new version with one index changed. `undefined` removes the value. */
export function withValue(
  version: ArrayVersion,
  number: number,
  value: Value | undefined,
): ArrayVersion {
  const newest = getNewest(version);
  newest.changes += 1;
  if (newest.values.length <= smallArrayMax || isChainLong(newest)) {
    newest.changes = 0;
    const values = newest.values.slice();
    put(values, number, value);
    return { state: { tag: "newest", values, changes: 0 } };
  }
  const next: ArrayVersion = { state: newest };
  version.state = { tag: "older", next, number, value: newest.values[number] };
  put(newest.values, number, value);
  return next;
}

const smallArrayMax = 8;
/**
 * A chain is long once it exceeds both `shortChainMax` changes and `sqrtFactor` times the square root of the array's
 * size.
 */
const shortChainMax = 64;
const sqrtFactor = 6;

/**
 * Returns whether to copy. The square root balances the length of a chain against the amortized cost of
 * copying.
 */
function isChainLong({ values, changes }: Newest): boolean {
  return changes > shortChainMax && changes > sqrtFactor * Math.sqrt(values.length);
}

/** Stores a value and pads any gap, because arrays without holes are faster. */
function put(values: (Value | undefined)[], number: number, value: Value | undefined): void {
  while (values.length < number) values.push(undefined);
  values[number] = value;
}

function getNewest(version: ArrayVersion): Newest {
  const { state } = version;
  return state.tag === "newest" ? state : reroot(version);
}

/** Makes a version the newest of its chain, by reversing the links between it and the current newest. */
function reroot(version: ArrayVersion): Newest {
  const path: ArrayVersion[] = [];
  let end = version;
  while (end.state.tag === "older") {
    path.push(end);
    end = end.state.next;
  }
  const newest = end.state;
  for (let each = path.pop(); each !== undefined; each = path.pop()) {
    const { state } = each;
    if (state.tag === "newest") break;
    const { number, value } = state;
    end.state = { tag: "older", next: each, number, value: newest.values[number] };
    newest.values[number] = value;
    each.state = newest;
    end = each;
  }
  return newest;
}

/** Calls `callback` for each index that has a value, in ascending order. */
export function forEachValue(
  version: ArrayVersion,
  callback: (number: number, value: Value) => void,
): void {
  for (const [number, value] of getNewest(version).values.entries()) {
    if (value !== undefined) callback(number, value);
  }
}

export type Difference = {
  readonly number: number;
  readonly before: Value | undefined;
  readonly after: Value | undefined;
};

/**
 * Returns the indices whose values are not identical. Within one chain, visits only the changes between
 * the two.
 */
export function diffVersions(before: ArrayVersion, after: ArrayVersion): readonly Difference[] {
  const { values } = getNewest(after);
  const differences: Difference[] = [];
  const visitedIndices: number[] = [];
  let each = before;
  for (; each.state.tag === "older"; each = each.state.next) {
    const { number, value } = each.state;
    if (visitedIndices.includes(number)) continue;
    visitedIndices.push(number);
    if (value !== values[number])
      differences.push({ number, before: value, after: values[number] });
  }
  const otherValues = each.state.values;
  if (otherValues === values) return differences;
  const length = Math.max(values.length, otherValues.length);
  for (let number = 0; number < length; number += 1) {
    if (otherValues[number] === values[number] || visitedIndices.includes(number)) continue;
    differences.push({ number, before: otherValues[number], after: values[number] });
  }
  return differences;
}
