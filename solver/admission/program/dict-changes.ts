import { changesBetween, inOrder, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import type { Data, Value } from "../../bosatsu/tree/value.ts";
import { dataIn, fieldIn, textIn } from "../../program/values.ts";

/** A changed key and its new entry; undefined if it was removed. */
export type DictChange = { readonly key: string; readonly entry: Value | undefined };

/**
 * Returns the keys whose entries differ between two dictionaries with string keys. It skips shared
 * structure, so the cost follows the size of the change when one was derived from the other. It relies on
 * the layout `Dict(order, entries)`, where `entries` is native for orders that the host knows, and
 * otherwise Predef's tree: `Leaf` or `Branch(height, key, value, left, right)`.
 */
export function dictChanges(before: Value, after: Value): readonly DictChange[] {
  const [old, now] = [fieldIn(dataIn(before), 2), fieldIn(dataIn(after), 2)];
  const changes: DictChange[] = [];
  if (isEntries(old) && isEntries(now)) {
    const known = changesBetween(old, now);
    if (known !== undefined) return known.map(([key, entry]) => ({ key: asKey(key), entry }));
  }
  if (isEntries(old) || isEntries(now)) {
    compareEntries(dictEntries(before), dictEntries(after), changes);
  } else {
    compareTrees(dataIn(old), dataIn(now), changes);
  }
  return changes;
}

/** Returns all entries, in key order. */
export function dictEntries(dict: Value): ReadonlyMap<string, Value> {
  const held = fieldIn(dataIn(dict), 2);
  if (isEntries(held)) return new Map(inOrder(held).map(([key, value]) => [asKey(key), value]));
  return entriesIn(dataIn(held));
}

function asKey(key: Value): string {
  if (typeof key !== "string") throw new TypeError("a dictionary whose keys are not strings");
  return key;
}

function compareTrees(before: Data, after: Data, changes: DictChange[]): void {
  if (before === after) return;
  // Subtrees line up only if both roots are branches with the same key.
  if (before[0] === 0 || after[0] === 0 || before[2] !== after[2]) {
    compareEntries(entriesIn(before), entriesIn(after), changes);
    return;
  }
  compareTrees(dataIn(before[4]), dataIn(after[4]), changes);
  if (before[3] !== after[3]) changes.push({ key: textIn(after, 2), entry: after[3] });
  compareTrees(dataIn(before[5]), dataIn(after[5]), changes);
}

/** Compares entry by entry, for dictionaries or subtrees whose shapes differ. */
function compareEntries(
  old: ReadonlyMap<string, Value>,
  now: ReadonlyMap<string, Value>,
  changes: DictChange[],
): void {
  for (const [key, value] of now) if (old.get(key) !== value) changes.push({ key, entry: value });
  for (const key of old.keys()) if (!now.has(key)) changes.push({ key, entry: undefined });
}

function entriesIn(tree: Data, entries = new Map<string, Value>()): ReadonlyMap<string, Value> {
  const isLeaf = tree[0] === 0;
  if (isLeaf) return entries;
  entriesIn(dataIn(tree[4]), entries);
  entries.set(textIn(tree, 2), fieldIn(tree, 3));
  return entriesIn(dataIn(tree[5]), entries);
}
