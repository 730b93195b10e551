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
 * The native storage of a Dict with String or Int keys: a hash map from each key to an index, and a persistent array
 * of the values at those indices. An access takes one lookup, whereas a search tree needs one comparison per level.
 */
export type DictEntries = Opaque & {
  readonly opaque: "entries of a Dict";
  readonly numbering: KeyNumbering;
  readonly values: ArrayVersion;
};

/** A comparator: returns a negative number, zero or a positive number. */
export type KeyComparator = (left: Value, right: Value) => number;

/**
 * Assigns an index to each key, in order of first insertion. A dictionary shares its numbering with the dictionaries
 * derived from it, and the numbering only grows. Programs cannot observe it.
 */
type KeyNumbering = {
  readonly order: KeyComparator;
  readonly indexByKey: Map<Value, number>;
  readonly keys: Value[];
  /** At this many keys, `compactNumbering` checks how many are still in use. */
  limit: number;
  /** The sorted position of each key, valid until a key is added. */
  ranks: readonly number[];
  watcher?: DictWatcher | undefined;
};

/** Observes the accesses whose outcome would differ if the dictionary had more keys. */
export type DictWatcher = {
  /** Called when a program looks up or removes a key that has no entry. */
  readonly onMissingKey: (key: Value) => void;
  /** Called when a program lists all entries. */
  readonly onListEntries: () => void;
};

const initialLimit = 64;

export function createEmptyEntries(order: KeyComparator): DictEntries {
  const numbering = { order, indexByKey: new Map(), keys: [], limit: initialLimit, ranks: [] };
  return createEntries(numbering, createEmptyVersion());
}

/** Returns a builder that adds many entries without copying. */
export function createEntriesBuilder(order: KeyComparator): {
  /** Adds an entry and returns true, or returns false if the key is present. */
  readonly add: (key: Value, value: Value) => boolean;
  /** Returns the entries so far. Nothing may be added afterwards. */
  readonly build: () => DictEntries;
} {
  const indexByKey = new Map<Value, number>();
  const keys: Value[] = [];
  const values: Value[] = [];
  return {
    add: (key, value) => {
      if (indexByKey.has(key)) return false;
      indexByKey.set(key, keys.length);
      keys.push(key);
      values.push(value);
      return true;
    },
    build: () => {
      const limit = Math.max(initialLimit, keys.length * 2);
      return createEntries({ order, indexByKey, keys, limit, ranks: [] }, createVersion(values));
    },
  };
}

function createEntries(numbering: KeyNumbering, values: ArrayVersion): DictEntries {
  return { opaque: "entries of a Dict", numbering, values };
}

export function isEntries(value: Value): value is DictEntries {
  return typeof value === "object" && "opaque" in value && value.opaque === "entries of a Dict";
}

export function getEntry({ numbering, values }: DictEntries, key: Value): Value | undefined {
  const keyIndex = numbering.indexByKey.get(key);
  return keyIndex === undefined ? undefined : getValueAt(values, keyIndex);
}

export function withEntry(entries: DictEntries, key: Value, value: Value): DictEntries {
  const { numbering, values } = entries;
  const keyIndex = numbering.indexByKey.get(key);
  if (keyIndex !== undefined) return createEntries(numbering, withValue(values, keyIndex, value));
  if (numbering.keys.length >= numbering.limit)
    return withEntry(compactNumbering(entries), key, value);
  const next = numbering.keys.length;
  numbering.indexByKey.set(key, next);
  numbering.keys.push(key);
  return createEntries(numbering, withValue(values, next, value));
}

export function withoutEntry(entries: DictEntries, key: Value): DictEntries {
  const { numbering, values } = entries;
  const keyIndex = numbering.indexByKey.get(key);
  if (keyIndex === undefined || getValueAt(values, keyIndex) === undefined) return entries;
  return createEntries(numbering, withValue(values, keyIndex, undefined));
}

/** Renumbers the entries if most of the numbered keys have been removed, so that the removed keys can be freed. */
function compactNumbering(entries: DictEntries): DictEntries {
  const { numbering, values } = entries;
  numbering.limit *= 2;
  const liveEntries: [Value, Value][] = [];
  forEachValue(values, (keyIndex, value) => liveEntries.push([getKey(numbering, keyIndex), value]));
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
  forEachValue(values, (keyIndex, value) => {
    const rank = ranks[keyIndex];
    if (rank === undefined) throw new RangeError(`the number ${keyIndex} has no rank`);
    ranked[rank] = [getKey(numbering, keyIndex), value];
  });
  return ranked.filter((entry) => entry !== undefined);
}

function getRanks(numbering: KeyNumbering): readonly number[] {
  const { keys, order } = numbering;
  if (numbering.ranks.length !== keys.length) {
    const sorted = keys.map((key, keyIndex) => ({ key, number: keyIndex }));
    sorted.sort((left, right) => order(left.key, right.key));
    const ranks = keys.map(() => 0);
    for (const [rank, { number: keyIndex }] of sorted.entries()) ranks[keyIndex] = rank;
    numbering.ranks = ranks;
  }
  return numbering.ranks;
}

/** Returns whether two dictionaries have the same keys, and values that are equal according to `isSame`. */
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
      ([key, value], index) =>
        rightEntries[index]?.[0] === key && isSameValue(value, rightEntries[index]?.[1]),
    )
  );
}

/**
 * Returns the keys whose values are not identical, each with its new value. Returns `undefined` if the two
 * dictionaries do not share a key numbering.
 */
export function diffEntries(
  before: DictEntries,
  after: DictEntries,
): readonly (readonly [key: Value, after: Value | undefined])[] | undefined {
  const { numbering } = after;
  if (before.numbering !== numbering) return undefined;
  return diffVersions(before.values, after.values).map((changed) => [
    getKey(numbering, changed.index),
    changed.after,
  ]);
}

function getKey({ keys }: KeyNumbering, keyIndex: number): Value {
  const key = keys[keyIndex];
  if (key === undefined) throw new RangeError(`no key has the number ${keyIndex}`);
  return key;
}
