import type { Because, FormPart, TypeDetail, TypeProblem } from "../tree/problem-type.ts";
import type { Type } from "../tree/type.ts";
import { mismatchHint } from "./mismatch-hint.ts";
import { counted } from "./suggest.ts";
import { typeSpeller } from "./type-text.ts";
import type { Words } from "./words.ts";
import { quoted } from "./words.ts";

type Mismatch = Extract<TypeProblem, { readonly code: "NotUnifiable" | "ContextualTypeError" }>;

/** Returns the message for a type mismatch: the actual type, the expected one, and why it is expected. */
export function mismatchWords({ actual, expected, because, detail }: Mismatch): Words {
  const spell = typeSpeller([
    actual,
    expected,
    ...(detail === undefined ? [] : [detail.actual, detail.expected]),
  ]);
  const types = { actual: quoted(spell(actual)), expected: quoted(spell(expected)) };
  const sentence = because.from === "branch" ? branchText(because, types) : text(because, types);
  return {
    message: `${sentence}${detailText(detail, spell)}`,
    hint: mismatchHint(actual, expected, because),
  };
}

/** The types as text in backticks. */
type Texts = { readonly actual: string; readonly expected: string };

function text(because: Exclude<Because, { readonly from: "branch" }>, types: Texts): string {
  const { actual, expected } = types;
  switch (because.from) {
    case "annotation":
      return `Expected ${expected} because of the type annotation, but found ${actual}.`;
    case "argument":
      return `${argumentName(because)} must have type ${expected}, but found ${actual}.`;
    case "form":
      return `${formParts[because.part]} must have type ${expected}, but found ${actual}.`;
    case "other-branch":
      return `This branch has type ${actual}, but earlier branches have type ${expected}. All branches must have the same type.`;
    case "condition":
      return `A condition must have type ${expected}, but found ${actual}.`;
    case "guard":
      return `A guard must have type ${expected}, but found ${actual}.`;
    case "item":
      return `Item ${because.index + 1} of this list must have type ${expected}, but found ${actual}.`;
    case "splice":
      return `A value spliced into this list with \`*\` must have type ${expected}, but found ${actual}.`;
    case "pattern":
      return `This pattern has type ${actual}, but the matched value has type ${expected}.`;
    case "pattern-annotation":
      return `The matched value has type ${actual}, but the pattern is annotated as ${expected}.`;
    case "alternative":
      return `${quoted(because.name)} has type ${actual} in this alternative, but ${expected} in the first.`;
    case "call":
      return `This value is called with ${counted(because.count, "argument")}, but its type ${actual} is not a function type.`;
    case "parameter":
      return `${quoted(because.name)} is annotated as ${expected}, but its argument has type ${actual}.`;
    case "recursion":
      return `${quoted(because.name)} has type ${actual}, but its recursive call requires ${expected}.`;
  }
}

const formParts: Readonly<Record<FormPart, string>> = {
  text: "An interpolated value",
  character: "A character interpolated with `$.{...}`",
  key: "A key of this dict",
  value: "A value of this dict",
  source: "The source of a comprehension",
  element: "An element of this comprehension",
};

function argumentName({ of, index, count }: Extract<Because, { readonly from: "argument" }>) {
  const which = count === 1 ? "The argument" : `Argument ${index + 1}`;
  return `${which} of ${of === undefined ? "this call" : quoted(of)}`;
}

function branchText(
  { origin, why }: Extract<Because, { readonly from: "branch" }>,
  { actual, expected }: Texts,
): string {
  const whole = origin === "if" || origin === "if-matches" ? "if" : "match";
  return `This branch has type ${actual}, but the \`${whole}\` must have type ${expected}${reason(why)}.`;
}

/** Continues a sentence about what a match has to be. */
function reason(why: Because): string {
  switch (why.from) {
    case "annotation":
      return " because of its annotation";
    case "argument":
      return `, as ${lowerFirst(argumentName(why))}`;
    case "form":
      return `, as ${lowerFirst(formParts[why.part])}`;
    case "condition":
      return ", as a condition";
    case "guard":
      return ", as a guard";
    case "item":
      return `, as item ${why.index + 1} of a list`;
    case "splice":
      return ", as a list splice";
    default:
      return "";
  }
}

function lowerFirst(text: string): string {
  return text.slice(0, 1).toLowerCase() + text.slice(1);
}

function detailText(detail: TypeDetail | undefined, spell: (type: Type) => string): string {
  if (detail === undefined) return "";
  return ` The mismatch is between ${quoted(spell(detail.actual))} and ${quoted(spell(detail.expected))}.`;
}
