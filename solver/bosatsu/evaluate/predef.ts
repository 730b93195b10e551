import { predef } from "../tree/type.ts";
import { type Externals, type Fn, none, some, type Value } from "../tree/value.ts";
import { buildText } from "./build-text.ts";
import { isData, listToArray } from "./data.ts";
import { compareFloat, equalFloat } from "./float.ts";
import { asFloat, asString, defineExternals } from "./hosts/arguments.ts";
import * as int from "./int.ts";
import { EvaluationLimit } from "./limit.ts";
import { compareStrings } from "./native-dict.ts";
import * as text from "./text.ts";

/** Returns the native functions of Predef. `trace` receives one line for each traced value. */
export function createPredefExternals(trace: (line: string) => void): Externals {
  const traced = (prefix: Value, value: Value) => {
    trace(`${asString(prefix)}: ${formatUntyped(value)}`);
    return value;
  };
  const values = {
    ...intValues,
    ...floatValues,
    ...charValues,
    ...stringValues,
    trace: traced,
    todo,
  };
  return new Map([[predef, defineExternals(values)]]);
}

function todo(): never {
  throw new EvaluationLimit("evaluation reached a `todo`");
}

const intValues: Readonly<Record<string, Fn>> = {
  add: int.add,
  sub: int.subtract,
  mul: int.multiply,
  div: int.divide,
  mod_Int: int.modulo,
  div_mod: int.divideModulo,
  cmp_Int: int.compare,
  eq_Int: int.equalInt,
  gcd_Int: int.greatestCommonDivisor,
  shift_left_Int: int.shiftLeft,
  shift_right_Int: int.shiftRight,
  and_Int: int.bitAnd,
  or_Int: int.bitOr,
  xor_Int: int.bitXor,
  not_Int: int.bitNot,
  popcount_Int: int.populationCount,
  int_to_String: (value) => String(value),
  string_to_Int: (value) => int.parseInteger(asString(value)),
};

const floatValues: Readonly<Record<string, Fn>> = {
  addf: (left, right) => asFloat(left) + asFloat(right),
  subf: (left, right) => asFloat(left) - asFloat(right),
  mulf: (left, right) => asFloat(left) * asFloat(right),
  divf: (left, right) => asFloat(left) / asFloat(right),
  cmp_Float64: (left, right) => compareFloat(asFloat(left), asFloat(right)),
  eq_Float64: (left, right) => equalFloat(asFloat(left), asFloat(right)),
};

const charValues: Readonly<Record<string, Fn>> = {
  char_to_String: (char) => char,
  char_to_Int: (char) => asString(char).codePointAt(0) ?? 0,
  int_to_Char: (value) => codePointToChar(value),
  cmp_Char: (left, right) => text.compareText(asString(left), asString(right)),
  eq_Char: (left, right) => left === right,
};

const stringValues: Readonly<Record<string, Fn>> = {
  char_List_to_String: (chars) => listToArray(chars).join(""),
  concat_String: (parts) => listToArray(parts).join(""),
  cmp_String: compareStrings,
  eq_String: (left, right) => left === right,
  length_String: (value) => text.codePointCount(asString(value)),
  uncons_String: (value) => {
    const fullText = asString(value);
    if (fullText === "") return none;
    const units = text.getUnitCountAt(fullText, 0);
    return some([0, fullText.slice(0, units), fullText.slice(units)]);
  },
  tail_or_empty_String: (value) => {
    const fullText = asString(value);
    return fullText.slice(fullText === "" ? 0 : text.getUnitCountAt(fullText, 0));
  },
  partition_String: (value, separator) => {
    const [fullText, part] = [asString(value), asString(separator)];
    return splitAround(fullText, part, part === "" ? -1 : text.findText(fullText, part, 0));
  },
  rpartition_String: (value, separator) => {
    const [fullText, part] = [asString(value), asString(separator)];
    return splitAround(fullText, part, part === "" ? -1 : text.findLastText(fullText, part));
  },
};

function splitAround(fullText: string, separator: string, index: number): Value {
  if (index === -1) return none;
  return some([0, fullText.slice(0, index), fullText.slice(index + separator.length)]);
}

/** Returns the Char of a code point, or `None` for a surrogate or a number out of range. */
function codePointToChar(value: Value): Value {
  const isCodePoint = typeof value === "number" && value >= 0 && value <= 0x10ffff;
  const isSurrogate = isCodePoint && value >= 0xd800 && value <= 0xdfff;
  return isCodePoint && !isSurrogate ? some(String.fromCodePoint(value)) : none;
}

/** Formats a value without knowing its type, so constructors appear as numbers. */
function formatUntyped(value: Value): string {
  return buildText({ value }, (part) => expandValue(part.value));
}

function expandValue(value: Value): readonly (string | { readonly value: Value })[] {
  if (isData(value)) {
    const [index, ...fields] = value;
    const inner = fields.flatMap((field, index) => [index === 0 ? "" : ", ", { value: field }]);
    return [`#${index}(`, ...inner, ")"];
  }
  if (typeof value === "string") return [JSON.stringify(value)];
  if (typeof value === "function") return ["<function>"];
  return [typeof value === "object" ? `<${value.opaque}>` : String(value)];
}
