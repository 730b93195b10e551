import { retriesMax } from "../limits.ts";
import { marksOf } from "./marks.ts";
import type { FileProblem, FileTransaction, RaceFile } from "./race-file.ts";
import { statementsOf, withPlainSpaces } from "./statements.ts";

export type ParsedFile =
  | { readonly ok: true; readonly file: RaceFile }
  | { readonly ok: false; readonly problems: readonly FileProblem[] };

type Kind = "race" | "setup" | "transaction" | "rule";
type Part = { readonly kind: Kind; readonly rest: string; readonly line: number; text: string };

/** How each mark is written. */
const forms: Readonly<Record<Kind, string>> = {
  race: "-- race: TITLE",
  setup: "-- setup",
  transaction: "-- transaction NAME, or -- transaction NAME, retries 1",
  rule: "-- rule: DESCRIPTION",
};

const identifier = /^[\p{L}_][\p{L}\p{N}_$-]*$/u;
/** Reads a race from SQL whose parts are marked by comments. */
export function parseRaceFile(source: string): ParsedFile {
  const problems: FileProblem[] = [];
  const report = (line: number, message: string) => {
    problems.push({ line, message });
  };
  const parts = partsOf(withPlainSpaces(source.replace(/\r\n?/g, "\n")), report);
  const of = (kind: Kind) => parts.filter((part) => part.kind === kind);
  const transactions = of("transaction").flatMap((part) => transactionOf(part, report) ?? []);
  const rules = of("rule").flatMap((part) => ruleOf(part, transactions, report) ?? []);
  const [race] = of("race");
  const [setup, second] = of("setup");
  if (second !== undefined)
    report(second.line, `duplicate setup; the first is on line ${setup?.line}`);
  for (const names of [transactions, rules]) refuseTwice(names, report);
  if (problems.length === 0 && transactions.length < 2) {
    const few = transactions.length === 0 ? "no transactions" : "only one transaction";
    report(
      parts.at(-1)?.line ?? 1,
      `found ${few}; a race needs at least two, each after ${forms.transaction}`,
    );
  }
  if (problems.length > 0) {
    return { ok: false, problems: problems.toSorted((one, other) => one.line - other.line) };
  }
  return {
    ok: true,
    file: {
      title: race?.rest ?? "",
      setup: { text: setup?.text ?? "", line: (setup?.line ?? 0) + 1 },
      transactions,
      rules,
    },
  };
}

type Report = (line: number, message: string) => void;

function partsOf(source: string, report: Report): readonly Part[] {
  const parts: Part[] = [];
  for (const [at, text] of source.split("\n").entries()) {
    const line = at + 1;
    const part = markOn(text, line, report);
    const open = parts.at(-1);
    if (part !== undefined) parts.push(part);
    else if (/^\s*\\\w/.test(text))
      report(line, "psql meta-commands are not supported; use plain SQL");
    else if (open !== undefined && open.kind !== "race") open.text += `${text}\n`;
    else if (!/^\s*(--.*)?$/.test(text)) {
      report(line, `expected ${forms.setup} or ${forms.transaction} before the first statement`);
      return parts;
    }
  }
  return parts;
}

/** Returns the part that begins on this line, if any. Reports a comment that looks like a mistyped mark. */
function markOn(text: string, line: number, report: Report): Part | undefined {
  const [, word = "", colon, rest = ""] = /^\s*--+\s*(\p{L}+)\s*(:?)\s*(.*?)\s*$/u.exec(text) ?? [];
  const kind = word.toLowerCase();
  const told = rest.replace(/\s+/g, " ");
  const part = (known: Kind): Part => ({ kind: known, rest: told, line, text: "" });
  const refuse = (known: Kind): undefined => {
    report(line, `expected ${forms[known]}; if this is an ordinary comment, reword it`);
  };
  switch (kind) {
    case "setup":
      return rest === "" ? part(kind) : refuse(kind);
    case "race":
    case "rule":
      return colon === ":" && rest !== "" ? part(kind) : refuse(kind);
    case "transaction":
      return part(kind);
    case "rules":
      return refuse("rule");
    default:
      return isNearly(kind, "transaction") ? refuse("transaction") : undefined;
  }
}

/** Returns whether a word looks like a misspelling of `right`. */
function isNearly(word: string, right: string): boolean {
  if (Math.abs(word.length - right.length) > 2 || word === right) return false;
  const rest = [...right];
  for (const letter of word) {
    const at = rest.indexOf(letter);
    if (at >= 0) rest.splice(at, 1);
  }
  return rest.length <= 1 && word[0] === right[0];
}

function transactionOf({ rest, line, text }: Part, report: Report): FileTransaction | undefined {
  const [, name = "", retries = "0"] =
    /^(\S*?)(?:(?:\s*,\s*|\s+)retr(?:y|ies)\s+(\d+))?$/i.exec(rest) ?? [];
  if (!identifier.test(name) || Number(retries) > retriesMax) {
    report(line, `expected ${forms.transaction}; the name must be one word`);
    return undefined;
  }
  const statements = statementsOf(text, line + 1);
  if (statements.length === 0) report(line, `the transaction ${name} has no statements`);
  for (const statement of statements) {
    const named = marksOf(statement.text).find(({ of, isTight }) => of !== undefined && isTight);
    if (named === undefined) continue;
    const own = `/*${named.column}*/`;
    report(statement.line, `a transaction can use only values that it read itself; write ${own}`);
  }
  return { name, retries: Number(retries), statements, line };
}

function ruleOf(
  { rest, line, text }: Part,
  transactions: readonly FileTransaction[],
  report: Report,
): RaceFile["rules"][number] | undefined {
  const [statement, second] = statementsOf(text, line + 1);
  if (statement === undefined || second !== undefined) {
    report(second?.line ?? line, "expected one query that returns true when the rule holds");
    return undefined;
  }
  for (const { of, column, isTight } of marksOf(statement.text)) {
    if (!isTight || transactions.some(({ name }) => name === of)) continue;
    const known = transactions.map(({ name }) => `/*${name}.${column}*/`).join(" or ");
    report(statement.line, `in a rule, name the transaction that read ${column}: ${known}`);
  }
  return { ...statement, name: rest };
}

function refuseTwice(
  named: readonly { readonly name: string; readonly line: number }[],
  report: Report,
): void {
  for (const [at, { name, line }] of named.entries()) {
    const earlier = named.slice(0, at).find((one) => one.name === name);
    if (earlier !== undefined)
      report(line, `duplicate name ${name}; the first is on line ${earlier.line}`);
  }
}
