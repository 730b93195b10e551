import { isData } from "../../bosatsu/evaluate/data.ts";
import type { Data, Value } from "../../bosatsu/tree/value.ts";
import { childOf, emptyTrie, root } from "../../orders/trie.ts";

/**
 * Returns a function that numbers values of one type by their structure: equal numbers mean equal values. It
 * returns `undefined` for a value that contains a function or has several representations, as a dictionary
 * has.
 */
export function formsOf(): (value: Value) => number | undefined {
  /** A value's number is the node that its parts lead to, in preorder. */
  const trie = emptyTrie();
  const simple = new Map<Value, number>();

  /** Returns an even number for a constructor and an odd one for a primitive value. */
  function partOf(value: Value): number | undefined {
    if (isData(value)) return value[0] * 2;
    if (typeof value === "object" || typeof value === "function" || Object.is(value, -0)) {
      return undefined;
    }
    const known = simple.get(value);
    if (known !== undefined) return known;
    const part = simple.size * 2 + 1;
    simple.set(value, part);
    return part;
  }

  return (whole) => {
    const open = [whole];
    let form = root;
    for (let value = open.pop(); value !== undefined; value = open.pop()) {
      const part = partOf(value);
      if (part === undefined) return undefined;
      if (isData(value)) openFields(value, open);
      form = childOf(trie, form, part);
    }
    return form;
  };
}

/** Pushes the fields so that the first is popped first. */
function openFields(data: Data, open: Value[]): void {
  for (let at = data.length - 1; at > 0; at -= 1) {
    const field = data[at];
    if (field !== undefined) open.push(field);
  }
}
