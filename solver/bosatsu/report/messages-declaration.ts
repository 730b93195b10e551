import { formatCount } from "@receipts/formats/text/plural.ts";
import { createMessage, formatLineNumber, type MessageFormatters } from "./message.ts";
import { formatNameList } from "./suggest.ts";

/** The messages about invalid declarations. */
export const declarationMessages = {
  Duplication: ({ bindingKind: declarationKind, name, duplicateRegion }, text) =>
    createMessage(
      `The ${declarationKind} \`${name}\` is defined again on ${formatLineNumber(text, duplicateRegion)}.`,
      declarationKind === "field"
        ? "Rename one of them."
        : "Only non-external values can be redefined.",
    ),
  ExtDefShadow: ({ name }) =>
    createMessage(
      `\`${name}\` is declared \`external\` in this package and cannot also be defined.`,
      "Rename one of them.",
    ),
  AliasNeedsArguments: ({ name, expected, actual }) =>
    createMessage(
      `The type alias \`${name}\` expects ${formatCount(expected, "argument")}, but got ${actual}.`,
    ),
  ConstructorDefaultRequiresTypeAnnotation: ({ field }) =>
    createMessage(
      `The field \`${field}\` has a default, so it needs a type annotation.`,
      `Write \`${field}: SomeType = ...\`.`,
    ),
  ConstructorDefaultReferencesParam: ({ field, name }) =>
    createMessage(
      `The default of \`${field}\` refers to the field \`${name}\`. Defaults cannot refer to other fields.`,
      "To compute one field from another, build the value in a function.",
    ),
  ConstructorDefaultOutOfScope: ({ field, name }) =>
    createMessage(
      `The default of \`${field}\` refers to \`${name}\`, which is not in scope.`,
      "A default can refer to imports and to definitions above the type.",
    ),
  InvalidTypeParameters: ({ missing, name, repeated }) =>
    missing.length > 0
      ? createMessage(
          `The type parameters of \`${name}\` do not include ${formatNameList(missing)}.`,
          "List every type variable that the declaration uses, or none. Each field without a type annotation introduces its own variable.",
        )
      : createMessage(`\`${name}\` lists the type parameter ${formatNameList(repeated)} twice.`),
  UnscopedTypeParameters: (problem) =>
    createMessage(
      `\`${problem.constructor}\` uses ${formatNameList(problem.missing)}, which neither it nor \`${problem.type}\` declares.`,
      "Once one variant lists its own type parameters, the enum must list the others.",
    ),
  MissingEnumBranchTypeParameters: (problem) =>
    createMessage(
      `\`${problem.constructor}\` uses ${formatNameList(problem.missing)}, which \`${problem.type}\` does not declare.`,
      `Add it to the parameters of \`${problem.type}\`, or to those of \`${problem.constructor}\` to make it existential.`,
    ),
  AmbiguousEnumTypeParameters: ({ type, params, field }) =>
    createMessage(
      `\`${type}\` does not use ${formatNameList(params)}, and the field \`${field}\` has no type.`,
      `Add a type annotation to \`${field}\`.`,
    ),
  DuplicateTypeParamOwnership: (problem) =>
    createMessage(
      `${formatNameList(problem.params)} is declared more than once for \`${problem.constructor}\`.`,
      "Declare a type variable on the enum or on one variant.",
    ),
  InvalidDefTypeParameters: ({ unused, name, repeated }) =>
    unused.length > 0
      ? createMessage(
          `\`${name}\` declares ${formatNameList(unused)} but never uses it in a type.`,
          "Remove it from the type parameters.",
        )
      : createMessage(`\`${name}\` lists the type parameter ${formatNameList(repeated)} twice.`),
} satisfies Partial<MessageFormatters>;
