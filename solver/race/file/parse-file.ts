import { retriesMax } from "../limits.ts";
import { findName, marksOf } from "./marks.ts";
import type { FileProblem, FileTransaction, RaceFile } from "./race-file.ts";
import { forms, type Section, type SectionKind, sectionsOf, transactionForm } from "./sections.ts";

export type ParsedFile =
  | { readonly ok: true; readonly file: RaceFile; readonly warnings: readonly FileProblem[] }
  | { readonly ok: false; readonly problems: readonly FileProblem[] };

type Report = (line: number, message: string) => void;

/** Reads a race from SQL whose sections are marked by comments. */
export function parseRaceFile(source: string): ParsedFile {
  const divided = sectionsOf(source.replace(/\r\n?/g, "\n"));
  const { sections, warnings } = divided;
  const problems = [...divided.problems, ...nullCharacters(source)];
  if (problems.length > 0) return refusal(problems);
  const report: Report = (line, message) => {
    problems.push({ line, message });
  };
  const of = (kind: SectionKind) => sections.filter((section) => section.kind === kind);
  const transactions = of("transaction").map((section) => transactionOf(section, report));
  const rules = of("rule").flatMap((section) => ruleOf(section, transactions, report) ?? []);
  const [race] = of("race");
  const [setup, second] = of("setup");
  if (second !== undefined)
    report(second.line, `duplicate setup; the first is on line ${setup?.line}`);
  for (const names of [transactions, rules]) refuseTwice(names, report);
  if (problems.length === 0 && transactions.length < 2) {
    const few = transactions.length === 0 ? "no transactions" : "only one transaction";
    report(
      sections.at(-1)?.line ?? 1,
      `found ${few}; a race needs at least two, each after ${forms.transaction}`,
    );
  }
  if (problems.length > 0) return refusal(problems);
  const file = { title: race?.rest ?? "", setup: setup?.statements ?? [], transactions, rules };
  return { ok: true, file, warnings };
}

function refusal(problems: readonly FileProblem[]): ParsedFile {
  return { ok: false, problems: problems.toSorted((one, other) => one.line - other.line) };
}

/** The protocol ends a statement at a null character. */
function nullCharacters(source: string): readonly FileProblem[] {
  const at = source.indexOf("\0");
  if (at < 0) return [];
  const line = source.slice(0, at).split(/\r\n?|\n/).length;
  return [{ line, message: "SQL cannot contain a null character; remove it" }];
}

function transactionOf({ rest, line, statements }: Section, report: Report): FileTransaction {
  const [, name = "", retries = "0"] = transactionForm.exec(rest) ?? [];
  if (Number(retries) > retriesMax) report(line, `at most ${retriesMax} retries are allowed`);
  if (statements.length === 0) report(line, `the transaction ${name} has no statements`);
  for (const statement of statements) {
    if (statement.data !== undefined) {
      report(statement.line, "COPY FROM stdin is supported only in the setup; use INSERT");
    }
    const named = marksOf(statement.text).find(({ of, isTight }) => of !== undefined && isTight);
    if (named === undefined) continue;
    const own = `/*${named.column}*/`;
    report(statement.line, `a transaction can use only values that it read itself; write ${own}`);
  }
  return { name, retries: Number(retries), statements, line };
}

function ruleOf(
  { rest, line, statements: [statement, second] }: Section,
  transactions: readonly FileTransaction[],
  report: Report,
): RaceFile["rules"][number] | undefined {
  if (statement === undefined || second !== undefined) {
    report(second?.line ?? line, "expected one query that returns true when the rule holds");
    return undefined;
  }
  const names = transactions.map(({ name }) => name);
  for (const { of, column, isTight } of marksOf(statement.text)) {
    if (of === undefined ? !isTight : findName(names, of) !== undefined) continue;
    const known = names.map((name) => `/*${name}.${column}*/`).join(" or ");
    report(statement.line, `in a rule, name the transaction that read ${column}: ${known}`);
  }
  return { text: statement.text, line: statement.line, name: rest };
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
