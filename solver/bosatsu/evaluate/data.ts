import { cons, type Data, emptyList, type Value } from "../tree/value.ts";

// Reads and builds run-time data and lists. Data is an array: the constructor's index, then the fields.

export function isData(value: Value): value is Data {
  return Array.isArray(value);
}

export function asData(value: Value): Data {
  if (!isData(value)) throw new Error(`not data: ${String(value)}`);
  return value;
}

/** Returns the field at the 1-based `index` of a data value. */
export function getField(data: Data, index: number): Value {
  const field = data[index];
  if (field === undefined)
    throw new Error(`data of ${data.length - 1} fields has no field ${index}`);
  return field;
}

/** Copies a linked list up to, but excluding, the cell `end`, and appends `tail`. */
export function copyPrefix(list: Value, end: Value, tail: Value): Value {
  const items: Value[] = [];
  for (let cell = asData(list); cell !== end; cell = asData(getField(cell, 2))) {
    items.push(getField(cell, 1));
  }
  return toList(items, tail);
}

/** Returns a Bosatsu list of the items, followed by the list `tail`. */
export function toList(items: readonly Value[], tail: Value = emptyList): Value {
  let list = tail;
  for (let index = items.length - 1; index >= 0; index -= 1) {
    const item = items[index];
    if (item !== undefined) list = cons(item, list);
  }
  return list;
}

export function listToArray(list: Value): Value[] {
  const items: Value[] = [];
  for (let cell = asData(list); cell[0] === 1; cell = asData(getField(cell, 2))) {
    items.push(getField(cell, 1));
  }
  return items;
}
