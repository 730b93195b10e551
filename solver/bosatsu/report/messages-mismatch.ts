import { formatCount } from "@receipts/formats/text/plural.ts";
import type {
  DesugaredPart,
  ExpectationReason,
  MismatchDetail,
  TypeProblem,
} from "../tree/problem-type.ts";
import type { Type } from "../tree/type.ts";
import type { ProblemMessage } from "./message.ts";
import { quoteCode } from "./message.ts";
import { getMismatchHint } from "./mismatch-hint.ts";
import { createTypeFormatter } from "./type-text.ts";

type Mismatch = Extract<TypeProblem, { readonly code: "NotUnifiable" | "ContextualTypeError" }>;

/** Returns the message for a type mismatch: the actual type, the expected one, and why it is expected. */
export function describeMismatch({ actual, expected, reason, detail }: Mismatch): ProblemMessage {
  const format = createTypeFormatter([
    actual,
    expected,
    ...(detail === undefined ? [] : [detail.actual, detail.expected]),
  ]);
  const types = { actual: quoteCode(format(actual)), expected: quoteCode(format(expected)) };
  const mainMessage =
    reason.from === "branch" ? formatBranchMismatch(reason, types) : formatMismatch(reason, types);
  return {
    message: `${mainMessage}${formatDetail(detail, format)}`,
    hint: getMismatchHint(actual, expected, reason),
  };
}

/** The types as text in backticks. */
type QuotedTypes = { readonly actual: string; readonly expected: string };

function formatMismatch(
  reason: Exclude<ExpectationReason, { readonly from: "branch" }>,
  types: QuotedTypes,
): string {
  const { actual, expected } = types;
  switch (reason.from) {
    case "annotation":
      return `Expected ${expected} because of the type annotation, but found ${actual}.`;
    case "argument":
      return `${formatArgumentName(reason)} must have type ${expected}, but found ${actual}.`;
    case "form":
      return `${desugaredPartLabels[reason.part]} must have type ${expected}, but found ${actual}.`;
    case "other-branch":
      return `This branch has type ${actual}, but earlier branches have type ${expected}. All branches must have the same type.`;
    case "condition":
      return `A condition must have type ${expected}, but found ${actual}.`;
    case "guard":
      return `A guard must have type ${expected}, but found ${actual}.`;
    case "item":
      return `Item ${reason.index + 1} of this list must have type ${expected}, but found ${actual}.`;
    case "splice":
      return `A value spliced into this list with \`*\` must have type ${expected}, but found ${actual}.`;
    case "pattern":
      return `This pattern has type ${actual}, but the matched value has type ${expected}.`;
    case "pattern-annotation":
      return `The matched value has type ${actual}, but the pattern is annotated as ${expected}.`;
    case "alternative":
      return `${quoteCode(reason.name)} has type ${actual} in this alternative, but ${expected} in the first.`;
    case "call":
      return `This value is called with ${formatCount(reason.count, "argument")}, but its type ${actual} is not a function type.`;
    case "parameter":
      return `${quoteCode(reason.name)} is annotated as ${expected}, but its argument has type ${actual}.`;
    case "recursion":
      return `${quoteCode(reason.name)} has type ${actual}, but its recursive call requires ${expected}.`;
  }
}

const desugaredPartLabels: Readonly<Record<DesugaredPart, string>> = {
  text: "An interpolated value",
  character: "A character interpolated with `$.{...}`",
  key: "A key of this dict",
  value: "A value of this dict",
  source: "The source of a comprehension",
  element: "An element of this comprehension",
};

function formatArgumentName({
  calleeName,
  index,
  count,
}: Extract<ExpectationReason, { readonly from: "argument" }>) {
  const argumentLabel = count === 1 ? "The argument" : `Argument ${index + 1}`;
  return `${argumentLabel} of ${calleeName === undefined ? "this call" : quoteCode(calleeName)}`;
}

function formatBranchMismatch(
  { origin, matchReason: reason }: Extract<ExpectationReason, { readonly from: "branch" }>,
  { actual, expected }: QuotedTypes,
): string {
  const keyword = origin === "if" || origin === "if-matches" ? "if" : "match";
  return `This branch has type ${actual}, but the \`${keyword}\` must have type ${expected}${formatReasonSuffix(reason)}.`;
}

/** Returns the end of the sentence that explains why a match must have its type. */
function formatReasonSuffix(reason: ExpectationReason): string {
  switch (reason.from) {
    case "annotation":
      return " because of its annotation";
    case "argument":
      return `, as ${lowerFirst(formatArgumentName(reason))}`;
    case "form":
      return `, as ${lowerFirst(desugaredPartLabels[reason.part])}`;
    case "condition":
      return ", as a condition";
    case "guard":
      return ", as a guard";
    case "item":
      return `, as item ${reason.index + 1} of a list`;
    case "splice":
      return ", as a list splice";
    default:
      return "";
  }
}

function lowerFirst(text: string): string {
  return text.slice(0, 1).toLowerCase() + text.slice(1);
}

function formatDetail(detail: MismatchDetail | undefined, format: (type: Type) => string): string {
  if (detail === undefined) return "";
  return ` The mismatch is between ${quoteCode(format(detail.actual))} and ${quoteCode(format(detail.expected))}.`;
}
