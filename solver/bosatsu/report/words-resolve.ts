import { insteadOf, typeMeantBy } from "./other-languages.ts";
import { counted, didYouMean, listed } from "./suggest.ts";
import type { Words } from "./words.ts";
import { lineOf, type Messages, type ProblemOf, say } from "./words.ts";

/** The messages about packages, names, patterns and records. */
export const resolveWords = {
  DuplicatedPackageError: ({ name, firstPath }) =>
    say(
      `The package \`${name}\` is declared in ${firstPath} already.`,
      firstPath.startsWith("library/")
        ? "It belongs to the library, and what is there is used by what is declared here: choose another name."
        : "A package is one file: give one of the two another name. If they are two versions of one package, name the files in place of their folder, one version at a time.",
    ),
  UnknownImportPackage: ({ name, suggestions }) =>
    say(
      `There is no package \`${name}\` among the given files or in the library.`,
      didYouMean(suggestions) ?? "Pass the file that declares it as well.",
    ),
  CircularDependency: ({ packages }) =>
    say(
      `These packages import each other in a circle: ${packages.join(" -> ")}.`,
      "Move what both sides need into a package that imports neither.",
    ),
  ImportHasErrors: ({ name }) =>
    say(`Not checked, because the imported package \`${name}\` has errors.`),
  NestedTooDeep: () =>
    say(
      "Something in this package nests too deeply to be checked on this machine.",
      "Give the parts of long chains of calls and patterns names of their own at the top level.",
    ),
  MoreProblems: moreWords,
  MoreLints: moreWords,
  UnknownImportName: unknownImportName,
  DuplicatedImport: ({ name }) =>
    say(
      `\`${name}\` is imported twice.`,
      "Drop one of the two, or give it another name here with `as`.",
    ),
  UnknownExport: unknownExport,
  DuplicateExposes: () =>
    say(
      "A package has at most one `exposes` line, and this is another one.",
      "Put all packages into one line.",
    ),
  VarNotInScope: ({ name, suggestions }) =>
    say(`There is no \`${name}\` in scope here.`, insteadOf(name) ?? didYouMean(suggestions)),
  UsedBeforeDefined: earlyWords,
  UnknownConstructor: unknownConstructor,
  UnknownTypeName: (problem, text) =>
    problem.later === undefined
      ? say(`There is no type \`${problem.name}\` in scope here.`, typeHint(problem))
      : say(
          `The type \`${problem.name}\` is used before it is declared on ${lineOf(text, problem.later)}.`,
          "A type may mention itself and the types above it.",
        ),
  PatternShadow: ({ names }) =>
    say(
      `This pattern binds ${listed(names)} more than once.`,
      "Give each part a name of its own and compare them in a guard.",
    ),
  MatchesPatternBinding: ({ names }) =>
    say(
      `This \`matches\` binds ${listed(names)}, which nothing could use.`,
      "Write `_` instead, add a guard that uses the name, or make this the whole condition of an `if`.",
    ),
  MatchesPatternAlwaysTrue: alwaysTrueWords,
  NestedGuardedMatchesInGuard: () =>
    say(
      "The guard of a `matches` is itself a `matches` with a guard.",
      "Put the inner one into parentheses.",
    ),
  ConstructorEmptyParens: (problem) =>
    say(
      `A constructor without arguments is written without parentheses: \`${problem.constructor}\`.`,
    ),
  InvalidArity: ({ max, actual }) =>
    say(
      `A function has at most ${counted(max, "parameter")}, and this one has ${actual}.`,
      "Gather some of them in a struct.",
    ),
  TooManyConstructorArgs: ({ of, max, actual }) =>
    say(
      `A ${of === "tuple" ? "tuple" : "constructor"} has at most ${counted(
        max,
        of === "tuple" ? "item" : "field",
      )}, and this one has ${actual}.`,
      "Gather some of them in a struct.",
    ),
  InvalidArgCount: (problem) =>
    say(
      `\`${problem.constructor}\` has ${counted(problem.expected, "field")}, and this pattern gives ${problem.actual}.`,
      problem.actual < problem.expected
        ? "Match the others with `_`, or end the arguments with `...`."
        : undefined,
    ),
  MissingArg: (problem) =>
    problem.in === "pattern"
      ? say(
          `This pattern of \`${problem.constructor}\` leaves out ${listed(problem.fields)}.`,
          "Add `...` at the end to ignore the rest.",
        )
      : say(
          `\`${problem.constructor}\` also needs ${listed(problem.fields)}, which has no default.`,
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
      `\`${problem.type}\` has other constructors besides \`${problem.constructor}\`, so the fields to copy may not be there.`,
      "Match on the value and build the result in the branch.",
    ),
  RecordUpdateNoFieldsFromBase: (problem) =>
    say(
      `Every field of \`${problem.constructor}\` is given, so nothing is taken from the value after \`..\`.`,
      "Leave out the `..` part.",
    ),
  RecordUpdateRequiresExplicitField: () =>
    say("This changes no field.", "Use the value after `..` as it is."),
  RecordUpdateDuplicateField: (problem) =>
    say(`The field \`${problem.field}\` of \`${problem.constructor}\` is given twice.`),
} satisfies Partial<Messages>;

