import { formatCount } from "@receipts/formats/text/plural.ts";
import type { DeclarationError } from "../tree/problem-type.ts";
import type { Kind, Type, Variance } from "../tree/type.ts";
import { applyType, intType, unapply } from "../tree/type.ts";
import { formatKind } from "./kind-text.ts";
import type { ProblemMessage } from "./message.ts";
import { createMessage, type MessageFormatters } from "./message.ts";
import { createTypeFormatter, formatType } from "./type-text.ts";

/** The messages about kinds and variances. */
export const kindMessages = {
  KindMismatch: (problem) =>
    createMessage(
      `Expected a type of kind \`${formatKind(problem.expected)}\`, but ${formatWithKind(problem.type, problem.actual)}.`,
      getKindHint(problem),
    ),
  KindInvalidApply: ({ fn, argument, expected, actual }) => {
    const format = createTypeFormatter([fn, argument]);
    return createMessage(
      `\`${format(fn)}\` expects a type of kind \`${formatKind(expected)}\`, but \`${format(argument)}\` has kind \`${formatKind(actual)}\`.`,
      getKindHint({ type: argument, actual, expected }),
    );
  },
  KindCannotTyApply: ({ fn }) =>
    createMessage(`\`${formatType(fn)}\` takes no more type arguments.`),
  KindExpectedType: ({ type, kind }) => {
    const more = unapply(type).args.length > 0 ? "more " : "";
    return createMessage(
      `\`${formatType(type)}\` is not a value type: it needs ${formatCount(getArity(kind), `${more}type argument`)}.`,
      formatExample(type, kind),
    );
  },
  KindInferenceError: ({ typeName, error }) => describeDeclarationError(typeName, error),
} satisfies Partial<MessageFormatters>;

function formatWithKind(type: Type, kind: Kind): string {
  return `\`${formatType(type)}\` has kind \`${formatKind(kind)}\``;
}

function getArity(kind: Kind): number {
  return kind.tag === "star" ? 0 : 1 + getArity(kind.result);
}

/** Formats an example hint that completes the type with `Int` for each missing argument. */
function formatExample(type: Type, kind: Kind): string {
  const missing = Array.from({ length: getArity(kind) }, () => intType);
  return `For example \`${formatType(applyType(type, ...missing))}\`.`;
}

type KindClash = { readonly type: Type; readonly actual: Kind; readonly expected: Kind };

function getKindHint({ type, actual, expected }: KindClash): string | undefined {
  if (expected.tag === "star")
    return actual.tag === "arrow" ? formatExample(type, actual) : undefined;
  if (actual.tag === "star") {
    return "Use a type constructor that takes an argument, such as `List` or `Option`.";
  }
  if (getArity(actual) !== getArity(expected)) return undefined;
  return "Check the variance: `+` is covariant, `-` is contravariant, and no sign is invariant.";
}

function describeDeclarationError(name: string, error: DeclarationError): ProblemMessage {
  switch (error.reason) {
    case "self":
      return createMessage(
        `\`${name}\` refers to itself ${describePosition(error.variance)}, which would allow unbounded recursion.`,
        "A type can refer to itself only in covariant positions, not as a function parameter.",
      );
    case "variance":
      return createMessage(
        `\`${name}\` uses its parameter \`${error.param}\` as ${describeVariance(error.needed)}, but declares it ${describeVariance(error.declared)}.`,
        `Omit the kind, as in \`[${error.param}]\`, to have the variance inferred.`,
      );
    case "kind":
      return createMessage(
        `\`${name}\` requires a type of kind \`${formatKind(error.expected)}\`, but ${formatWithKind(error.type, error.actual)}.`,
        getKindHint(error),
      );
    case "shape":
      return createMessage(
        `In \`${name}\`, ${formatWithKind(error.type, error.actual)}, but a type of kind \`${formatKind(error.expected)}\` is needed.`,
        getShapeHint(error),
      );
    case "argument":
      return createMessage(
        `In \`${name}\`, \`${formatType(error.type)}\` has too many type arguments.`,
      );
    case "loop":
      return createMessage(
        `In \`${name}\`, \`${formatType(error.type)}\` would have to take itself as an argument.`,
      );
  }
}

/** Returns the hint for a shape mismatch. Shapes have no variances, so the variance hint does not apply. */
function getShapeHint(error: KindClash): string | undefined {
  const bothTakeArguments = error.actual.tag === "arrow" && error.expected.tag === "arrow";
  return bothTakeArguments ? undefined : getKindHint(error);
}

function describePosition(variance: Variance): string {
  return variance === "contra" ? "in a contravariant position" : "in an invariant position";
}

function describeVariance(variance: Variance): string {
  switch (variance) {
    case "co":
      return "covariant (`+`)";
    case "contra":
      return "contravariant (`-`)";
    case "phantom":
      return "phantom (`👻`)";
    case "invariant":
      return "invariant (no sign)";
  }
}
