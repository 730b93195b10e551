import type { Int } from "../bosatsu/evaluate/int.ts";
import type { Data, Fn, Value } from "../bosatsu/tree/value.ts";

/**
 * Accessors for Bosatsu values whose shape the type checker guarantees, so a mismatch is an internal error. A struct
 * or enum value (`Data`) is an array that holds the constructor tag, followed by the fields.
 */

export function expectData(value: Value | undefined): Data {
  if (value === undefined || !isData(value)) throw new TypeError("data was expected");
  return value;
}

export function isData(value: Value): value is Data {
  return Array.isArray(value);
}

export function getDataField(data: Data, index: number): Value {
  const field = data[index];
  if (field === undefined) throw new TypeError(`data without field ${index}`);
  return field;
}

export function getStringField(data: Data, index: number): string {
  const field = getDataField(data, index);
  if (typeof field !== "string") throw new TypeError(`field ${index} is ${typeof field}`);
  return field;
}

export function getFunctionField(data: Data, index: number): Fn {
  const field = getDataField(data, index);
  if (typeof field !== "function") throw new TypeError(`field ${index} is ${typeof field}`);
  return field;
}

export function getListField(data: Data, index: number): readonly Value[] {
  return listToArray(getDataField(data, index));
}

export function listToArray(value: Value): readonly Value[] {
  const items: Value[] = [];
  for (let list = expectData(value); list[0] === 1; list = expectData(getDataField(list, 2))) {
    items.push(getDataField(list, 1));
  }
  return items;
}

/** Converts an array to a Bosatsu list. */
export function toList(items: readonly Value[]): Value {
  return items.reduceRight<Value>((tail, head) => [1, head, tail], [0]);
}

export function expectInt(value: Value): Int {
  if (typeof value === "number" || typeof value === "bigint") return value;
  throw new TypeError(`an integer was expected, not ${typeof value}`);
}
