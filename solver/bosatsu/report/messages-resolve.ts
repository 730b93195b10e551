import { formatCount } from "@receipts/formats/text/plural.ts";
import type { ProblemMessage } from "./message.ts";
import {
  createMessage,
  formatLineNumber,
  type MessageFormatters,
  type ProblemOf,
} from "./message.ts";
import { getForeignNameHint, getForeignTypeName } from "./other-languages.ts";
import { formatNameList, formatSuggestions } from "./suggest.ts";

/** The messages about packages, names, patterns and records. */
export const resolveMessages = {
  DuplicatedPackageError: ({ name, firstPath }) =>
    createMessage(
      `The package \`${name}\` is already declared in ${firstPath}.`,
      firstPath.startsWith("library/")
        ? "This library package cannot be replaced. Choose a different name."
        : "A package is a single file, so rename one of them. If they are two versions of one package, pass the files of one version instead of the directory.",
    ),
  UnknownImportPackage: ({ name, suggestions }) =>
    createMessage(
      `Cannot find package \`${name}\` in the given files or the library.`,
      formatSuggestions(suggestions) ?? "Pass the file that declares it as well.",
    ),
  CircularDependency: ({ packages }) =>
    createMessage(
      `Circular import: ${packages.join(" -> ")}.`,
      "Move the shared definitions into a package that imports neither.",
    ),
  ImportHasErrors: ({ name }) =>
    createMessage(`Not checked, because the imported package \`${name}\` has errors.`),
  NestedTooDeep: () =>
    createMessage(
      "This package is nested too deeply to check with the available stack.",
      "Split long chains of calls and patterns into top-level definitions.",
    ),
  MoreProblems: describeOmitted,
  MoreLints: describeOmitted,
  UnknownImportName: describeUnknownImportName,
  DuplicatedImport: ({ name }) =>
    createMessage(`\`${name}\` is imported twice.`, "Remove one import, or rename it with `as`."),
  UnknownExport: describeUnknownExport,
  DuplicateExposes: () =>
    createMessage("A package can have only one `exposes` line.", "List all packages on one line."),
  VarNotInScope: ({ name, suggestions }) =>
    createMessage(
      `Cannot find name \`${name}\`.`,
      getForeignNameHint(name) ?? formatSuggestions(suggestions),
    ),
  UsedBeforeDefined: describeUseBeforeDefinition,
  UnknownConstructor: describeUnknownConstructor,
  UnknownTypeName: (problem, text) =>
    problem.laterDefinition === undefined
      ? createMessage(`Cannot find type \`${problem.name}\`.`, getTypeHint(problem))
      : createMessage(
          `The type \`${problem.name}\` is used before it is declared on ${formatLineNumber(text, problem.laterDefinition)}.`,
          "A type can refer only to itself and to types declared above it.",
        ),
  PatternShadow: ({ names }) =>
    createMessage(
      `This pattern binds ${formatNameList(names)} more than once.`,
      "Use distinct names and compare them in a guard.",
    ),
  MatchesPatternBinding: ({ names }) =>
    createMessage(
      `This \`matches\` binds ${formatNameList(names)}, which cannot be used anywhere.`,
      "Write `_` instead, add a guard that uses the name, or make this the whole condition of an `if`.",
    ),
  MatchesPatternAlwaysTrue: describeAlwaysTrue,
  NestedGuardedMatchesInGuard: () =>
    createMessage(
      "The guard of a `matches` is itself a `matches` with a guard.",
      "Wrap the inner `matches` in parentheses.",
    ),
  ConstructorEmptyParens: (problem) =>
    createMessage(
      `A constructor without arguments is written without parentheses: \`${problem.constructor}\`.`,
    ),
  InvalidArity: ({ max, actual }) =>
    createMessage(
      `A function has at most ${formatCount(max, "parameter")}, and this one has ${actual}.`,
      "Group some of them in a struct.",
    ),
  TooManyConstructorArgs: ({ patternKind: constructKind, max, actual }) =>
    createMessage(
      `A ${constructKind === "tuple" ? "tuple" : "constructor"} has at most ${formatCount(
        max,
        constructKind === "tuple" ? "item" : "field",
      )}, and this one has ${actual}.`,
      "Group some of them in a struct.",
    ),
  InvalidArgCount: (problem) =>
    createMessage(
      `\`${problem.constructor}\` has ${formatCount(problem.expected, "field")}, but this pattern has ${problem.actual}.`,
      problem.actual < problem.expected
        ? "Match the others with `_`, or end the arguments with `...`."
        : undefined,
    ),
  MissingArg: (problem) =>
    problem.usedIn === "pattern"
      ? createMessage(
          `This \`${problem.constructor}\` pattern is missing ${formatNameList(problem.fields)}.`,
          "Add `...` at the end to ignore the rest.",
        )
      : createMessage(
          `\`${problem.constructor}\` is missing ${formatNameList(problem.fields)}, which has no default.`,
        ),
  UnexpectedField: (problem) =>
    createMessage(
      `\`${problem.constructor}\` has no field \`${problem.field}\`.`,
      formatSuggestions(problem.suggestions),
    ),
  PatternDuplicateField: (problem) =>
    createMessage(`The field \`${problem.field}\` of \`${problem.constructor}\` is matched twice.`),
  RecordUpdateRequiresSingleConstructor: (problem) =>
    createMessage(
      `A record update requires a type with one constructor, but \`${problem.type}\` has others besides \`${problem.constructor}\`.`,
      "Match on the value and build the result in the branch.",
    ),
  RecordUpdateNoFieldsFromBase: (problem) =>
    createMessage(
      `Every field of \`${problem.constructor}\` is specified, so the value after \`..\` is unused.`,
      "Remove the `..` part.",
    ),
  RecordUpdateRequiresExplicitField: () =>
    createMessage("This record update changes no fields.", "Use the value after `..` directly."),
  RecordUpdateDuplicateField: (problem) =>
    createMessage(
      `The field \`${problem.field}\` of \`${problem.constructor}\` is specified twice.`,
    ),
} satisfies Partial<MessageFormatters>;

