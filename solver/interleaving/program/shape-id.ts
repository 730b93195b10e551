import { isData } from "../../bosatsu/evaluate/data.ts";
import type { Data, Value } from "../../bosatsu/tree/value.ts";
import { createTrie, getOrAddChild, trieRoot } from "../../orders/trie.ts";

/**
 * Returns a function that assigns ids to values of one type by their structure, so that equal ids mean equal values.
 * The function returns `undefined` for a value that contains a function, or that has several representations, such as
 * a dictionary.
 */
export function createShapeInterner(): (value: Value) => number | undefined {
  /** A value's id is the trie node that is reached by following the value's parts in preorder. */
  const trie = createTrie();
  const primitiveIds = new Map<Value, number>();

  /** Returns an even number for a constructor and an odd one for a primitive value. */
  function encodePart(value: Value): number | undefined {
    if (isData(value)) return value[0] * 2;
    if (typeof value === "object" || typeof value === "function" || Object.is(value, -0)) {
      return undefined;
    }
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
      const part = encodePart(value);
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
