import { counted, listed } from "./suggest.ts";
import { lineOf, type Messages, say } from "./words.ts";

/** The messages about faulty declarations. */
export const declarationWords = {
  Duplication: ({ what, name, again }, text) =>
    say(
      `The ${what} \`${name}\` is defined again on ${lineOf(text, again)}.`,
      what === "field" ? "Rename one of them." : "Only non-external values can be redefined.",
    ),
  ExtDefShadow: ({ name }) =>
    say(
      `\`${name}\` is declared \`external\` in this package and cannot also be defined.`,
      "Rename one of them.",
    ),
  AliasNeedsArguments: ({ name, expected, actual }) =>
    say(`The type alias \`${name}\` expects ${counted(expected, "argument")}, but got ${actual}.`),
  ConstructorDefaultRequiresTypeAnnotation: ({ field }) =>
    say(
      `The field \`${field}\` has a default, so it needs a type annotation.`,
      `Write \`${field}: SomeType = ...\`.`,
    ),
  ConstructorDefaultReferencesParam: ({ field, name }) =>
    say(
      `The default of \`${field}\` refers to the field \`${name}\`. Defaults cannot refer to other fields.`,
      "To compute one field from another, build the value in a function.",
    ),
  ConstructorDefaultOutOfScope: ({ field, name }) =>
    say(
      `The default of \`${field}\` refers to \`${name}\`, which is not in scope.`,
      "A default can refer to imports and to definitions above the type.",
    ),
  InvalidTypeParameters: ({ missing, name, repeated }) =>
    missing.length > 0
      ? say(
          `The type parameters of \`${name}\` do not include ${listed(missing)}.`,
          "List every type variable that the declaration uses, or none. Each field without a type annotation introduces its own variable.",
        )
      : say(`\`${name}\` lists the type parameter ${listed(repeated)} twice.`),
  UnscopedTypeParameters: (problem) =>
    say(
      `\`${problem.constructor}\` uses ${listed(problem.missing)}, which neither it nor \`${problem.type}\` declares.`,
      "Once one variant lists its own type parameters, the enum must list the others.",
    ),
  MissingEnumBranchTypeParameters: (problem) =>
    say(
      `\`${problem.constructor}\` uses ${listed(problem.missing)}, which \`${problem.type}\` does not declare.`,
      `Add it to the parameters of \`${problem.type}\`, or to those of \`${problem.constructor}\` to make it existential.`,
    ),
  AmbiguousEnumTypeParameters: ({ type, params, field }) =>
    say(
      `\`${type}\` does not use ${listed(params)}, and the field \`${field}\` has no type.`,
      `Add a type annotation to \`${field}\`.`,
    ),
  DuplicateTypeParamOwnership: (problem) =>
    say(
      `${listed(problem.params)} is declared more than once for \`${problem.constructor}\`.`,
      "Declare a type variable on the enum or on one variant.",
    ),
  InvalidDefTypeParameters: ({ unused, name, repeated }) =>
    unused.length > 0
      ? say(
          `\`${name}\` declares ${listed(unused)} but never uses it in a type.`,
          "Remove it from the type parameters.",
        )
      : say(`\`${name}\` lists the type parameter ${listed(repeated)} twice.`),
} satisfies Partial<Messages>;
