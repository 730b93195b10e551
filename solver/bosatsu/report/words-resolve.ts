import { insteadOf, typeMeantBy } from "./other-languages.ts";
import { counted, didYouMean, listed } from "./suggest.ts";
import type { Words } from "./words.ts";
import { lineOf, type Messages, type ProblemOf, say } from "./words.ts";

/** The messages about packages, names, patterns and records. */
export const resolveWords = {
  DuplicatedPackageError: ({ name, firstPath }) =>
    say(
      `The package \`${name}\` is already declared in ${firstPath}.`,
      firstPath.startsWith("library/")
        ? "This library package cannot be replaced. Choose a different name."
        : "A package is a single file, so rename one of them. If they are two versions of one package, pass the files of one version instead of the directory.",
    ),
  UnknownImportPackage: ({ name, suggestions }) =>
    say(
      `Cannot find package \`${name}\` in the given files or the library.`,
      didYouMean(suggestions) ?? "Pass the file that declares it as well.",
    ),
  CircularDependency: ({ packages }) =>
    say(
      `Circular import: ${packages.join(" -> ")}.`,
      "Move the shared definitions into a package that imports neither.",
    ),
  ImportHasErrors: ({ name }) =>
    say(`Not checked, because the imported package \`${name}\` has errors.`),
  NestedTooDeep: () =>
    say(
      "This package is nested too deeply to check with the available stack.",
      "Split long chains of calls and patterns into top-level definitions.",
    ),
  MoreProblems: moreWords,
  MoreLints: moreWords,
  UnknownImportName: unknownImportName,
  DuplicatedImport: ({ name }) =>
    say(`\`${name}\` is imported twice.`, "Remove one import, or rename it with `as`."),
  UnknownExport: unknownExport,
  DuplicateExposes: () =>
    say("A package can have only one `exposes` line.", "List all packages on one line."),
  VarNotInScope: ({ name, suggestions }) =>
    say(`Cannot find name \`${name}\`.`, insteadOf(name) ?? didYouMean(suggestions)),
  UsedBeforeDefined: earlyWords,
  UnknownConstructor: unknownConstructor,
  UnknownTypeName: (problem, text) =>
    problem.later === undefined
      ? say(`Cannot find type \`${problem.name}\`.`, typeHint(problem))
      : say(
          `The type \`${problem.name}\` is used before it is declared on ${lineOf(text, problem.later)}.`,
          "A type can refer only to itself and to types declared above it.",
        ),
  PatternShadow: ({ names }) =>
    say(
      `This pattern binds ${listed(names)} more than once.`,
      "Use distinct names and compare them in a guard.",
    ),
  MatchesPatternBinding: ({ names }) =>
    say(
      `This \`matches\` binds ${listed(names)}, which cannot be used anywhere.`,
      "Write `_` instead, add a guard that uses the name, or make this the whole condition of an `if`.",
    ),
  MatchesPatternAlwaysTrue: alwaysTrueWords,
  NestedGuardedMatchesInGuard: () =>
    say(
      "The guard of a `matches` is itself a `matches` with a guard.",
      "Wrap the inner `matches` in parentheses.",
    ),
  ConstructorEmptyParens: (problem) =>
    say(
      `A constructor without arguments is written without parentheses: \`${problem.constructor}\`.`,
    ),
  InvalidArity: ({ max, actual }) =>
    say(
      `A function has at most ${counted(max, "parameter")}, and this one has ${actual}.`,
      "Group some of them in a struct.",
    ),
  TooManyConstructorArgs: ({ of, max, actual }) =>
    say(
      `A ${of === "tuple" ? "tuple" : "constructor"} has at most ${counted(
        max,
        of === "tuple" ? "item" : "field",
      )}, and this one has ${actual}.`,
      "Group some of them in a struct.",
    ),
  InvalidArgCount: (problem) =>
    say(
      `\`${problem.constructor}\` has ${counted(problem.expected, "field")}, but this pattern has ${problem.actual}.`,
      problem.actual < problem.expected
        ? "Match the others with `_`, or end the arguments with `...`."
        : undefined,
    ),
  MissingArg: (problem) =>
    problem.in === "pattern"
      ? say(
          `This \`${problem.constructor}\` pattern is missing ${listed(problem.fields)}.`,
          "Add `...` at the end to ignore the rest.",
        )
      : say(
          `\`${problem.constructor}\` is missing ${listed(problem.fields)}, which has no default.`,
        ),
  UnexpectedField: (problem) =>
    say(
      `\`${problem.constructor}\` has no field \`${problem.field}\`.`,
      didYouMean(problem.suggestions),
    ),
  PatternDuplicateField: (problem) =>
    say(`The field \`${problem.field}\` of \`${problem.constructor}\` is matched twice.`),
  RecordUpdateRequiresSingleConstructor: (problem) =>
    say(
      `A record update requires a type with one constructor, but \`${problem.type}\` has others besides \`${problem.constructor}\`.`,
      "Match on the value and build the result in the branch.",
    ),
  RecordUpdateNoFieldsFromBase: (problem) =>
    say(
      `Every field of \`${problem.constructor}\` is specified, so the value after \`..\` is unused.`,
      "Remove the `..` part.",
    ),
  RecordUpdateRequiresExplicitField: () =>
    say("This record update changes no fields.", "Use the value after `..` directly."),
  RecordUpdateDuplicateField: (problem) =>
    say(`The field \`${problem.field}\` of \`${problem.constructor}\` is specified twice.`),
} satisfies Partial<Messages>;

