import type { DeclarationFault } from "../tree/problem-type.ts";
import type { Kind, Type, Variance } from "../tree/type.ts";
import { applyType, intType, unapply } from "../tree/type.ts";
import { kindText } from "./kind-text.ts";
import { counted } from "./suggest.ts";
import { typeSpeller, typeText } from "./type-text.ts";
import type { Words } from "./words.ts";
import { type Messages, say } from "./words.ts";

/** The messages about kinds and variances. */
export const kindWords = {
  KindMismatch: (problem) =>
    say(
      `Expected a type of kind \`${kindText(problem.expected)}\`, but ${kinded(problem.type, problem.actual)}.`,
      kindHint(problem),
    ),
  KindInvalidApply: ({ fn, argument, expected, actual }) => {
    const spell = typeSpeller([fn, argument]);
    return say(
      `\`${spell(fn)}\` expects a type of kind \`${kindText(expected)}\`, but \`${spell(argument)}\` has kind \`${kindText(actual)}\`.`,
      kindHint({ type: argument, actual, expected }),
    );
  },
  KindCannotTyApply: ({ fn }) => say(`\`${typeText(fn)}\` takes no more type arguments.`),
  KindExpectedType: ({ type, kind }) => {
    const more = unapply(type).args.length > 0 ? "more " : "";
    return say(
      `\`${typeText(type)}\` is not a value type: it needs ${counted(arity(kind), `${more}type argument`)}.`,
      example(type, kind),
    );
  },
  KindInferenceError: ({ typeName, fault }) => declarationWords(typeName, fault),
} satisfies Partial<Messages>;

function kinded(type: Type, kind: Kind): string {
  return `\`${typeText(type)}\` has kind \`${kindText(kind)}\``;
}

function arity(kind: Kind): number {
  return kind.tag === "star" ? 0 : 1 + arity(kind.result);
}

/** Returns the type with `Int` for each argument that it lacks. */
function example(type: Type, kind: Kind): string {
  const missing = Array.from({ length: arity(kind) }, () => intType);
  return `For example \`${typeText(applyType(type, ...missing))}\`.`;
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

function declarationWords(name: string, fault: DeclarationFault): Words {
  switch (fault.reason) {
    case "self":
      return say(
        `\`${name}\` refers to itself ${where(fault.variance)}, which would allow unbounded recursion.`,
        "A type can refer to itself only in covariant positions, not as a function parameter.",
      );
    case "variance":
      return say(
        `\`${name}\` uses its parameter \`${fault.param}\` as ${varianceWord(fault.needed)}, but declares it ${varianceWord(fault.declared)}.`,
        `Omit the kind, as in \`[${fault.param}]\`, to have the variance inferred.`,
      );
    case "kind":
      return say(
        `\`${name}\` requires a type of kind \`${kindText(fault.expected)}\`, but ${kinded(fault.type, fault.actual)}.`,
        kindHint(fault),
      );
    case "shape":
      return say(
        `In \`${name}\`, ${kinded(fault.type, fault.actual)}, but a type of kind \`${kindText(fault.expected)}\` is needed.`,
        shapeHint(fault),
      );
    case "argument":
      return say(`In \`${name}\`, \`${typeText(fault.type)}\` has too many type arguments.`);
    case "loop":
      return say(
        `In \`${name}\`, \`${typeText(fault.type)}\` would have to take itself as an argument.`,
      );
  }
}

/** Shapes say nothing of variance. */
function shapeHint(fault: KindClash): string | undefined {
  const bothTake = fault.actual.tag === "arrow" && fault.expected.tag === "arrow";
  return bothTake ? undefined : kindHint(fault);
}

function where(variance: Variance): string {
  return variance === "contra" ? "in a contravariant position" : "in an invariant position";
}

function varianceWord(variance: Variance): string {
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
