import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { dataOf, fieldOf } from "../../bosatsu/evaluate/data.ts";
import { shapeOf, type ValueTypes, type Variant } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import type { Shown } from "../../program/shown-json.ts";

/**
 * A fast path for inputs that are structs of Ints, Strings and Bools. It inspects the type once, whereas
 * `valueFromJson` and `shownJson` do so for every input.
 */
export type PlainInput = {
  /** Reads as `valueFromJson` does. Returns undefined if the caller must fall back to it. */
  readonly read: (json: ExactJson) => Value | undefined;
  /** Returns what `shownJson` would. */
  readonly shown: (input: Value) => Shown;
};

/** Returns the fast path, or undefined for other types. `keep` interns strings. */
export function plainInput(
  type: Type,
  types: ValueTypes,
  keep: (text: string) => string,
): PlainInput | undefined {
  const variant = structOf(type, types);
  const fields = variant?.fields.map((field) => ({
    name: field.name,
    read: readerOf(shapeOf(field.type, types).tag, keep),
  }));
  if (fields === undefined || fields.some(({ read }) => read === undefined)) return undefined;
  return {
    read: (json) => {
      if (!(json instanceof Map) || json.size !== fields.length) return undefined;
      const values: Value[] = [];
      for (const { name, read } of fields) {
        const value = read?.(json.get(name));
        if (value === undefined) return undefined;
        values.push(value);
      }
      // Copying drops the spare capacity of a grown array, which adds up in a large batch.
      return [0, ...values];
    },
    // A field's name begins with a letter, so an object keeps every one, in this order.
    shown: (input) => {
      const data = dataOf(input);
      const shown: { [key: string]: Shown } = {};
      let at = 0;
      for (const { name } of fields) {
        at += 1;
        const value = fieldOf(data, at);
        shown[name] = typeof value === "boolean" ? value : String(value);
      }
      return shown;
    },
  };
}

/** Returns the constructor of a struct type, and undefined for any other type. */
export function structOf(type: Type, types: ValueTypes): Variant | undefined {
  const shape = shapeOf(type, types);
  if (shape.tag !== "data" || shape.constructors.length !== 1) return undefined;
  const [variant] = shape.constructors;
  return variant?.name === shape.name ? variant : undefined;
}

type Reader = (json: ExactJson | undefined) => Value | undefined;

function readerOf(tag: string, keep: (text: string) => string): Reader | undefined {
  switch (tag) {
    case "Int":
      return readInt;
    case "String":
      return (json) => (typeof json === "string" && json.isWellFormed() ? keep(json) : undefined);
    case "Bool":
      return (json) => (typeof json === "boolean" ? json : undefined);
    default:
      return undefined;
  }
}

/** Any number of up to 15 digits is a safe integer. */
const digitsMax = 15;

/** Reads a small integer, or its canonical decimal form. Returns undefined for anything else. */
export function readInt(json: ExactJson | undefined): number | undefined {
  if (typeof json === "bigint")
    return Number.isSafeInteger(Number(json)) ? Number(json) : undefined;
  if (typeof json !== "string") return undefined;
  const isNegative = json.charCodeAt(0) === 0x2d;
  const start = isNegative ? 1 : 0;
  const digits = json.length - start;
  if (digits === 0 || digits > digitsMax) return undefined;
  let number = 0;
  for (let at = start; at < json.length; at += 1) {
    const digit = json.charCodeAt(at) - 0x30;
    if (digit < 0 || digit > 9) return undefined;
    number = number * 10 + digit;
  }
  // "-0" and "007" are for the other reader to judge.
  if (json.charCodeAt(start) === 0x30 && json.length > 1) return undefined;
  return isNegative ? -number : number;
}
