import type { Opaque, Value } from "../tree/value.ts";
import {
  type ArrayVersion,
  createEmptyVersion,
  createVersion,
  diffVersions,
  forEachValue,
  getValueAt,
  withValue,
} from "./persistent-array.ts";

/**
 * The native storage of a Dict with String or Int keys: a hash map from keys to numbers, and a
 * persistent array of values. Access takes one lookup, where a search tree compares once per level.
 */
export type DictEntries = Opaque & {
  readonly opaque: "entries of a Dict";
  readonly numbering: Numbering;
  readonly values: ArrayVersion;
};

/** A comparator: returns a negative number, zero or a positive number. */
export type KeyOrder = (left: Value, right: Value) => number;

/**
 * Numbers keys in order of first insertion. Derived dictionaries share one numbering, which only grows;
 * programs cannot observe it.
 */
type Numbering = {
  readonly order: KeyOrder;
  readonly numbers: Map<Value, number>;
  readonly keys: Value[];
  /** At this many keys, `compactNumbering` checks how many are still in use. */
  limit: number;
  /** The sorted position of each key, valid until a key is added. */
  ranks: readonly number[];
  watcher?: DictWatcher | undefined;
};

/** Observes the accesses whose outcome would differ if the dictionary had more keys. */
export type DictWatcher = {
  /** A program looked up or removed a key that has no entry. */
  readonly missed: (key: Value) => void;
  /** A program listed all entries. */
  readonly listed: () => void;
};

const initialLimit = 64;

export function createEmptyEntries(order: KeyOrder): DictEntries {
  const numbering = { order, numbers: new Map(), keys: [], limit: initialLimit, ranks: [] };
  return createEntries(numbering, createEmptyVersion());
}

/** Returns a builder that adds many entries without copying. */
export function createEntriesBuilder(order: KeyOrder): {
  /** Adds an entry and returns true, or returns false if the key is present. */
  readonly add: (key: Value, value: Value) => boolean;
  /** Returns the entries so far. Nothing may be added afterwards. */
  readonly build: () => DictEntries;
} {
  const numbers = new Map<Value, number>();
  const keys: Value[] = [];
  const values: Value[] = [];
  return {
    add: (key, value) => {
      if (numbers.has(key)) return false;
      numbers.set(key, keys.length);
      keys.push(key);
      values.push(value);
      return true;
    },
    build: () => {
      const limit = Math.max(initialLimit, keys.length * 2);
      return createEntries({ order, numbers, keys, limit, ranks: [] }, createVersion(values));
    },
  };
}

function createEntries(numbering: Numbering, values: ArrayVersion): DictEntries {
  return { opaque: "entries of a Dict", numbering, values };
}

export function isEntries(value: Value): value is DictEntries {
  return typeof value === "object" && "opaque" in value && value.opaque === "entries of a Dict";
}

export function getEntry({ numbering, values }: DictEntries, key: Value): Value | undefined {
  const number = numbering.numbers.get(key);
  return number === undefined ? undefined : getValueAt(values, number);
}

export function withEntry(entries: DictEntries, key: Value, value: Value): DictEntries {
  const { numbering, values } = entries;
  const number = numbering.numbers.get(key);
  if (number !== undefined) return createEntries(numbering, withValue(values, number, value));
  if (numbering.keys.length >= numbering.limit)
    return withEntry(compactNumbering(entries), key, value);
  const next = numbering.keys.length;
  numbering.numbers.set(key, next);
  numbering.keys.push(key);
  return createEntries(numbering, withValue(values, next, value));
}

export function withoutEntry(entries: DictEntries, key: Value): DictEntries {
  const { numbering, values } = entries;
  const number = numbering.numbers.get(key);
  if (number === undefined || getValueAt(values, number) === undefined) return entries;
  return createEntries(numbering, withValue(values, number, undefined));
}

/** Renumbers the entries if most numbered keys were removed, so that those can be freed. */
function compactNumbering(entries: DictEntries): DictEntries {
  const { numbering, values } = entries;
  numbering.limit *= 2;
  const liveEntries: [Value, Value][] = [];
  forEachValue(values, (number, value) => liveEntries.push([getKey(numbering, number), value]));
  if (liveEntries.length * 2 > numbering.keys.length) return entries;
  let compacted = createEmptyEntries(numbering.order);
  compacted.numbering.limit = Math.max(initialLimit, liveEntries.length * 2);
  compacted.numbering.watcher = numbering.watcher;
  for (const [key, value] of liveEntries) compacted = withEntry(compacted, key, value);
  return compacted;
}

export function countEntries({ values }: DictEntries): number {
  let count = 0;
  forEachValue(values, () => {
    count += 1;
  });
  return count;
}

/** Returns all entries, in the order of the keys. */
export function getSortedEntries({
  numbering,
  values,
}: DictEntries): readonly (readonly [key: Value, Value])[] {
  const ranks = getRanks(numbering);
  const ranked = ranks.map((): readonly [Value, Value] | undefined => undefined);
  forEachValue(values, (number, value) => {
    const rank = ranks[number];
    if (rank === undefined) throw new RangeError(`the number ${number} has no rank`);
    ranked[rank] = [getKey(numbering, number), value];
  });
  return ranked.filter((entry) => entry !== undefined);
}

function getRanks(numbering: Numbering): readonly number[] {
  const { keys, order } = numbering;
  if (numbering.ranks.length !== keys.length) {
    const sorted = keys.map((key, number) => ({ key, number }));
    sorted.sort((left, right) => order(left.key, right.key));
    const ranks = keys.map(() => 0);
    for (const [rank, { number }] of sorted.entries()) ranks[number] = rank;
    numbering.ranks = ranks;
  }
  return numbering.ranks;
}

/** Returns whether both have the same keys, with values that are equal by `isSame`. */
export function isSameEntries(
  left: DictEntries,
  right: DictEntries,
  isSame: (left: Value, right: Value) => boolean,
): boolean {
  const isSameValue = (one: Value | undefined, other: Value | undefined): boolean =>
    one !== undefined && other !== undefined && isSame(one, other);
  if (left.numbering === right.numbering) {
    const changed = diffVersions(left.values, right.values);
    return changed.every(({ before, after }) => isSameValue(before, after));
  }
  const [leftEntries, rightEntries] = [getSortedEntries(left), getSortedEntries(right)];
  return (
    leftEntries.length === rightEntries.length &&
    leftEntries.every(
      ([key, value], at) =>
        rightEntries[at]?.[0] === key && isSameValue(value, rightEntries[at]?.[1]),
    )
  );
}

/**
 * Returns the keys whose values are not identical, each with its new value. Returns `undefined` unless
 * both share a numbering.
 */
export function diffEntries(
  before: DictEntries,
  after: DictEntries,
): readonly (readonly [key: Value, after: Value | undefined])[] | undefined {
  const { numbering } = after;
  if (before.numbering !== numbering) return undefined;
  return diffVersions(before.values, after.values).map((changed) => [
    getKey(numbering, changed.number),
    changed.after,
  ]);
}

function getKey({ keys }: Numbering, number: number): Value {
  const key = keys[number];
  if (key === undefined) throw new RangeError(`no key has the number ${number}`);
  return key;
}
