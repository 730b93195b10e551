import type { Value } from "../tree/value.ts";

/**
 * A persistent array (Henry Baker, "Shallow Binding Makes Functional Arrays Fast", 1991). The newest
 * version owns the array and each older one stores its difference from the next, so the newest is read
 * and updated in constant time. Reading an older version reverses the chain and makes it the newest. A
 * long chain continues with a copy of the array, which bounds both the cost of reversing and the memory
 * that an old version retains. Small arrays are copied on every change.
 */
export type ArrayVersion = { state: NewestState | OlderState };

type NewestState = {
  readonly tag: "newest";
  /** `undefined` marks an empty index. */
  readonly values: (Value | undefined)[];
  /** The number of changes since the array was last copied. */
  changeCount: number;
};

/** A version that equals `next`, except that it holds `value` at `index`. */
type OlderState = {
  readonly tag: "older";
  readonly next: ArrayVersion;
  readonly index: number;
  readonly value: Value | undefined;
};

/** Returns an empty array. */
export function createEmptyVersion(): ArrayVersion {
  return { state: { tag: "newest", values: [], changeCount: 0 } };
}

/** Returns a first version that takes ownership of `values`. */
export function createVersion(values: (Value | undefined)[]): ArrayVersion {
  return { state: { tag: "newest", values, changeCount: 0 } };
}

/** Returns the value at an index, if there is one. */
export function getValueAt(version: ArrayVersion, index: number): Value | undefined {
  return getNewest(version).values[index];
}

/** Returns a new version with one index changed. `undefined` removes the value. */
export function withValue(
  version: ArrayVersion,
  index: number,
  value: Value | undefined,
): ArrayVersion {
  const newest = getNewest(version);
  newest.changeCount += 1;
  if (newest.values.length <= smallArrayMax || isChainLong(newest)) {
    newest.changeCount = 0;
    const values = newest.values.slice();
    put(values, index, value);
    return { state: { tag: "newest", values, changeCount: 0 } };
  }
  const next: ArrayVersion = { state: newest };
  version.state = { tag: "older", next, index, value: newest.values[index] };
  put(newest.values, index, value);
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
 * Returns whether the chain of versions is long enough that the array should be copied. The square root balances the
 * length of a chain against the amortized cost of copying.
 */
function isChainLong({ values, changeCount }: NewestState): boolean {
  return changeCount > shortChainMax && changeCount > sqrtFactor * Math.sqrt(values.length);
}

/** Stores a value and pads any gap, because arrays without holes are faster. */
function put(values: (Value | undefined)[], index: number, value: Value | undefined): void {
  while (values.length < index) values.push(undefined);
  values[index] = value;
}

function getNewest(version: ArrayVersion): NewestState {
  const { state } = version;
  return state.tag === "newest" ? state : reroot(version);
}

/** Makes a version the newest of its chain, by reversing the links between it and the current newest. */
function reroot(version: ArrayVersion): NewestState {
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
    const { index, value } = state;
    end.state = { tag: "older", next: each, index, value: newest.values[index] };
    newest.values[index] = value;
    each.state = newest;
    end = each;
  }
  return newest;
}

/** Calls `callback` for each index that has a value, in ascending order. */
export function forEachValue(
  version: ArrayVersion,
  callback: (index: number, value: Value) => void,
): void {
  for (const [index, value] of getNewest(version).values.entries()) {
    if (value !== undefined) callback(index, value);
  }
}

export type VersionDifference = {
  readonly index: number;
  readonly before: Value | undefined;
  readonly after: Value | undefined;
};

/**
 * Returns the indices whose values are not identical. If both versions belong to the same chain, only the changes
 * between them are visited.
 */
export function diffVersions(
  before: ArrayVersion,
  after: ArrayVersion,
): readonly VersionDifference[] {
  const { values } = getNewest(after);
  const differences: VersionDifference[] = [];
  const visitedIndices: number[] = [];
  let each = before;
  for (; each.state.tag === "older"; each = each.state.next) {
    const { index, value } = each.state;
    if (visitedIndices.includes(index)) continue;
    visitedIndices.push(index);
    if (value !== values[index]) differences.push({ index, before: value, after: values[index] });
  }
  const otherValues = each.state.values;
  if (otherValues === values) return differences;
  const length = Math.max(values.length, otherValues.length);
  for (let index = 0; index < length; index += 1) {
    if (otherValues[index] === values[index] || visitedIndices.includes(index)) continue;
    differences.push({ index, before: otherValues[index], after: values[index] });
  }
  return differences;
}
