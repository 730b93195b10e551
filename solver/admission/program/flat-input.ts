import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { asData, getField } from "../../bosatsu/evaluate/data.ts";
import { getTypeShape, type ValueTypes, type Variant } from "../../bosatsu/evaluate/value-types.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import type { ResultJson } from "../../program/result-json.ts";

/**
 * A fast path for inputs that are structs of Ints, Strings and Bools. It inspects the type once, whereas the general
 * JSON reader and writer do so for every input.
 */
export type FlatInputCodec = {
  /** Decodes the JSON as `valueFromJson` does. Returns undefined if the caller must use `valueFromJson` instead. */
  readonly read: (json: ExactJson) => Value | undefined;
  /** Returns the same JSON as the general writer. */
  readonly toJson: (input: Value) => ResultJson;
};

/** Returns the fast path, or undefined for other types. `intern` deduplicates strings. */
export function createFlatInputCodec(
  type: Type,
  types: ValueTypes,
  intern: (text: string) => string,
): FlatInputCodec | undefined {
  const variant = getStruct(type, types);
  const fields = variant?.fields.map((field) => ({
    name: field.name,
    read: getFieldReader(getTypeShape(field.type, types).tag, intern),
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
      // The leading 0 is the constructor tag. Copying releases the spare capacity of the grown array, which adds up in
      // a large batch.
      return [0, ...values];
    },
    // Field names begin with a letter, so a plain object keeps all of them in insertion order.
    toJson: (input) => {
      const data = asData(input);
      const fieldsJson: { [key: string]: ResultJson } = {};
      let index = 0;
      for (const { name } of fields) {
        index += 1;
        const value = getField(data, index);
        fieldsJson[name] = typeof value === "boolean" ? value : String(value);
      }
      return fieldsJson;
    },
  };
}

/** Returns the constructor of a struct type, and undefined for any other type. */
export function getStruct(type: Type, types: ValueTypes): Variant | undefined {
  const shape = getTypeShape(type, types);
  if (shape.tag !== "data" || shape.constructors.length !== 1) return undefined;
  const [variant] = shape.constructors;
  return variant?.name === shape.name ? variant : undefined;
}

type FieldReader = (json: ExactJson | undefined) => Value | undefined;

function getFieldReader(tag: string, intern: (text: string) => string): FieldReader | undefined {
  switch (tag) {
    case "Int":
      return readInt;
    case "String":
      return (json) => (typeof json === "string" && json.isWellFormed() ? intern(json) : undefined);
    case "Bool":
      return (json) => (typeof json === "boolean" ? json : undefined);
    default:
      return undefined;
  }
}

/** Any number of up to 15 digits is a safe integer. */
const safeDigitsMax = 15;

/** Reads a small integer, or its canonical decimal form. Returns undefined for anything else. */
export function readInt(json: ExactJson | undefined): number | undefined {
  if (typeof json === "bigint")
    return Number.isSafeInteger(Number(json)) ? Number(json) : undefined;
  if (typeof json !== "string") return undefined;
  const isNegative = json.charCodeAt(0) === 0x2d;
  const start = isNegative ? 1 : 0;
  const digits = json.length - start;
  if (digits === 0 || digits > safeDigitsMax) return undefined;
  let number = 0;
  for (let index = start; index < json.length; index += 1) {
    const digit = json.charCodeAt(index) - 0x30;
    if (digit < 0 || digit > 9) return undefined;
    number = number * 10 + digit;
  }
  // "-0" and "007" are left to the general reader.
  if (json.charCodeAt(start) === 0x30 && json.length > 1) return undefined;
  return isNegative ? -number : number;
}
