import type { Data, Fn, Value } from "../tree/value.ts";
import { none, some } from "../tree/value.ts";
import { dataOf, fieldOf, listOf } from "./data.ts";
import {
  type DictWatcher,
  type Entries,
  entryOf,
  gatherEntries,
  inOrder,
  isEntries,
  type KeyOrder,
  noEntries,
  withEntry,
  withoutEntry,
} from "./dict-entries.ts";
import { textOf } from "./hosts/arguments.ts";
import { compare } from "./int.ts";
import { compareText, orderOfTexts } from "./text.ts";

/** `cmp_String`. A dictionary that is ordered by this very function can be searched without calling it. */
export const compareStrings: Fn = (left, right) => compareText(textOf(left), textOf(right));

const byText: KeyOrder = (left, right) => orderOfTexts(textOf(left), textOf(right));

const byInt: KeyOrder = (left, right) => compare(left, right)[0] - 1;

/**
 * Returns the native order for `Order(cmp_String)` or `Order(cmp_Int)`, under which equal keys are
 * `===`.
 */
function knownOrder(dict: Data): KeyOrder | undefined {
  const fn = dataOf(fieldOf(dict, 1))[1];
  if (fn === compareStrings) return byText;
  return fn === compare ? byInt : undefined;
}

/** Returns a builder for a dictionary with String keys. `empty` must be ordered by `cmp_String`. */
export function gatherDict(empty: Value): {
  readonly add: (key: string, value: Value) => boolean;
  readonly gathered: () => Value;
} {
  const { add, gathered } = gatherEntries(byText);
  return { add, gathered: () => dictOf(empty, gathered()) };
}

/** Attaches a watcher to a dictionary from `gatherDict`, and to all that are derived from it. */
export function watchDict(dict: Value, watcher: DictWatcher): void {
  const held = fieldOf(dataOf(dict), 2);
  if (!isEntries(held)) throw new TypeError("only a native dictionary can be watched");
  held.numbering.watcher = watcher;
}

/** Tells whether `nativeDict` replaces this Predef function. */
export function isNativeDict(name: string): boolean {
  return ["get_key", "add_key", "remove_key", "items"].includes(name);
}

/**
 * Returns a native version of one of Predef's Dict functions, or `undefined` for any other name. It is
 * faster for String and Int keys, and falls back to `written` otherwise. Programs see a Dict only
 * through these functions, `empty_Dict` and `clear_Dict`.
 */
export function nativeDict(name: string, written: Fn): Fn | undefined {
  switch (name) {
    case "get_key":
      return (dict: Value, key: Value) => {
        const entries = entriesIn(dict);
        if (entries === undefined) return written(dict, key);
        const value = entryOf(entries, key);
        if (value !== undefined) return some(value);
        entries.numbering.watcher?.missed(key);
        return none;
      };
    case "add_key":
      return (dict: Value, key: Value, value: Value) => {
        const entries = entriesIn(dict);
        if (entries === undefined) return written(dict, key, value);
        return dictOf(dict, withEntry(entries, key, value));
      };
    case "remove_key":
      return (dict: Value, key: Value) => {
        const entries = entriesIn(dict);
        if (entries === undefined) return written(dict, key);
        const left = withoutEntry(entries, key);
        if (left === entries) entries.numbering.watcher?.missed(key);
        return dictOf(dict, left);
      };
    case "items":
      return (dict: Value) => {
        const entries = entriesIn(dict);
        if (entries === undefined) return written(dict);
        entries.numbering.watcher?.listed();
        return listOf(inOrder(entries).map(([key, value]) => [0, key, value]));
      };
    default:
      return undefined;
  }
}

/**
 * Returns a Dict's native entries, if its order allows them. An empty Dict from Predef holds a `Leaf`
 * instead.
 */
function entriesIn(dict: Value): Entries | undefined {
  const data = dataOf(dict);
  const held = fieldOf(data, 2);
  if (isEntries(held)) return held;
  const order = knownOrder(data);
  return order === undefined ? undefined : noEntries(order);
}

function dictOf(dict: Value, entries: Entries): Data {
  return [0, fieldOf(dataOf(dict), 1), entries];
}
