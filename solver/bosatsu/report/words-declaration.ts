import { counted, listed } from "./suggest.ts";
import { lineOf, type Messages, say } from "./words.ts";

/** The messages about faulty declarations. */
export const declarationWords = {
  Duplication: ({ what, name, again }, text) =>
    say(
      `The ${what} \`${name}\` is defined again on ${lineOf(text, again)}.`,
      what === "field"
        ? "Give one of the two another name."
        : "Only values can be defined again, and external ones cannot.",
    ),
  ExtDefShadow: ({ name }) =>
    say(
      `\`${name}\` is external in this package and cannot be defined as well.`,
      "Give one of the two another name.",
    ),
  AliasNeedsArguments: ({ name, expected, actual }) =>
    say(
      `\`${name}\` stands for another type and needs ${counted(expected, "argument")}, but has ${actual}.`,
    ),
  ConstructorDefaultRequiresTypeAnnotation: ({ field }) =>
    say(
      `The field \`${field}\` has a default, so its type must be written.`,
      `Write \`${field}: SomeType = ...\`.`,
    ),
  ConstructorDefaultReferencesParam: ({ field, name }) =>
    say(
      `The default of \`${field}\` uses the field \`${name}\`, and a default cannot see other fields.`,
      "A function that builds the value can compute one field from another.",
    ),
  ConstructorDefaultOutOfScope: ({ field, name }) =>
    say(
      `The default of \`${field}\` uses \`${name}\`, which is not known at this place.`,
      "A default may use imports and what is defined above the type.",
    ),
  InvalidTypeParameters: ({ missing, name, repeated }) =>
    missing.length > 0
      ? say(
          `The type parameters of \`${name}\` do not include ${listed(missing)}.`,
          "List every type variable that the declaration uses, or none at all. A field without a type has a variable of its own.",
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
      `Add it to the parameters of \`${problem.type}\`, or to those of \`${problem.constructor}\` to hide it there.`,
    ),
  AmbiguousEnumTypeParameters: ({ type, params, field }) =>
    say(
      `\`${type}\` does not use ${listed(params)}, and the field \`${field}\` has no type.`,
      `Write the type of \`${field}\`.`,
    ),
  DuplicateTypeParamOwnership: (problem) =>
    say(
      `${listed(problem.params)} is declared more than once for \`${problem.constructor}\`.`,
      "A type variable belongs to the enum or to one variant.",
    ),
  InvalidDefTypeParameters: ({ unused, name, repeated }) =>
    unused.length > 0
      ? say(
          `\`${name}\` declares ${listed(unused)} and never uses it in a type.`,
          "Drop it from the brackets.",
        )
      : say(`\`${name}\` lists the type parameter ${listed(repeated)} twice.`),
} satisfies Partial<Messages>;