function moreWords({ count }: { readonly count: number }): Words {
  return say(
    `There are ${counted(count, "problem")} more.`,
    "Fix the ones above first: one mistake often leads to many others.",
  );
}

function unknownImportName(problem: ProblemOf<"UnknownImportName">): Words {
  const { package: owner, name, hidden, suggestions, exported } = problem;
  if (!hidden) {
    const hint = [didYouMean(suggestions), exportsOf(exported)].filter((it) => it !== undefined);
    return say(`\`${owner}\` exports no \`${name}\`.`, hint.join(" ") || undefined);
  }
  return say(
    `\`${owner}\` defines \`${name}\`, but does not export it.`,
    `Add it to the export line of \`${owner}\`; the constructors of a type \`T\` go out with \`T()\`.`,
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
      `\`${name}\` is imported, and a package exports only what it defines itself.`,
      "Let users import it from where it is defined.",
    );
  }
  const what = upper ? "type" : "value";
  return say(`This package defines no ${what} \`${name}\` to export.`, didYouMean(suggestions));
}

function typeHint({ name, suggestions }: ProblemOf<"UnknownTypeName">): string | undefined {
  const meant = typeMeantBy(name);
  return didYouMean(meant === undefined ? suggestions : [meant]);
}

function earlyWords(problem: ProblemOf<"UsedBeforeDefined">, text: string): Words {
  const { name, later, own, circle } = problem;
  if (own) {
    return say(
      `\`${name}\` is used inside its own binding, where it does not exist yet.`,
      "Only a `def` may mention itself.",
    );
  }
  if (circle !== undefined) {
    return say(
      `\`${circle}\` needs \`${name}\`, which is defined on ${lineOf(text, later)} and needs \`${circle}\` in its turn. Definitions cannot call each other in a circle.`,
      `Make one \`def\` of them, with a parameter that says which one is meant, and let it call itself.`,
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
      `\`${name}\` is a type here and not a constructor.`,
      didYouMean(suggestions) ??
        "The constructors of an imported type are imported by their own names, if they are exported.",
    );
  }
  return say(`There is no constructor \`${name}\` in scope here.`, didYouMean(suggestions));
}

function alwaysTrueWords({ name }: ProblemOf<"MatchesPatternAlwaysTrue">): Words {
  if (name === undefined) {
    return say(
      "This pattern matches everything, so the test is always true.",
      "Leave the `matches` out, or ask for something that can fail.",
    );
  }
  return say(
    `In a pattern \`${name}\` is a new name for whatever stands there, not the value of \`${name}\`. So this matches everything.`,
    `To compare two values, use the function of their type: \`eq_Int(a, ${name})\`, \`eq_String(a, ${name})\`, …`,
  );
}
