import { type ExactJson, isJsonArray } from "@receipts/formats/json/exact-json.ts";
import type { Result } from "../tree/result.ts";
import type { Type } from "../tree/type.ts";
import { none, some, type Value } from "../tree/value.ts";
import { toList } from "./data.ts";
import { fromBigInt } from "./int.ts";
import { appendPointer, describeJsonType, type JsonProblem } from "./json-problem.ts";
import { getTypeShape, type TypeShape, type ValueTypes, type Variant } from "./value-types.ts";

export type DecodedValue = Result<Value, readonly JsonProblem[]>;

/**
 * Decodes JSON as a value of the type; the inverse of `valueToJson`, which lists the forms. Nothing is rounded,
 * omitted or guessed: every mismatch is reported as a problem.
 */
export function valueFromJson(json: ExactJson, type: Type, types: ValueTypes): DecodedValue {
  const problems: JsonProblem[] = [];
  const value = decode(json, type, { types, problems, parent: undefined, key: "" });
  return value === undefined || problems.length > 0
    ? { ok: false, error: problems }
    : { ok: true, value };
}

type DecodeContext = {
  readonly types: ValueTypes;
  /** Collects the problems found during decoding. */
  readonly problems: JsonProblem[];
  /** The context of the enclosing JSON value. The JSON pointer is built from this chain only when there is a problem. */
  readonly parent: DecodeContext | undefined;
  readonly key: string | number;
};

function descend(context: DecodeContext, key: string | number): DecodeContext {
  return { types: context.types, problems: context.problems, parent: context, key };
}

function getPointer({ parent, key }: DecodeContext): string {
  return parent === undefined ? "" : appendPointer(getPointer(parent), key);
}

/** Decodes one value, or returns `undefined` after reporting a problem. */
function decode(json: ExactJson, type: Type, context: DecodeContext): Value | undefined {
  const shape = getTypeShape(type, context.types);
  switch (shape.tag) {
    case "Int":
      return decodeInt(json, context);
    case "Float64":
      return decodeFloat(json, context);
    case "String":
      return isText(json) ? json : reportMismatch(context, "a string", json);
    case "Char":
      return isText(json) && [...json].length === 1
        ? json
        : reportMismatch(context, "a string of one character", json);
    case "Bool":
      return typeof json === "boolean" ? json : reportMismatch(context, "true or false", json);
    case "List":
      return decodeList(json, shape.item, context);
    case "Option":
      return decodeOption(json, shape.item, context);
    case "tuple":
      return decodeTuple(json, shape.items, context);
    case "Dict":
      return decodeDict(json, shape, context);
    case "data":
      return decodeData(json, shape, context);
    default:
      return reportUnrepresentable(context, shape);
  }
}

/** Returns whether JSON is a valid String, which has no lone surrogates. */
function isText(json: ExactJson): json is string {
  return typeof json === "string" && json.isWellFormed();
}

function reportMismatch(context: DecodeContext, expected: string, json: ExactJson): undefined {
  const found = typeof json === "string" ? JSON.stringify(json) : describeJsonType(json);
  report(context, "wrong type", `expected ${expected}, found ${found}`);
}

function report(context: DecodeContext, code: JsonProblem["code"], message: string): void {
  context.problems.push({ code, pointer: getPointer(context), message });
}

function reportUnrepresentable(context: DecodeContext, shape: TypeShape): undefined {
  const name = "name" in shape ? shape.name : "a function";
  report(context, "no JSON form", `cannot represent ${name} in JSON`);
}

/** Decodes a JSON integer, or its decimal digits as a string. */
function decodeInt(json: ExactJson, context: DecodeContext): Value | undefined {
  if (typeof json === "bigint") return fromBigInt(json);
  if (typeof json === "string" && /^-?(?:0|[1-9][0-9]*)$/.test(json)) {
    return fromBigInt(BigInt(json));
  }
  return reportMismatch(context, "an integer, as a number or a decimal string", json);
}

const specialFloats: ReadonlyMap<ExactJson, number> = new Map([
  ["NaN", Number.NaN],
  ["Infinity", Number.POSITIVE_INFINITY],
  ["-Infinity", Number.NEGATIVE_INFINITY],
]);

function decodeFloat(json: ExactJson, context: DecodeContext): Value | undefined {
  if (typeof json === "number") return json;
  if (typeof json === "bigint") return Number(json);
  return (
    specialFloats.get(json) ??
    reportMismatch(context, 'a number, "NaN", "Infinity" or "-Infinity"', json)
  );
}

function decodeList(json: ExactJson, item: Type, context: DecodeContext): Value | undefined {
  if (!isJsonArray(json)) return reportMismatch(context, "an array", json);
  const types = json.map(() => item);
  const items = decodeAll(json, types, context);
  return items && toList(items);
}

