import type { ExpectationReason } from "../tree/problem-type.ts";
import type { Type } from "../tree/type.ts";
import { asFunction, isSameConstant, predef, unapply } from "../tree/type.ts";
import { getForeignTypeName } from "./other-languages.ts";

/** Suggests a fix for a type mismatch. */
export function getMismatchHint(
  actual: Type,
  expected: Type,
  reason: ExpectationReason,
): string | undefined {
  return (
    getConversionHint(actual, expected, reason) ??
    getOptionHint(actual, expected, reason) ??
    getCallHint(actual, expected) ??
    getVariableHint(actual, expected) ??
    getReasonHint(reason)
  );
}

/** Conversion hints, keyed by the names of the actual and the expected type. */
const conversions: ReadonlyMap<string, string> = new Map([
  ["Int String", "Convert it with `int_to_String`."],
  ["String Int", "Parse it with `string_to_Int`, which returns an `Option[Int]`."],
  ["Char String", "Convert it with `char_to_String`, or interpolate it as `$.{c}`."],
  ["Comparison Bool", "Test for a specific result: `... matches LT`."],
  [
    "Int Float64",
    "There is no automatic conversion of numbers. A literal such as `2.0` is a `Float64`.",
  ],
  [
    "Float64 Int",
    "There is no automatic conversion of numbers. A literal such as `2` is an `Int`.",
  ],
]);

function getConversionHint(
  actual: Type,
  expected: Type,
  reason: ExpectationReason,
): string | undefined {
  if (isPattern(reason)) return undefined;
  return conversions.get(`${getPredefName(actual)} ${getPredefName(expected)}`);
}

/** Returns whether the mismatch is in a pattern, where no conversion can be applied. */
function isPattern({ from }: ExpectationReason): boolean {
  return from === "pattern" || from === "pattern-annotation" || from === "alternative";
}

function getPredefName(type: Type): string {
  return type.tag === "constant" && type.package === predef ? type.name : "";
}

function getOptionHint(
  actual: Type,
  expected: Type,
  reason: ExpectationReason,
): string | undefined {
  const actualItem = getItemType("Option", actual);
  const expectedItem = getItemType("Option", expected);
  if (
    actualItem !== undefined &&
    expectedItem === undefined &&
    haveSameHead(actualItem, expected)
  ) {
    return "The value is an `Option`. Use `match` to handle `Some(x)` and `None`.";
  }
  if (!isPattern(reason) && expectedItem !== undefined && haveSameHead(actual, expectedItem)) {
    return "Wrap it with `Some(...)`.";
  }
  return undefined;
}

function getItemType(name: string, type: Type): Type | undefined {
  const { head, args } = unapply(type);
  return getPredefName(head) === name ? args[0] : undefined;
}

/** Returns whether two types have the same head. */
function haveSameHead(one: Type, other: Type): boolean {
  const left = unapply(one).head;
  const right = unapply(other).head;
  if (left.tag === "skolem") return right.tag === "skolem" && left.id === right.id;
  return isSameConstant(left, right);
}

function getCallHint(actual: Type, expected: Type): string | undefined {
  const fn = asFunction(actual.tag === "forall" ? actual.body : actual);
  if (fn === undefined || asFunction(expected) !== undefined) return undefined;
  if (!haveSameHead(fn.result, expected)) return undefined;
  return `This function returns the expected type. Call it with its ${fn.params.length === 1 ? "argument" : `${fn.params.length} arguments`}.`;
}

/** Returns a hint that explains why a rigid type variable matches no other type. */
function getVariableHint(actual: Type, expected: Type): string | undefined {
  const variable = [expected, actual].find((it) => it.tag === "skolem");
  if (variable?.tag !== "skolem") return undefined;
  const intendedName = getForeignTypeName(variable.name);
  if (intendedName !== undefined) {
    return `\`${variable.name}\` starts with a lowercase letter, so it is a type variable. Did you mean \`${intendedName}\`?`;
  }
  if (!variable.existential) {
    return `\`${variable.name}\` is a type variable: the caller can choose any type for it.`;
  }
  return "An existential type differs from every other type, including that of another value.";
}

function getReasonHint(reason: ExpectationReason): string | undefined {
  if (reason.from !== "recursion") return undefined;
  return "Polymorphic recursion requires annotations on all parameters and on the return type.";
}
