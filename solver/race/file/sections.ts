import type { FileProblem, ScriptStatement } from "./race-file.ts";
import { type Comment, controlOf, isStatement, readScript } from "./statements.ts";

export type SectionKind = "race" | "setup" | "transaction" | "rule";

/** A marker comment and the statements that follow it. */
export type Section = {
  readonly kind: SectionKind;
  /** The keyword as it is spelled, and the text after it. */
  readonly keyword: string;
  readonly rest: string;
  readonly line: number;
  readonly statements: ScriptStatement[];
};

export type Sections = {
  readonly sections: readonly Section[];
  readonly problems: readonly FileProblem[];
  /** Comments that could be read either way. */
  readonly warnings: readonly FileProblem[];
};

/** How each marker is written. */
export const forms: Readonly<Record<SectionKind, string>> = {
  race: "-- race: TITLE",
  setup: "-- setup",
  transaction: "-- transaction NAME, or -- transaction NAME, retries 1",
  rule: "-- rule: DESCRIPTION",
};

/** Matches the text after the keyword of a transaction's marker: the name, and the retries. */
export const transactionForm = /^([\p{L}_][\p{L}\p{N}_$-]*)(?:(?: ?, ?| )retr(?:y|ies) (\d+))?$/iu;

/** A comment that starts like a marker. `isExact` if it also has the marker's form. */
type Candidate = Omit<Section, "statements"> & { readonly isExact: boolean };

/** The surroundings of a comment. */
type Context = {
  readonly sections: readonly Section[];
  /** The statements up to the next comment that has the form of a marker. */
  readonly following: readonly ScriptStatement[];
  /** Whether it is between a `begin` and the end of that block. */
  readonly isInBlock: boolean;
  /** The spelling of the keyword in the file's transaction markers, if they agree on one. */
  readonly spelling: string | undefined;
  /** Whether the file has fewer than two well-formed transaction markers. */
  readonly isShort: boolean;
};

/** A doubtful marker or comment gets a warning, and a mistyped marker an error. */
type Reading = "marker" | "comment" | "doubtful marker" | "doubtful comment" | "mistyped";

/** Divides a race file at its markers. */
export function sectionsOf(source: string): Sections {
  const script = readScript(
    source,
    (comment) => candidateOf({ comment, line: 0 })?.isExact === true,
  );
  const items = script.items.flatMap((item): readonly (ScriptStatement | Candidate)[] =>
    isStatement(item) ? [item] : [candidateOf(item) ?? []].flat(),
  );
  const sections: Section[] = [];
  const problems = [...script.problems];
  const warnings: FileProblem[] = [];
  const keywords = items.flatMap((item) =>
    "kind" in item && item.kind === "transaction" && item.isExact ? [item.keyword] : [],
  );
  const spelling = ["transaction", "TRANSACTION"].find(
    (each) => keywords.filter((keyword) => keyword === each).length >= 2,
  );
  const file = { sections, spelling, isShort: keywords.length < 2 };
  const takeCandidate = (candidate: Candidate, at: number) => {
    const reading = readingOf(candidate, { ...file, ...surroundingsOf(items, at) });
    if (reading.endsWith("marker")) sections.push({ ...candidate, statements: [] });
    const message = messageOf(candidate, reading);
    if (message === undefined) return;
    (reading === "mistyped" ? problems : warnings).push({ line: candidate.line, message });
  };
  for (const [at, item] of items.entries()) {
    const { line } = item;
    if ("kind" in item) {
      takeCandidate(item, at);
      continue;
    }
    const open = sections.at(-1);
    if (open === undefined || open.kind === "race") {
      const message = `expected ${forms.setup} or ${forms.transaction} before the first statement`;
      return { sections, warnings, problems: problems.length > 0 ? problems : [{ line, message }] };
    }
    open.statements.push(item);
  }
  return { sections, problems, warnings };
}

function candidateOf({ comment, line }: Comment): Candidate | undefined {
  const plain = comment.replace(/\s+/g, " ").trim();
  const [, keyword = "", colon, rest = ""] = /^--+ ?(\p{L}+) ?(:?) ?(.*)$/u.exec(plain) ?? [];
  const word = keyword.toLowerCase();
  const as = (kind: SectionKind, isExact: boolean) => ({ kind, keyword, rest, line, isExact });
  if (word === "setup") return as(word, rest === "");
  if (word === "race" || word === "rule") return as(word, colon === ":" && rest !== "");
  if (word === "rules") return as("rule", false);
  if (word === "transaction") return as(word, transactionForm.test(rest));
  return isMisspelled(word) && transactionForm.test(rest) ? as("transaction", false) : undefined;
}

