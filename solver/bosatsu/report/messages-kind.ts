import type { DeclarationError } from "../tree/problem-type.ts";
import type { Kind, Type, Variance } from "../tree/type.ts";
import { applyType, intType, unapply } from "../tree/type.ts";
import { formatKind } from "./kind-text.ts";
import type { ProblemMessage } from "./message.ts";
import { createMessage, type MessageFormatters } from "./message.ts";
import { formatCount } from "./suggest.ts";
import { createTypeFormatter, formatType } from "./type-text.ts";

/** The messages about kinds and variances. */
export const kindMessages = {
  KindMismatch: (problem) =>
    createMessage(
      `Expected a type of kind \`${formatKind(problem.expected)}\`, but ${formatWithKind(problem.type, problem.actual)}.`,
      kindHint(problem),
    ),
  KindInvalidApply: ({ fn, argument, expected, actual }) => {
    const spell = createTypeFormatter([fn, argument]);
    return createMessage(
      `\`${spell(fn)}\` expects a type of kind \`${formatKind(expected)}\`, but \`${spell(argument)}\` has kind \`${formatKind(actual)}\`.`,
      kindHint({ type: argument, actual, expected }),
    );
  },
  KindCannotTyApply: ({ fn }) =>
    createMessage(`\`${formatType(fn)}\` takes no more type arguments.`),
  KindExpectedType: ({ type, kind }) => {
    const more = unapply(type).args.length > 0 ? "more " : "";
    return createMessage(
      `\`${formatType(type)}\` is not a value type: it needs ${formatCount(arity(kind), `${more}type argument`)}.`,
      example(type, kind),
    );
  },
  KindInferenceError: ({ typeName, fault: error }) => describeDeclarationError(typeName, error),
} satisfies Partial<MessageFormatters>;

function formatWithKind(type: Type, kind: Kind): string {
  return `\`${formatType(type)}\` has kind \`${formatKind(kind)}\``;
}

function arity(kind: Kind): number {
  return kind.tag === "star" ? 0 : 1 + arity(kind.result);
}

/** Returns the type with `Int` for each argument that it lacks. */
function example(type: Type, kind: Kind): string {
  const missing = Array.from({ length: arity(kind) }, () => intType);
  return `For example \`${formatType(applyType(type, ...missing))}\`.`;
}

type KindClash = { readonly type: Type; readonly actual: Kind; readonly expected: Kind };

function kindHint({ type, actual, expected }: KindClash): string | undefined {
  if (expected.tag === "star") return actual.tag === "arrow" ? example(type, actual) : undefined;
  if (actual.tag === "star") {
    return "Use a type constructor that takes an argument, such as `List` or `Option`.";
  }
  if (arity(actual) !== arity(expected)) return undefined;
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
        kindHint(error),
      );
    case "shape":
      return createMessage(
        `In \`${name}\`, ${formatWithKind(error.type, error.actual)}, but a type of kind \`${formatKind(error.expected)}\` is needed.`,
        shapeHint(error),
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

/** Shapes say nothing of variance. */
function shapeHint(error: KindClash): string | undefined {
  const bothTake = error.actual.tag === "arrow" && error.expected.tag === "arrow";
  return bothTake ? undefined : kindHint(error);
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
