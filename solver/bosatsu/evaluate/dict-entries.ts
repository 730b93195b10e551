import type { Opaque, Value } from "../tree/value.ts";
import {
  differences,
  eachValue,
  firstVersion,
  noValues,
  type Version,
  valueAt,
  withValue,
} from "./versions.ts";

/**
 * The native storage of a Dict with String or Int keys: a hash map from keys to numbers, and a
 * persistent array of values. Access takes one lookup, where a search tree compares once per level.
 */
export type Entries = Opaque & {
  readonly opaque: "entries of a Dict";
  readonly numbering: Numbering;
  readonly values: Version;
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
  /** At this many keys, `renumbered` checks how many are still in use. */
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

const limitAtFirst = 64;

export function noEntries(order: KeyOrder): Entries {
  const numbering = { order, numbers: new Map(), keys: [], limit: limitAtFirst, ranks: [] };
  return entriesOf(numbering, noValues());
}

/** Returns a builder that adds many entries without copying. */
export function gatherEntries(order: KeyOrder): {
  /** Adds an entry and returns true, or returns false if the key is present. */
  readonly add: (key: Value, value: Value) => boolean;
  /** The entries so far; nothing may be added afterwards. */
  readonly gathered: () => Entries;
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
    gathered: () => {
      const limit = Math.max(limitAtFirst, keys.length * 2);
      return entriesOf({ order, numbers, keys, limit, ranks: [] }, firstVersion(values));
    },
  };
}

function entriesOf(numbering: Numbering, values: Version): Entries {
  return { opaque: "entries of a Dict", numbering, values };
}

export function isEntries(value: Value): value is Entries {
  return typeof value === "object" && "opaque" in value && value.opaque === "entries of a Dict";
}

export function entryOf({ numbering, values }: Entries, key: Value): Value | undefined {
  const number = numbering.numbers.get(key);
  return number === undefined ? undefined : valueAt(values, number);
}

export function withEntry(entries: Entries, key: Value, value: Value): Entries {
  const { numbering, values } = entries;
  const number = numbering.numbers.get(key);
  if (number !== undefined) return entriesOf(numbering, withValue(values, number, value));
  if (numbering.keys.length >= numbering.limit) return withEntry(renumbered(entries), key, value);
  const next = numbering.keys.length;
  numbering.numbers.set(key, next);
  numbering.keys.push(key);
  return entriesOf(numbering, withValue(values, next, value));
}

export function withoutEntry(entries: Entries, key: Value): Entries {
  const { numbering, values } = entries;
  const number = numbering.numbers.get(key);
  if (number === undefined || valueAt(values, number) === undefined) return entries;
  return entriesOf(numbering, withValue(values, number, undefined));
}

/** Renumbers the entries if most numbered keys were removed, so that those can be freed. */
function renumbered(entries: Entries): Entries {
  const { numbering, values } = entries;
  numbering.limit *= 2;
  const kept: [Value, Value][] = [];
  eachValue(values, (number, value) => kept.push([keyAt(numbering, number), value]));
  if (kept.length * 2 > numbering.keys.length) return entries;
  let fresh = noEntries(numbering.order);
  fresh.numbering.limit = Math.max(limitAtFirst, kept.length * 2);
  fresh.numbering.watcher = numbering.watcher;
  for (const [key, value] of kept) fresh = withEntry(fresh, key, value);
  return fresh;
}

export function countOf({ values }: Entries): number {
  let count = 0;
  eachValue(values, () => {
    count += 1;
  });
  return count;
}

/** Returns all entries, in the order of the keys. */
export function inOrder({ numbering, values }: Entries): readonly (readonly [key: Value, Value])[] {
  const ranks = ranksOf(numbering);
  const ranked = ranks.map((): readonly [Value, Value] | undefined => undefined);
  eachValue(values, (number, value) => {
    const rank = ranks[number];
    if (rank === undefined) throw new RangeError(`the number ${number} has no rank`);
    ranked[rank] = [keyAt(numbering, number), value];
  });
  return ranked.filter((entry) => entry !== undefined);
}

function ranksOf(numbering: Numbering): readonly number[] {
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

/** Tells whether both have the same keys, with values that are equal by `isSame`. */
export function isSameEntries(
  left: Entries,
  right: Entries,
  isSame: (left: Value, right: Value) => boolean,
): boolean {
  const isSameValue = (one: Value | undefined, other: Value | undefined): boolean =>
    one !== undefined && other !== undefined && isSame(one, other);
  if (left.numbering === right.numbering) {
    const changed = differences(left.values, right.values);
    return changed.every(({ before, after }) => isSameValue(before, after));
  }
  const [all, others] = [inOrder(left), inOrder(right)];
  return (
    all.length === others.length &&
    all.every(([key, value], at) => others[at]?.[0] === key && isSameValue(value, others[at]?.[1]))
  );
}

/**
 * Returns the keys whose values are not identical, each with its new value. Returns `undefined` unless
 * both share a numbering.
 */
export function changesBetween(
  before: Entries,
  after: Entries,
): readonly (readonly [key: Value, after: Value | undefined])[] | undefined {
  const { numbering } = after;
  if (before.numbering !== numbering) return undefined;
  return differences(before.values, after.values).map((changed) => [
    keyAt(numbering, changed.number),
    changed.after,
  ]);
}

function keyAt({ keys }: Numbering, number: number): Value {
  const key = keys[number];
  if (key === undefined) throw new RangeError(`no key has the number ${number}`);
  return key;
}
