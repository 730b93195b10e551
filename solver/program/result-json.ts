import { asData, getField, listToArray } from "../bosatsu/evaluate/data.ts";
import { getTypeShape, type TypeShape, type ValueTypes } from "../bosatsu/evaluate/value-types.ts";
import type { Type } from "../bosatsu/tree/type.ts";
import type { Value } from "../bosatsu/tree/value.ts";

export type ResultJson = string | boolean | null | ResultJson[] | { [key: string]: ResultJson };

/**
 * Converts a Bosatsu value to the JSON used in result files. It has the same structure as the output of `valueToJson`,
 * but every number is a string, because canonical JSON allows only integers. Fields are in the order in which their
 * type declares them.
 */
export function toResultJson(value: Value, type: Type, types: ValueTypes): ResultJson {
  const shape = getTypeShape(type, types);
  switch (shape.tag) {
    case "Int":
    case "Float64":
    case "String":
    case "Char":
      return String(value);
    case "Bool":
      return value === true;
    case "List":
      return listToArray(value).map((item) => toResultJson(item, shape.item, types));
    case "Option":
      return encodeOption(value, shape.item, types);
    case "tuple": {
      const data = asData(value);
      return shape.items.map((item, index) => toResultJson(getField(data, index + 1), item, types));
    }
    case "Dict":
      return encodeDict(value, shape, types);
    case "data":
      return encodeData(value, shape, types);
    default:
      throw new Error(`a value without a JSON form is shown: ${shape.tag}`);
  }
}

/**
 * Encodes `None` as null and `Some` as its value. An Option of an Option is encoded as an array of zero or one items
 * instead.
 */
function encodeOption(value: Value, item: Type, types: ValueTypes): ResultJson {
  const data = asData(value);
  const isNested = getTypeShape(item, types).tag === "Option";
  if (data[0] === 0) return isNested ? [] : null;
  const inner = toResultJson(getField(data, 1), item, types);
  return isNested ? [inner] : inner;
}

function encodeDict(
  value: Value,
  { key, value: valueType }: Extract<TypeShape, { tag: "Dict" }>,
  types: ValueTypes,
): ResultJson {
  const entries = types
    .getEntries(value)
    .map(([name, item]): [ResultJson, ResultJson] => [
      toResultJson(name, key, types),
      toResultJson(item, valueType, types),
    ]);
  const stringKeyedEntries = entries.flatMap(([name, item]): [string, ResultJson][] =>
    typeof name === "string" ? [[name, item]] : [],
  );
  return getTypeShape(key, types).tag === "String" ? asObject(stringKeyedEntries) : entries;
}

function encodeData(
  value: Value,
  { name, constructors }: Extract<TypeShape, { tag: "data" }>,
  types: ValueTypes,
): ResultJson {
  const data = asData(value);
  const variant = constructors[data[0]];
  if (variant === undefined) throw new Error(`${name} has no constructor ${data[0]}`);
  const isStruct = constructors.length === 1 && variant.name === name;
  if (!isStruct && variant.fields.length === 0) return variant.name;
  const fields = asObject(
    variant.fields.map((field, index): [string, ResultJson] => [
      field.name,
      toResultJson(getField(data, index + 1), field.type, types),
    ]),
  );
  return isStruct ? fields : asObject([[variant.name, fields]]);
}

/**
 * Returns an object, or a list of pairs if a key is all digits or `__proto__`, because an object would reorder or lose
 * such a key.
 */
function asObject(entries: readonly [string, ResultJson][]): ResultJson {
  if (entries.some(([key]) => key === "__proto__" || /^\d+$/.test(key))) return [...entries];
  return Object.fromEntries(entries);
}
