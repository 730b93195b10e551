import type { Result } from "../tree/result.ts";
import { type Type, tupleType } from "../tree/type.ts";
import type { Value } from "../tree/value.ts";
import { buildText } from "./build-text.ts";
import { asData, getField, listToArray } from "./data.ts";
import { appendPointer, type JsonProblem } from "./json-problem.ts";
import { getTypeShape, type TypeShape, type ValueTypes, type Variant } from "./value-types.ts";

export type EncodedValue = Result<string, JsonProblem>;

/**
 * Encodes a value as JSON text, with two-space indentation, LF line endings and no final newline.
 *
 * - Int: a string of decimal digits, because many JSON parsers lose digits of large numbers. With `ints: "numbers"`, a
 * number.
 * - Float64: a number, or "NaN", "Infinity" or "-Infinity".
 * - String and Char: a string.
 * - Bool: true or false.
 * - List and tuple: an array. Unit is an empty array.
 * - Option: null or the value. An Option that contains another Option is an array of zero or one items.
 * - Dict: an object in key order if the keys are Strings, and otherwise an array of pairs.
 * - Struct: an object with its fields in declaration order.
 * - Enum: "Name" for a variant without fields, and otherwise {"Name": {fields}}.
 */
export function valueToJson(
  value: Value,
  type: Type,
  valueTypes: ValueTypes,
  { ints = "text" }: { readonly ints?: "text" | "numbers" } = {},
): EncodedValue {
  const types = { ...valueTypes, ints };
  let problem: JsonProblem | undefined;
  const root: EncodeItem = { value, type, pointer: "", indent: "\n" };
  const text = buildText(root, (part) => {
    const shape = getTypeShape(part.type, types);
    const pieces = encode(part, shape, types);
    if (pieces === undefined) problem ??= createUnrepresentableProblem(part, shape);
    return pieces ?? [];
  });
  return problem === undefined ? { ok: true, value: text } : { ok: false, error: problem };
}

type EncodeItem = {
  readonly value: Value;
  readonly type: Type;
  readonly pointer: string;
  /** A line break and the current indentation. */
  readonly indent: string;
};

type EncodeContext = ValueTypes & { readonly ints: "text" | "numbers" };

type Pieces = readonly (string | EncodeItem)[];

function createUnrepresentableProblem({ pointer }: EncodeItem, shape: TypeShape): JsonProblem {
  const name = "name" in shape ? shape.name : "a function";
  return {
    code: "no JSON form",
    pointer,
    message: `cannot represent ${name} in JSON`,
  };
}

function encode(part: EncodeItem, shape: TypeShape, types: EncodeContext): Pieces | undefined {
  const { value } = part;
  switch (shape.tag) {
    case "Int":
      return [types.ints === "text" ? `"${String(value)}"` : String(value)];
    case "Float64":
      return [formatFloat(value)];
    case "String":
    case "Char":
    case "Bool":
      return [JSON.stringify(value)];
    case "List":
      return encodeArray(
        part,
        listToArray(value).map((item) => ({ value: item, type: shape.item })),
      );
    case "tuple": {
      const data = asData(value);
      const items = shape.items.map((type, index) => ({ value: getField(data, index + 1), type }));
      return encodeArray(part, items);
    }
    case "Option":
      return encodeOption(part, shape.item, types);
    case "Dict":
      return encodeDict(part, shape, types);
    case "data":
      return encodeData(part, shape);
    default:
      return undefined;
  }
}

type TypedValue = { readonly value: Value; readonly type: Type };

function encodeArray(part: EncodeItem, items: readonly TypedValue[]): Pieces {
  const indent = `${part.indent}  `;
  const lines = items.map(
    (item, index): Pieces => [{ ...item, pointer: appendPointer(part.pointer, index), indent }],
  );
  return encodeContainer("[]", lines, part.indent);
}

function encodeObject(
  { pointer, indent: outer }: EncodeItem,
  fields: readonly (TypedValue & { readonly name: string })[],
): Pieces {
  const indent = `${outer}  `;
  const lines = fields.map(
    ({ name, value, type }): Pieces => [
      `${JSON.stringify(name)}: `,
      { value, type, pointer: appendPointer(pointer, name), indent },
    ],
  );
  return encodeContainer("{}", lines, outer);
}

function encodeContainer(brackets: "[]" | "{}", lines: readonly Pieces[], indent: string): Pieces {
  if (lines.length === 0) return [brackets];
  const content = lines.flatMap((line, index) => [`${index === 0 ? "" : ","}${indent}  `, ...line]);
  return [brackets.charAt(0), ...content, `${indent}${brackets.charAt(1)}`];
}

function encodeOption(part: EncodeItem, item: Type, types: ValueTypes): Pieces {
  const data = asData(part.value);
  const isNested = getTypeShape(item, types).tag === "Option";
  if (data[0] === 0) return [isNested ? "[]" : "null"];
  const content = { value: getField(data, 1), type: item };
  return isNested ? encodeArray(part, [content]) : [{ ...part, ...content }];
}

function encodeDict(
  part: EncodeItem,
  { key, value: content }: Extract<TypeShape, { tag: "Dict" }>,
  types: ValueTypes,
): Pieces {
  const entries = types.getEntries(part.value);
  if (getTypeShape(key, types).tag === "String") {
    return encodeObject(
      part,
      entries.map(([name, value]) => ({ name: String(name), value, type: content })),
    );
  }
  const pair = tupleType([key, content]);
  return encodeArray(
    part,
    entries.map(([name, value]) => ({ value: [0, name, value], type: pair })),
  );
}

function encodeData(
  part: EncodeItem,
  { name, constructors }: Extract<TypeShape, { tag: "data" }>,
): Pieces {
  const data = asData(part.value);
  const variant = constructors[data[0]];
  if (variant === undefined) throw new Error(`${name} has no constructor ${data[0]}`);
  if (constructors.length === 1 && variant.name === name)
    return encodeObject(part, getTypedFields(part, variant));
  if (variant.fields.length === 0) return [JSON.stringify(variant.name)];
  const indent = `${part.indent}  `;
  const variantItem = { ...part, pointer: appendPointer(part.pointer, variant.name), indent };
  const line = [
    `${JSON.stringify(variant.name)}: `,
    ...encodeObject(variantItem, getTypedFields(part, variant)),
  ];
  return encodeContainer("{}", [line], part.indent);
}

function getTypedFields(
  { value }: EncodeItem,
  { fields }: Variant,
): readonly (TypedValue & { name: string })[] {
  const data = asData(value);
  return fields.map(({ name, type }, index) => ({ name, type, value: getField(data, index + 1) }));
}

function formatFloat(value: Value): string {
  if (typeof value !== "number") throw new Error(`not a Float64: ${String(value)}`);
  if (Object.is(value, -0)) return "-0.0";
  return Number.isFinite(value) ? String(value) : `"${value}"`;
}