/** Returns whether a word has nearly the letters of "transaction". */
function isMisspelled(word: string): boolean {
  const missing = [..."transaction"];
  if (Math.abs(word.length - missing.length) > 2 || !word.startsWith("t")) return false;
  for (const letter of word) {
    const at = missing.indexOf(letter);
    if (at >= 0) missing.splice(at, 1);
  }
  return missing.length <= 1 && !/^(translations?|transactional)$/.test(word);
}

function surroundingsOf(
  items: readonly (ScriptStatement | Candidate)[],
  at: number,
): Pick<Context, "following" | "isInBlock"> {
  const end = items.findIndex((item, place) => place > at && "kind" in item && item.isExact);
  const following = items.slice(at + 1, end < 0 ? undefined : end).filter((item) => "text" in item);
  const controls = items.map((item) => ("text" in item ? controlOf(item) : undefined));
  const before = controls.slice(0, at).findLast((control) => control !== undefined);
  const after = controls.slice(at).find((control) => control !== undefined);
  return { following, isInBlock: before === "begin" && after !== undefined && after !== "begin" };
}

function readingOf(candidate: Candidate, context: Context): Reading {
  const { kind } = candidate;
  const { isInBlock, isShort } = context;
  if (isInBlock && !(kind === "transaction" && isShort)) return "comment";
  if (kind === "transaction") return transactionReading(candidate, context);
  return kind === "rule" ? ruleReading(candidate, context) : headerReading(candidate, context);
}

/** Reads a comment that starts with "race" or "setup". */
function headerReading({ kind, keyword, isExact }: Candidate, context: Context): Reading {
  const { sections, following } = context;
  const isHeader = sections.every((section) => section.kind === "race");
  const first = sections.find((section) => section.kind === kind);
  if (kind === "race") {
    const isTitle = isExact && first === undefined && (isHeader || following.length === 0);
    return isTitle ? "marker" : "comment";
  }
  if (!isExact) return isHeader && following.length > 0 ? "mistyped" : "comment";
  return first === undefined || first.keyword === keyword ? "marker" : "comment";
}

function transactionReading({ keyword, isExact }: Candidate, context: Context): Reading {
  const { following, spelling = keyword, isShort } = context;
  const isBeforeWork = following.slice(0, 1).some((next) => !isDefinition(next));
  if (isExact && keyword === spelling) return "marker";
  if (isExact && mayStartTransaction(context)) return "doubtful marker";
  if (isExact) return isBeforeWork ? "doubtful comment" : "comment";
  if (isShort && isBeforeWork) return "mistyped";
  if (!mayStartTransaction(context)) return "comment";
  return isProse(keyword) ? "doubtful comment" : "mistyped";
}

function mayStartTransaction({ sections, following: [next] }: Context): boolean {
  if (next === undefined) return false;
  return controlOf(next) === "begin" || sections.some(({ kind }) => kind === "transaction");
}

function ruleReading({ keyword, isExact }: Candidate, { sections, following }: Context): Reading {
  const [next] = following;
  const isQuery = next !== undefined && /^(select|with|values|table|)$/.test(next.words[0] ?? "");
  const isInSetup = sections.at(-1)?.kind === "setup";
  if (isExact) {
    const isOther = next !== undefined && !isQuery && (isInSetup || following.length > 1);
    if (!isOther) return "marker";
    return isInSetup ? "comment" : "doubtful comment";
  }
  if (!isQuery || following.length > 1 || isInSetup) return "comment";
  return isProse(keyword) ? "doubtful comment" : "mistyped";
}

function isDefinition({ words: [first = ""] }: ScriptStatement): boolean {
  return ["create", "alter", "drop", "comment", "grant", "copy"].includes(first);
}

/** Returns whether a word is capitalized like the start of a sentence. */
function isProse(keyword: string): boolean {
  return /^\p{Lu}\p{Ll}/u.test(keyword);
}

function messageOf({ kind }: Candidate, reading: Reading): string | undefined {
  switch (reading) {
    case "mistyped":
      return `expected ${forms[kind]}; if this is an ordinary comment, write it as /* … */`;
    case "doubtful comment":
      return `this line is read as an ordinary comment; to start a ${kind}, write ${forms[kind]}`;
    case "doubtful marker":
      return `this line starts a ${kind}; if it is an ordinary comment, write it as /* … */`;
    default:
      return undefined;
  }
}