/** Decodes one item for each type. Returns `undefined` if any item has a problem. */
function decodeAll(
  items: readonly ExactJson[],
  types: readonly Type[],
  context: DecodeContext,
): readonly Value[] | undefined {
  const values: Value[] = [];
  for (const [index, type] of types.entries()) {
    const item = items[index];
    if (item === undefined) throw new Error(`${items.length} items for ${types.length} types`);
    const value = decode(item, type, descend(context, index));
    if (value !== undefined) values.push(value);
  }
  return values.length === types.length ? values : undefined;
}

function decodeTuple(
  json: ExactJson,
  types: readonly Type[],
  context: DecodeContext,
): Value | undefined {
  if (!isJsonArray(json)) return reportMismatch(context, `an array of ${types.length}`, json);
  if (json.length !== types.length) {
    report(
      context,
      "wrong type",
      `expected an array of ${types.length}, found one of ${json.length}`,
    );
    return undefined;
  }
  const items = decodeAll(json, types, context);
  return items && [0, ...items];
}

/**
 * Decodes an Option from `null` or the bare value. A nested Option is an array of zero or one items instead, because
 * its content may itself be `null`.
 */
function decodeOption(json: ExactJson, item: Type, context: DecodeContext): Value | undefined {
  if (getTypeShape(item, context.types).tag !== "Option") {
    if (json === null) return none;
    const value = decode(json, item, context);
    return value === undefined ? undefined : some(value);
  }
  if (!isJsonArray(json) || json.length > 1) {
    return reportMismatch(context, "an array of zero or one items, for a nested Option", json);
  }
  const [only] = json;
  if (only === undefined) return none;
  const value = decode(only, item, descend(context, 0));
  return value === undefined ? undefined : some(value);
}

function decodeDict(
  json: ExactJson,
  { key, value: valueType }: Extract<TypeShape, { tag: "Dict" }>,
  context: DecodeContext,
): Value | undefined {
  if (getTypeShape(key, context.types).tag !== "String") {
    report(context, "no JSON form", "a Dict is read from JSON only when its keys are Strings");
    return undefined;
  }
  if (!(json instanceof Map)) return reportMismatch(context, "an object", json);
  const entries: [string, Value][] = [];
  for (const [name, item] of json) {
    const childContext = descend(context, name);
    const value = isText(name)
      ? decode(item, valueType, childContext)
      : reportMismatch(childContext, "a string key", name);
    if (value !== undefined) entries.push([name, value]);
  }
  return entries.length === json.size ? context.types.createDict(entries) : undefined;
}

/** Decodes a struct from an object of its fields. An enum's JSON also names the constructor; see `valueToJson`. */
function decodeData(
  json: ExactJson,
  { name, constructors }: Extract<TypeShape, { tag: "data" }>,
  context: DecodeContext,
): Value | undefined {
  const [only] = constructors;
  if (only !== undefined && constructors.length === 1 && only.name === name) {
    return decodeFields(json, only, 0, context);
  }
  const constructorJson = findConstructor(json);
  const index = constructors.findIndex((variant) => variant.name === constructorJson?.name);
  const variant = constructors[index];
  if (constructorJson === undefined || variant === undefined) {
    const expectedForms = constructors.map(describeJsonForm).join(", ");
    return reportMismatch(context, `a constructor of ${name} (${expectedForms})`, json);
  }
  if (variant.fields.length === 0 && constructorJson.fields === undefined) return [index];
  if (variant.fields.length === 0 || constructorJson.fields === undefined) {
    return reportMismatch(context, describeJsonForm(variant), json);
  }
  const childContext = descend(context, variant.name);
  return decodeFields(constructorJson.fields, variant, index, childContext);
}

function findConstructor(
  json: ExactJson,
): { readonly name: string; readonly fields: ExactJson | undefined } | undefined {
  if (typeof json === "string") return { name: json, fields: undefined };
  if (!(json instanceof Map) || json.size !== 1) return undefined;
  const [[name, fields] = ["", undefined]] = [...json];
  return { name, fields };
}

function describeJsonForm({ name, fields }: Variant): string {
  return fields.length === 0 ? JSON.stringify(name) : `{${JSON.stringify(name)}: {...}}`;
}

function decodeFields(
  json: ExactJson,
  { name, fields }: Variant,
  index: number,
  context: DecodeContext,
): Value | undefined {
  if (!(json instanceof Map))
    return reportMismatch(context, `an object with the fields of ${name}`, json);
  for (const key of json.keys()) {
    if (fields.some((field) => field.name === key)) continue;
    const childContext = descend(context, key);
    report(childContext, "unknown field", `${name} has no field ${JSON.stringify(key)}`);
  }
  const values: Value[] = [];
  for (const field of fields) {
    const childContext = descend(context, field.name);
    const item = json.get(field.name);
    const value =
      item === undefined ? context.types.getDefault(field) : decode(item, field.type, childContext);
    if (value !== undefined) values.push(value);
    else if (item === undefined) {
      report(childContext, "missing field", `the field ${field.name} of ${name} is missing`);
    }
  }
  return values.length === fields.length ? [index, ...values] : undefined;
}
