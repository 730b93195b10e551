import { isClosure } from "../../bosatsu/evaluate/code.ts";
import { isData } from "../../bosatsu/evaluate/data.ts";
import { getSortedEntries, isEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import type { Data, Value } from "../../bosatsu/tree/value.ts";
import { createTrie, getOrAddChild, trieRoot } from "../../orders/trie.ts";

/**
 * Returns a function that assigns ids to values of one type by their structure, so that equal ids mean equal values.
 * The function returns `undefined` for a value that contains a closure, an opaque value or negative zero.
 */
export function createShapeInterner(): (value: Value) => number | undefined {
  /** A value's id is the trie node that is reached by following the value's parts in preorder. */
  const trie = createTrie();
  const primitiveIds = new Map<Value, number>();

  /** Returns an even number for a constructor and an odd one for a primitive value. */
  function encodePart(value: Value): number | undefined {
    if (isData(value)) return value[0] * 2;
    if (typeof value === "object" || Object.is(value, -0)) return undefined;
    // A host function, such as the order of a dictionary, is compared by identity. Closures are created too often for that.
    if (typeof value === "function" && isClosure(value)) return undefined;
    const cachedId = primitiveIds.get(value);
    if (cachedId !== undefined) return cachedId;
    const part = primitiveIds.size * 2 + 1;
    primitiveIds.set(value, part);
    return part;
  }

  return (rootValue) => {
    const stack = [rootValue];
    let node = trieRoot;
    for (let value = stack.pop(); value !== undefined; value = stack.pop()) {
      const part = encodePart(value) ?? expandEntries(value, stack);
      if (part === undefined) return undefined;
      if (isData(value)) pushFields(value, stack);
      node = getOrAddChild(trie, node, part);
    }
    return node;
  };
}

/** Pushes the fields so that the first is popped first. */
function pushFields(data: Data, stack: Value[]): void {
  for (let index = data.length - 1; index > 0; index -= 1) {
    const field = data[index];
    if (field !== undefined) stack.push(field);
  }
}

/**
 * Pushes the keys and values of a dictionary, in an order that does not depend on its history, and returns a negative
 * number for its size. Returns `undefined` for any other value.
 */
function expandEntries(entries: Value, stack: Value[]): number | undefined {
  if (!isEntries(entries)) return undefined;
  const sorted = getSortedEntries(entries);
  for (const [key, value] of sorted) stack.push(value, key);
  return -1 - sorted.length;
}
