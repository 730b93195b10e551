import type { MatchOrigin } from "../tree/core.ts";
import { listed } from "./suggest.ts";
import { typeSpeller } from "./type-text.ts";
import type { Words } from "./words.ts";
import { lineOf, type Messages, type ProblemOf, quoted, say } from "./words.ts";

/** The messages about totality, exports and lints. */
export const checkWords = {
  NonTotalMatch: missingWords,
  InvalidPattern: globWords,
  MatchesAlwaysTrue: () =>
    say(
      "This pattern matches every value, so the result is always `True`.",
      "Remove the `matches`, or use a pattern that can fail.",
    ),
  UnreachableBranches: unreachableWords,
  UnusedLet: unusedWords,
  ShadowedBindingType: shadowWords,
  TodoUsage: () =>
    say(
      "`todo` is a placeholder: it has every type, but no value.",
      "Replace it with an implementation. Until then, pass `--warn` to check and run the rest.",
    ),
  PrivateTypeEscape: ({ type, export: item }) =>
    say(
      `The exported \`${item}\` uses the private type \`${type}\`.`,
      `Export \`${type}\` too. It stays opaque unless you export its constructors.`,
    ),
  ExposesMismatch: exposesWords,
  UnusedImport: (problem) =>
    say(
      `\`${problem.name}\` is imported from \`${problem.package}\` but never used.`,
      "Remove it from the import.",
    ),
  UnusedLets: ({ name }) =>
    say(`\`${name}\` is not used by any export, test or main value.`, "Remove it, or export it."),
} satisfies Partial<Messages>;

// Matches

function missingWords(problem: ProblemOf<"NonTotalMatch">): Words {
  const { origin, missing, more, guarded, undecided } = problem;
  const subject = subjects.get(origin) ?? "This pattern";
  if (undecided) {
    return say(
      `${subject} is too complex to check for exhaustiveness.`,
      "Add a final `case _:` branch, or split the match in two.",
    );
  }
  const others = more ? ", among others" : "";
  const message = `${subject} is not exhaustive: it does not cover ${listed(missing, "or")}${others}.`;
  return say(message, guarded ? guardHint : hintFor(origin));
}

const subjects: ReadonlyMap<MatchOrigin, string> = new Map([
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

function hintFor(origin: MatchOrigin): string {
  if (origin === "match" || origin === "recur" || origin === "loop") {
    return "Add the missing branches, or a final `case _:` branch.";
  }
  return "Use `match` to handle the other cases.";
}

function globWords({ of, at }: ProblemOf<"InvalidPattern">, text: string): Words {
  const glob = of === "list" ? "`*`" : "`$" + "{}`";
  return say(
    `The ${of} pattern on ${lineOf(text, at)} has two adjacent ${glob} wildcards, so the split between them is ambiguous.`,
    "Merge them, or put a fixed part between them.",
  );
}

function unreachableWords({ branches }: ProblemOf<"UnreachableBranches">): Words {
  const patterns = branches.map(({ pattern }) => pattern);
  const [only] = branches;
  const message =
    only !== undefined && branches.length === 1
      ? `Branch ${only.index + 1}, \`${only.pattern}\`, is unreachable: earlier branches cover every value it matches.`
      : `The branches ${listed(patterns)} are unreachable: earlier branches cover every value they match.`;
  return say(message, "Remove unreachable branches, or move them earlier.");
}

// Exports and names

function exposesWords({ declared, required, causes }: ProblemOf<"ExposesMismatch">): Words {
  const extra = declared.filter((name) => !required.includes(name));
  const missing = causes.map(
    ({ package: name, exports }) => `types from \`${name}\` appear in ${listed(exports)}`,
  );
  const needless =
    extra.length === 0 ? [] : [`no type from ${listed(extra, "or")} appears in the exports`];
  const line = required.length === 0 ? "()" : required.join(", ");
  const hint =
    required.length === 0 && missing.length === 0
      ? "Remove the `exposes` line."
      : `Write \`exposes ${line}\` below the exports.`;
  const sentence = [...missing, ...needless].join(", and ");
  return say(`${sentence.charAt(0).toUpperCase()}${sentence.slice(1)}.`, hint);
}

function unusedWords({ name, what }: ProblemOf<"UnusedLet">): Words {
  switch (what) {
    case "binding":
      return say(`\`${name}\` is bound but never used.`, "Remove it, or replace it with `_`.");
    case "def":
      return say(`The function \`${name}\` is never used outside its own body.`, "Remove it.");
    case "parameter":
      return say(`The parameter \`${name}\` is never used.`, "Replace it with `_`.");
    case "pattern":
      return say(
        `The pattern variable \`${name}\` is never used.`,
        "Replace it with `_`, or with `*_` for the rest of a list.",
      );
  }
}

function shadowWords(problem: ProblemOf<"ShadowedBindingType">, text: string): Words {
  const { name, previous, current } = problem;
  const spell = typeSpeller([previous.type, current]);
  return say(
    `\`${name}\` is rebound with type ${quoted(spell(current))}, but has type ${quoted(spell(previous.type))} on ${lineOf(text, previous.region)}. Within a function, a name cannot change its type.`,
    "Use a different name for the new value.",
  );
}
