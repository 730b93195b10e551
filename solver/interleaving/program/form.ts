import { isData } from "../../bosatsu/evaluate/data.ts";
import type { Data, Value } from "../../bosatsu/tree/value.ts";
import { pairTable } from "../../orders/pair-table.ts";

/**
 * Returns a function that numbers values of one type by their structure: equal numbers mean equal values. It
 * returns `undefined` for a value that contains a function or has several representations, as a dictionary
 * has.
 */
export function formsOf(): (value: Value) => number | undefined {
  /** Numbers a prefix of a value's parts by the shorter prefix and the last part. */
  const extended = pairTable();
  const simple = new Map<Value, number>();
  const open: Value[] = [];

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
    open.length = 0;
    open.push(whole);
    let form = -1;
    for (let value = open.pop(); value !== undefined; value = open.pop()) {
      const part = partOf(value);
      if (part === undefined) return undefined;
      if (isData(value)) openFields(value, open);
      form = extended(form, part);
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
