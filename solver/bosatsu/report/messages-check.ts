import type { MatchOrigin } from "../tree/core.ts";
import type { ProblemMessage } from "./message.ts";
import {
  createMessage,
  formatLineNumber,
  type MessageFormatters,
  type ProblemOf,
  quoteCode,
} from "./message.ts";
import { formatNameList } from "./suggest.ts";
import { createTypeFormatter } from "./type-text.ts";

/** The messages about exhaustiveness of matches, exports and lints. */
export const checkMessages = {
  NonTotalMatch: describeMissingCases,
  InvalidPattern: describeAdjacentGlobs,
  MatchesAlwaysTrue: () =>
    createMessage(
      "This pattern matches every value, so the result is always `True`.",
      "Remove the `matches`, or use a pattern that can fail.",
    ),
  UnreachableBranches: describeUnreachable,
  UnusedLet: describeUnused,
  ShadowedBindingType: describeShadowing,
  TodoUsage: () =>
    createMessage(
      "`todo` is a placeholder: it has every type, but no value.",
      "Replace it with an implementation. Until then, pass `--warn` to check and run the rest.",
    ),
  PrivateTypeEscape: ({ type, export: item }) =>
    createMessage(
      `The exported \`${item}\` uses the private type \`${type}\`.`,
      `Export \`${type}\` too. It stays opaque unless you export its constructors.`,
    ),
  ExposesMismatch: describeExposesMismatch,
  UnusedImport: (problem) =>
    createMessage(
      `\`${problem.name}\` is imported from \`${problem.package}\` but never used.`,
      "Remove it from the import.",
    ),
  UnusedLets: ({ name }) =>
    createMessage(
      `\`${name}\` is not used by any export, test or main value.`,
      "Remove it, or export it.",
    ),
} satisfies Partial<MessageFormatters>;

// Matches

function describeMissingCases(problem: ProblemOf<"NonTotalMatch">): ProblemMessage {
  const { origin, missing, hasMoreMissing, hasGuardedBranch, undecided: isTooComplex } = problem;
  const subject = subjectsByOrigin.get(origin) ?? "This pattern";
  if (isTooComplex) {
    return createMessage(
      `${subject} is too complex to check for exhaustiveness.`,
      "Add a final `case _:` branch, or split the match in two.",
    );
  }
  const others = hasMoreMissing ? ", among others" : "";
  const message = `${subject} is not exhaustive: it does not cover ${formatNameList(missing, "or")}${others}.`;
  return createMessage(message, hasGuardedBranch ? guardHint : getExhaustivenessHint(origin));
}

const subjectsByOrigin: ReadonlyMap<MatchOrigin, string> = new Map([
  ["match", "This `match`"],
  ["recur", "This `recur`"],
  ["loop", "This `loop`"],
  ["bind", "This binding pattern"],
  ["parameter", "This parameter pattern"],
  ["for", "This comprehension pattern"],
  ["update", "This record update"],
]);

const guardHint =
  "Branches with guards do not count toward exhaustiveness. Add a branch without a guard.";

function getExhaustivenessHint(origin: MatchOrigin): string {
  if (origin === "match" || origin === "recur" || origin === "loop") {
    return "Add the missing branches, or a final `case _:` branch.";
  }
  return "Use `match` to handle the other cases.";
}

function describeAdjacentGlobs(
  { patternKind, globRegion }: ProblemOf<"InvalidPattern">,
  text: string,
): ProblemMessage {
  const glob = patternKind === "list" ? "`*`" : "`$" + "{}`";
  return createMessage(
    `The ${patternKind} pattern on ${formatLineNumber(text, globRegion)} has two adjacent ${glob} wildcards, so the split between them is ambiguous.`,
    "Merge them, or put a fixed part between them.",
  );
}

function describeUnreachable({ branches }: ProblemOf<"UnreachableBranches">): ProblemMessage {
  const patterns = branches.map(({ pattern }) => pattern);
  const [firstBranch] = branches;
  const message =
    firstBranch !== undefined && branches.length === 1
      ? `Branch ${firstBranch.index + 1}, \`${firstBranch.pattern}\`, is unreachable: earlier branches cover every value it matches.`
      : `The branches ${formatNameList(patterns)} are unreachable: earlier branches cover every value they match.`;
  return createMessage(message, "Remove unreachable branches, or move them earlier.");
}

// Exports and names

function describeExposesMismatch({
  declared,
  required,
  causes,
}: ProblemOf<"ExposesMismatch">): ProblemMessage {
  const extra = declared.filter((name) => !required.includes(name));
  const missing = causes.map(
    ({ package: name, exports }) => `types from \`${name}\` appear in ${formatNameList(exports)}`,
  );
  const unneeded =
    extra.length === 0
      ? []
      : [`no type from ${formatNameList(extra, "or")} appears in the exports`];
  const line = required.length === 0 ? "()" : required.join(", ");
  const hint =
    required.length === 0 && missing.length === 0
      ? "Remove the `exposes` line."
      : `Write \`exposes ${line}\` below the exports.`;
  const description = [...missing, ...unneeded].join(", and ");
  return createMessage(`${description.charAt(0).toUpperCase()}${description.slice(1)}.`, hint);
}

function describeUnused({ name, bindingKind }: ProblemOf<"UnusedLet">): ProblemMessage {
  switch (bindingKind) {
    case "binding":
      return createMessage(
        `\`${name}\` is bound but never used.`,
        "Remove it, or replace it with `_`.",
      );
    case "def":
      return createMessage(
        `The function \`${name}\` is never used outside its own body.`,
        "Remove it.",
      );
    case "parameter":
      return createMessage(`The parameter \`${name}\` is never used.`, "Replace it with `_`.");
    case "pattern":
      return createMessage(
        `The pattern variable \`${name}\` is never used.`,
        "Replace it with `_`, or with `*_` for the rest of a list.",
      );
  }
}

function describeShadowing(
  problem: ProblemOf<"ShadowedBindingType">,
  text: string,
): ProblemMessage {
  const { name, previous, current } = problem;
  const format = createTypeFormatter([previous.type, current]);
  return createMessage(
    `\`${name}\` is rebound with type ${quoteCode(format(current))}, but has type ${quoteCode(format(previous.type))} on ${formatLineNumber(text, previous.region)}. Within a function, a name cannot change its type.`,
    "Use a different name for the new value.",
  );
}
