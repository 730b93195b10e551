import { diffEntries, getSortedEntries, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import type { Data, Value } from "../../bosatsu/tree/value.ts";
import { expectData, getDataField, getStringField } from "../../program/values.ts";

/** A changed key and its new entry; undefined if it was removed. */
export type DictChange = { readonly key: string; readonly entry: Value | undefined };

/**
 * Returns the keys whose entries differ between two Bosatsu dictionaries with string keys. It skips shared structure,
 * so when one dictionary was derived from the other, the cost is proportional to the change. It relies on the layout
 * `Dict(order, entries)`. If the key ordering is implemented in JavaScript, `entries` is a native structure. Otherwise
 * it is the tree of Bosatsu's standard library: `Leaf` or `Branch(height, key, value, left, right)`. Index 0 of a
 * value is its constructor tag, and its fields follow.
 */
export function diffDicts(before: Value, after: Value): readonly DictChange[] {
  const [previous, current] = [
    getDataField(expectData(before), 2),
    getDataField(expectData(after), 2),
  ];
  const changes: DictChange[] = [];
  if (isEntries(previous) && isEntries(current)) {
    const nativeChanges = diffEntries(previous, current);
    if (nativeChanges !== undefined)
      return nativeChanges.map(([key, entry]) => ({ key: asKey(key), entry }));
  }
  if (isEntries(previous) || isEntries(current)) {
    compareEntries(getDictEntries(before), getDictEntries(after), changes);
  } else {
    compareTrees(expectData(previous), expectData(current), changes);
  }
  return changes;
}

/** Returns all entries, in key order. */
export function getDictEntries(dict: Value): ReadonlyMap<string, Value> {
  const contents = getDataField(expectData(dict), 2);
  if (isEntries(contents))
    return new Map(getSortedEntries(contents).map(([key, value]) => [asKey(key), value]));
  return collectEntries(expectData(contents));
}

function asKey(key: Value): string {
  if (typeof key !== "string") throw new TypeError("a dictionary whose keys are not strings");
  return key;
}

function compareTrees(before: Data, after: Data, changes: DictChange[]): void {
  if (before === after) return;
  // Subtrees line up only if both roots are branches with the same key.
  if (before[0] === 0 || after[0] === 0 || before[2] !== after[2]) {
    compareEntries(collectEntries(before), collectEntries(after), changes);
    return;
  }
  compareTrees(expectData(before[4]), expectData(after[4]), changes);
  if (before[3] !== after[3]) changes.push({ key: getStringField(after, 2), entry: after[3] });
  compareTrees(expectData(before[5]), expectData(after[5]), changes);
}

/** Compares entry by entry, for dictionaries or subtrees whose shapes differ. */
function compareEntries(
  previous: ReadonlyMap<string, Value>,
  current: ReadonlyMap<string, Value>,
  changes: DictChange[],
): void {
  for (const [key, value] of current)
    if (previous.get(key) !== value) changes.push({ key, entry: value });
  for (const key of previous.keys()) if (!current.has(key)) changes.push({ key, entry: undefined });
}

function collectEntries(
  tree: Data,
  entries = new Map<string, Value>(),
): ReadonlyMap<string, Value> {
  const isLeaf = tree[0] === 0;
  if (isLeaf) return entries;
  collectEntries(expectData(tree[4]), entries);
  entries.set(getStringField(tree, 2), getDataField(tree, 3));
  return collectEntries(expectData(tree[5]), entries);
}
