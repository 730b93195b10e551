import type { Data, Fn, Value } from "../tree/value.ts";
import { none, some } from "../tree/value.ts";
import { asData, getField, toList } from "./data.ts";
import {
  createEmptyEntries,
  createEntriesBuilder,
  type DictEntries,
  type DictWatcher,
  getEntry,
  getSortedEntries,
  isEntries,
  type KeyComparator,
  withEntry,
  withoutEntry,
} from "./dict-entries.ts";
import { asString } from "./hosts/arguments.ts";
import { compare } from "./int.ts";
import { compareCodePoints, compareText } from "./text.ts";

/** Implements `cmp_String`. A dictionary ordered by this exact function can be searched without calling it. */
export const compareStrings: Fn = (left, right) => compareText(asString(left), asString(right));

const compareStringKeys: KeyComparator = (left, right) =>
  compareCodePoints(asString(left), asString(right));

const compareIntKeys: KeyComparator = (left, right) => compare(left, right)[0] - 1;

/**
 * Returns a JavaScript comparator if the dictionary is ordered by `cmp_String` or `cmp_Int`. Under those two orders,
 * equal keys are also `===`.
 */
function getNativeComparator(dict: Data): KeyComparator | undefined {
  const fn = asData(getField(dict, 1))[1];
  if (fn === compareStrings) return compareStringKeys;
  return fn === compare ? compareIntKeys : undefined;
}

/** Returns a builder for a dictionary with String keys. `empty` must be ordered by `cmp_String`. */
export function createDictBuilder(empty: Value): {
  readonly add: (key: string, value: Value) => boolean;
  readonly build: () => Value;
} {
  const { add, build } = createEntriesBuilder(compareStringKeys);
  return { add, build: () => withEntries(empty, build()) };
}

/** Attaches a watcher to a dictionary from `createDictBuilder`, and to all that are derived from it. */
export function watchDict(dict: Value, watcher: DictWatcher): void {
  const storage = getField(asData(dict), 2);
  if (!isEntries(storage)) throw new TypeError("only a native dictionary can be watched");
  storage.numbering.watcher = watcher;
}

/** Returns whether `createNativeDictFunction` replaces this Predef function. */
export function hasNativeDictVersion(name: string): boolean {
  return ["get_key", "add_key", "remove_key", "items"].includes(name);
}

/**
 * Returns a native version of one of Predef's Dict functions, or `undefined` for any other name. It is faster for
 * String and Int keys, and calls `bosatsuVersion` for other keys. Programs can access a Dict only through these
 * functions, `empty_Dict` and `clear_Dict`.
 */
export function createNativeDictFunction(name: string, bosatsuVersion: Fn): Fn | undefined {
  switch (name) {
    case "get_key":
      return (dict: Value, key: Value) => {
        const entries = getNativeEntries(dict);
        if (entries === undefined) return bosatsuVersion(dict, key);
        const value = getEntry(entries, key);
        if (value !== undefined) return some(value);
        entries.numbering.watcher?.onMissingKey(key);
        return none;
      };
    case "add_key":
      return (dict: Value, key: Value, value: Value) => {
        const entries = getNativeEntries(dict);
        if (entries === undefined) return bosatsuVersion(dict, key, value);
        return withEntries(dict, withEntry(entries, key, value));
      };
    case "remove_key":
      return (dict: Value, key: Value) => {
        const entries = getNativeEntries(dict);
        if (entries === undefined) return bosatsuVersion(dict, key);
        const remaining = withoutEntry(entries, key);
        if (remaining === entries) entries.numbering.watcher?.onMissingKey(key);
        return withEntries(dict, remaining);
      };
    case "items":
      return (dict: Value) => {
        const entries = getNativeEntries(dict);
        if (entries === undefined) return bosatsuVersion(dict);
        entries.numbering.watcher?.onListEntries();
        return toList(getSortedEntries(entries).map(([key, value]) => [0, key, value]));
      };
    default:
      return undefined;
  }
}

/**
 * Returns a Dict's native entries, or `undefined` if its key order has no native comparator. An empty Dict created by
 * Predef holds an empty tree (`Leaf`), for which this returns new empty entries.
 */
function getNativeEntries(dict: Value): DictEntries | undefined {
  const data = asData(dict);
  const storage = getField(data, 2);
  if (isEntries(storage)) return storage;
  const order = getNativeComparator(data);
  return order === undefined ? undefined : createEmptyEntries(order);
}

function withEntries(dict: Value, entries: DictEntries): Data {
  return [0, getField(asData(dict), 1), entries];
}