function moreWords({ count }: { readonly count: number }): Words {
  return say(
    `${counted(count, "more problem")} not shown.`,
    "Fix the problems above first: one error often causes others.",
  );
}

function unknownImportName(problem: ProblemOf<"UnknownImportName">): Words {
  const { package: owner, name, hidden, suggestions, exported } = problem;
  if (!hidden) {
    const hint = [didYouMean(suggestions), exportsOf(exported)].filter((it) => it !== undefined);
    return say(`\`${owner}\` has no export named \`${name}\`.`, hint.join(" ") || undefined);
  }
  return say(
    `\`${owner}\` defines \`${name}\`, but does not export it.`,
    `Add it to the \`export\` line of \`${owner}\`. To export the constructors of a type \`T\`, write \`T()\`.`,
  );
}

/** How many names a hint lists. */
const listedMax = 40;

function exportsOf(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  const more = names.length > listedMax ? `, and ${names.length - listedMax} more` : "";
  return `It exports ${names.slice(0, listedMax).join(", ")}${more}.`;
}

function unknownExport({ name, upper, imported, suggestions }: ProblemOf<"UnknownExport">): Words {
  if (imported) {
    return say(
      `Cannot export the imported name \`${name}\`. A package exports only its own definitions.`,
      "Import it directly from the package that defines it.",
    );
  }
  const what = upper ? "type" : "value";
  return say(
    `Cannot export \`${name}\`: this package defines no such ${what}.`,
    didYouMean(suggestions),
  );
}

function typeHint({ name, suggestions }: ProblemOf<"UnknownTypeName">): string | undefined {
  const meant = typeMeantBy(name);
  return didYouMean(meant === undefined ? suggestions : [meant]);
}

function earlyWords(problem: ProblemOf<"UsedBeforeDefined">, text: string): Words {
  const { name, later, own, circle } = problem;
  if (own) {
    return say(`\`${name}\` is used in its own definition.`, "Only a `def` can refer to itself.");
  }
  if (circle !== undefined) {
    return say(
      `\`${circle}\` uses \`${name}\`, which is defined on ${lineOf(text, later)} and uses \`${circle}\`. Mutual recursion is not supported.`,
      "Merge them into one recursive `def`, with a parameter that selects the case.",
    );
  }
  return say(
    `\`${name}\` is used before its definition on ${lineOf(text, later)}.`,
    "Move that definition above this one.",
  );
}

function unknownConstructor(problem: ProblemOf<"UnknownConstructor">, text: string): Words {
  const { name, later, opaque, suggestions } = problem;
  if (later !== undefined) {
    return say(
      `The constructor \`${name}\` is used before its type is declared on ${lineOf(text, later)}.`,
      "Move that declaration above this one.",
    );
  }
  if (opaque) {
    return say(
      `\`${name}\` is a type, not a constructor.`,
      didYouMean(suggestions) ?? "Import the constructors by name. The package must export them.",
    );
  }
  return say(`Cannot find constructor \`${name}\`.`, didYouMean(suggestions));
}

function alwaysTrueWords({ name }: ProblemOf<"MatchesPatternAlwaysTrue">): Words {
  if (name === undefined) {
    return say(
      "This pattern matches everything, so the test is always true.",
      "Remove the `matches`, or use a pattern that can fail.",
    );
  }
  return say(
    `In a pattern, \`${name}\` binds a new variable instead of comparing with the existing \`${name}\`, so this matches everything.`,
    `To compare two values, use their type's equality function, such as \`eq_Int(a, ${name})\` or \`eq_String(a, ${name})\`.`,
  );
}
