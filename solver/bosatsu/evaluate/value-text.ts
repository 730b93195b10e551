import type { Type } from "../tree/type.ts";
import type { Value } from "../tree/value.ts";
import { buildText } from "./build-text.ts";
import { asData, getField, listToArray } from "./data.ts";
import { getTypeShape, type TypeShape, type ValueTypes, type Variant } from "./value-types.ts";

/**
 * Formats a value as a Bosatsu literal of its type. Constructors use positional fields. A value without a literal form
 * appears in angle brackets: `<function>`, `<IO>` for a host value, or `<a>` if the type is unknown.
 */
export function formatValueLiteral(value: Value, type: Type, types: ValueTypes): string {
  return buildText<TypedValue>({ value, type }, (part) =>
    expandValue(part.value, getTypeShape(part.type, types), types),
  );
}

type TypedValue = { readonly value: Value; readonly type: Type };

type Piece = string | TypedValue;

function expandValue(value: Value, shape: TypeShape, types: ValueTypes): readonly Piece[] {
  switch (shape.tag) {
    case "Int":
      return [String(value)];
    case "Float64":
      return [formatFloat(value)];
    case "String":
      return [quoteText(String(value), '"')];
    case "Char":
      return [`.${quoteText(String(value), "'")}`];
    case "Bool":
      return [value === true ? "True" : "False"];
    case "List":
      return wrapItems(
        "[",
        listToArray(value).map((item) => [{ value: item, type: shape.item }]),
        "]",
      );
    case "tuple":
      return expandTuple(value, shape.items);
    case "Option": {
      const data = asData(value);
      if (data[0] === 0) return ["None"];
      return ["Some(", { value: getField(data, 1), type: shape.item }, ")"];
    }
    case "Dict": {
      const entries = types
        .getEntries(value)
        .map(([key, inner]): Piece[] => [
          { value: key, type: shape.key },
          ": ",
          { value: inner, type: shape.value },
        ]);
      return wrapItems("{", entries, "}");
    }
    case "data":
      return expandData(value, shape.constructors);
    case "function":
      return ["<function>"];
    case "external":
    case "variable":
      return [`<${shape.name}>`];
  }
}

function wrapItems(open: string, items: readonly (readonly Piece[])[], close: string): Piece[] {
  return [open, ...items.flatMap((item, index) => (index === 0 ? item : [", ", ...item])), close];
}

function expandTuple(value: Value, items: readonly Type[]): readonly Piece[] {
  const data = asData(value);
  const parts = items.map((type, index): Piece[] => [{ value: getField(data, index + 1), type }]);
  return wrapItems("(", parts, items.length === 1 ? ",)" : ")");
}

function expandData(value: Value, constructors: readonly Variant[]): readonly Piece[] {
  const data = asData(value);
  const variant = constructors[data[0]];
  if (variant === undefined) throw new Error(`a type of ${constructors.length} has no ${data[0]}`);
  if (variant.fields.length === 0) return [variant.name];
  const fields = variant.fields.map(({ type }, index): Piece[] => [
    { value: getField(data, index + 1), type },
  ]);
  return wrapItems(`${variant.name}(`, fields, ")");
}

/** Formats a Float64 with a point or an exponent, since without one it would be an Int. */
function formatFloat(value: Value): string {
  if (typeof value !== "number") throw new Error(`not a Float64: ${String(value)}`);
  if (Number.isNaN(value)) return ".NaN";
  if (!Number.isFinite(value)) return value > 0 ? "∞" : "-∞";
  const digits = Object.is(value, -0) ? "-0" : String(value).replace("e+", "e");
  return /[.e]/.test(digits) ? digits : `${digits}.0`;
}

const shortEscapes: ReadonlyMap<string, string> = new Map([
  ["\n", "\\n"],
  ["\r", "\\r"],
  ["\t", "\\t"],
  ["\\", "\\\\"],
]);

/** Quotes a text, escaping the quote character, the start of an interpolation, and unprintable characters. */
function quoteText(text: string, quote: string): string {
  const inner = text.replaceAll(/[\\"']|\$(?=\.?\{)|[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]/gu, (special) => {
    if (special === "$" || special === quote) return `\\${special}`;
    if (special === '"' || special === "'") return special;
    return shortEscapes.get(special) ?? toUnicodeEscape(special);
  });
  return `${quote}${inner}${quote}`;
}

function toUnicodeEscape(character: string): string {
  const point = (character.codePointAt(0) ?? 0).toString(16);
  return point.length > 4 ? `\\U${point.padStart(8, "0")}` : `\\u${point.padStart(4, "0")}`;
}
