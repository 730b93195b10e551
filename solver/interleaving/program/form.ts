import { isData } from "../../bosatsu/evaluate/data.ts";
import type { Data, Value } from "../../bosatsu/tree/value.ts";
import { pairTable } from "../../orders/pair-table.ts";

/**
 * Gives values of one type numbers by how they are built: equal numbers mean equal values. `undefined` for
 * a value that holds what can be built in several ways, such as a dictionary, or what is no data.
 */
export function formsOf(): (value: Value) => number | undefined {
  /** What was seen of a value up to a part of it, and that part. The type tells what comes next. */
  const extended = pairTable();
  const simple = new Map<Value, number>();
  const open: Value[] = [];

  /** Constructors have even numbers, and all else that has no parts odd ones. */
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

/** The first field is to be looked at first. */
function openFields(data: Data, open: Value[]): void {
  for (let at = data.length - 1; at > 0; at -= 1) {
    const field = data[at];
    if (field !== undefined) open.push(field);
  }
}