function describeOmitted({ count }: { readonly count: number }): ProblemMessage {
  return createMessage(
    `${formatCount(count, "more problem")} not shown.`,
    "Fix the problems above first: one error often causes others.",
  );
}

function describeUnknownImportName(problem: ProblemOf<"UnknownImportName">): ProblemMessage {
  const { package: owner, name, isPrivate, suggestions, exported } = problem;
  if (!isPrivate) {
    const hint = [formatSuggestions(suggestions), formatExportsHint(exported)].filter(
      (it) => it !== undefined,
    );
    return createMessage(
      `\`${owner}\` has no export named \`${name}\`.`,
      hint.join(" ") || undefined,
    );
  }
  return createMessage(
    `\`${owner}\` defines \`${name}\`, but does not export it.`,
    `Add it to the \`export\` line of \`${owner}\`. To export the constructors of a type \`T\`, write \`T()\`.`,
  );
}

/** The maximum number of exported names that a hint lists. */
const listedExportsMax = 40;

function formatExportsHint(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  const more =
    names.length > listedExportsMax ? `, and ${names.length - listedExportsMax} more` : "";
  return `It exports ${names.slice(0, listedExportsMax).join(", ")}${more}.`;
}

function describeUnknownExport({
  name,
  isTypeName,
  imported,
  suggestions,
}: ProblemOf<"UnknownExport">): ProblemMessage {
  if (imported) {
    return createMessage(
      `Cannot export the imported name \`${name}\`. A package exports only its own definitions.`,
      "Import it directly from the package that defines it.",
    );
  }
  const exportKind = isTypeName ? "type" : "value";
  return createMessage(
    `Cannot export \`${name}\`: this package defines no such ${exportKind}.`,
    formatSuggestions(suggestions),
  );
}

function getTypeHint({ name, suggestions }: ProblemOf<"UnknownTypeName">): string | undefined {
  const intendedName = getForeignTypeName(name);
  return formatSuggestions(intendedName === undefined ? suggestions : [intendedName]);
}

function describeUseBeforeDefinition(
  problem: ProblemOf<"UsedBeforeDefined">,
  text: string,
): ProblemMessage {
  const { name, laterDefinition, isSelfReference, mutualCaller } = problem;
  if (isSelfReference) {
    return createMessage(
      `\`${name}\` is used in its own definition.`,
      "Only a `def` can refer to itself.",
    );
  }
  if (mutualCaller !== undefined) {
    return createMessage(
      `\`${mutualCaller}\` uses \`${name}\`, which is defined on ${formatLineNumber(text, laterDefinition)} and uses \`${mutualCaller}\`. Mutual recursion is not supported.`,
      "Merge them into one recursive `def`, with a parameter that selects the case.",
    );
  }
  return createMessage(
    `\`${name}\` is used before its definition on ${formatLineNumber(text, laterDefinition)}.`,
    "Move that definition above this one.",
  );
}

function describeUnknownConstructor(
  problem: ProblemOf<"UnknownConstructor">,
  text: string,
): ProblemMessage {
  const { name, laterDefinition, opaque, suggestions } = problem;
  if (laterDefinition !== undefined) {
    return createMessage(
      `The constructor \`${name}\` is used before its type is declared on ${formatLineNumber(text, laterDefinition)}.`,
      "Move that declaration above this one.",
    );
  }
  if (opaque) {
    return createMessage(
      `\`${name}\` is a type, not a constructor.`,
      formatSuggestions(suggestions) ??
        "Import the constructors by name. The package must export them.",
    );
  }
  return createMessage(`Cannot find constructor \`${name}\`.`, formatSuggestions(suggestions));
}

function describeAlwaysTrue({ name }: ProblemOf<"MatchesPatternAlwaysTrue">): ProblemMessage {
  if (name === undefined) {
    return createMessage(
      "This pattern matches everything, so the test is always true.",
      "Remove the `matches`, or use a pattern that can fail.",
    );
  }
  return createMessage(
    `In a pattern, \`${name}\` binds a new variable instead of comparing with the existing \`${name}\`, so this matches everything.`,
    `To compare two values, use their type's equality function, such as \`eq_Int(a, ${name})\` or \`eq_String(a, ${name})\`.`,
  );
}
