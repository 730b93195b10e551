import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import { type SubsetTable, type SubsetTracker, tabulate } from "../../orders/subset-table.ts";
import type { AdmissionProblem, BalanceProperty } from "./question.ts";

/**
 * Builds a table that marks each subset of the operations after which the balances satisfy all the properties. A
 * subset is a bit mask in which bit i stands for the i-th operation.
 */
export function buildBalanceTable(
  problem: AdmissionProblem,
  operations: readonly number[],
  properties: readonly BalanceProperty[],
): SubsetTable {
  if (properties.length === 0) return new Uint8Array(2 ** operations.length).fill(1);
  const readSet = getReadSet(problem, operations, properties);
  const predicates = properties.map((property) => createCachedPredicate(property, readSet));
  const cachedPredicates = predicates.flatMap((predicate) => predicate ?? []);
  return cachedPredicates.length === predicates.length
    ? tabulateWithCachedPredicates(readSet, cachedPredicates)
    : tabulate(operations.length, trackBalances(readSet, properties));
}

/** The keys that the properties read, and how each operation changes them. */
type ReadSet = {
  readonly keys: readonly number[];
  readonly initial: readonly Int[];
  /** Indexed by operation, then by position in `keys`. */
  readonly changes: readonly (readonly Int[])[];
};

function getReadSet(
  problem: AdmissionProblem,
  operations: readonly number[],
  properties: readonly BalanceProperty[],
): ReadSet {
  const keys = [...new Set(properties.flatMap((property) => property.keys))];
  return {
    keys,
    initial: keys.map((key) => problem.keys[key]?.initial ?? 0),
    changes: operations.map((index) => {
      const effects = problem.operations[index]?.effects ?? [];
      return keys.map((key) => effects.find((effect) => effect.key === key)?.delta ?? 0);
    }),
  };
}

/** Tests a property against the balances of all keys in the read set. */
type BalancePredicate = (balances: Float64Array) => boolean;

/** The size limit of a predicate's cache, which has one entry per possible combination of balances. */
const cacheEntriesMax = 2 ** 22;

/**
 * Caches a property's result per combination of balances, since there are far fewer combinations than subsets. Returns
 * undefined if there are too many combinations, or if a balance may exceed a safe integer.
 */
function createCachedPredicate(
  property: BalanceProperty,
  { keys, initial, changes }: ReadSet,
): BalancePredicate | undefined {
  const slots = property.keys.map((key) => keys.indexOf(key));
  let cacheSize = 1;
  const dimensions: { readonly slot: number; readonly low: number; readonly stride: number }[] = [];
  for (const slot of new Set(slots)) {
    let low: Int = initial[slot] ?? 0;
    let high: Int = low;
    for (const change of changes) {
      const delta = change[slot] ?? 0;
      if (delta < 0) low = add(low, delta);
      else high = add(high, delta);
    }
    if (typeof low !== "number" || typeof high !== "number") return undefined;
    dimensions.push({ slot, low, stride: cacheSize });
    cacheSize *= high - low + 1;
    if (cacheSize > cacheEntriesMax) return undefined;
  }
  const cache = new Uint8Array(cacheSize);
  return (balances) => {
    let cacheIndex = 0;
    for (const { slot, low, stride } of dimensions)
      cacheIndex += ((balances[slot] ?? 0) - low) * stride;
    const cached = cache[cacheIndex];
    if (cached !== 0) return cached === 1;
    const holds = property.holds(slots.map((slot) => balances[slot] ?? 0));
    cache[cacheIndex] = holds ? 1 : 2;
    return holds;
  };
}

/** Visits the subsets in Gray code order, so that each differs from the previous one by one operation. */
function tabulateWithCachedPredicates(
  { initial, changes }: ReadSet,
  predicates: readonly BalancePredicate[],
): SubsetTable {
  const table = new Uint8Array(2 ** changes.length);
  const balances = Float64Array.from(initial, Number);
  const deltas = changes.map((change) => Float64Array.from(change, Number));
  const zeroDeltas = new Float64Array(initial.length);
  let subset = 0;
  for (let step = 1; ; step += 1) {
    table[subset] = predicates.every((predicate) => predicate(balances)) ? 1 : 0;
    if (step === table.length) return table;
    const element = 31 - Math.clz32(step & -step);
    subset ^= 1 << element;
    const sign = (subset & (1 << element)) === 0 ? -1 : 1;
    const delta = deltas[element] ?? zeroDeltas;
    for (let slot = 0; slot < delta.length; slot += 1) {
      balances[slot] = (balances[slot] ?? 0) + sign * (delta[slot] ?? 0);
    }
  }
}

/** Tracks the balances as operations are added and removed, for integers of any size. */
function trackBalances(
  { keys, initial, changes }: ReadSet,
  properties: readonly BalanceProperty[],
): SubsetTracker {
  const balances = [...initial];
  const checks = properties.map((property) => {
    const slots = property.keys.map((key) => keys.indexOf(key));
    return () => property.holds(slots.map((slot) => balances[slot] ?? 0));
  });
  const apply = (element: number, change: typeof add | typeof subtract): void => {
    for (const [slot, delta] of (changes[element] ?? []).entries()) {
      balances[slot] = change(balances[slot] ?? 0, delta);
    }
  };
  return {
    add: (element) => apply(element, add),
    remove: (element) => apply(element, subtract),
    allowed: () => checks.every((holds) => holds()),
  };
}
