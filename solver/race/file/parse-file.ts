import type { Result } from "@receipts/formats/result.ts";
import { retriesMax } from "../limits.ts";
import { findName, findPlaceholders } from "./placeholders.ts";
import type { FileProblem, FileTransaction, RaceFile } from "./race-file.ts";
import {
  markerSyntax,
  type Section,
  type SectionKind,
  splitSections,
  transactionMarkerPattern,
} from "./sections.ts";

export type ParsedFile = Result<
  { readonly file: RaceFile; readonly warnings: readonly FileProblem[] },
  readonly FileProblem[]
>;

type ReportProblem = (line: number, message: string) => void;

/** Reads a race from SQL whose sections are marked by comments. */
export function parseRaceFile(source: string): ParsedFile {
  const splitResult = splitSections(source.replace(/\r\n?/g, "\n"));
  const { sections, warnings } = splitResult;
  const problems = [...splitResult.problems, ...findNullCharacters(source)];
  if (problems.length > 0) return toFailure(problems);
  const report: ReportProblem = (line, message) => {
    problems.push({ line, message });
  };
  const getSections = (kind: SectionKind) => sections.filter((section) => section.kind === kind);
  const transactions = getSections("transaction").map((section) =>
    parseTransaction(section, report),
  );
  const rules = getSections("rule").flatMap(
    (section) => parseRule(section, transactions, report) ?? [],
  );
  const [race] = getSections("race");
  const [setup, second] = getSections("setup");
  if (second !== undefined)
    report(second.line, `duplicate setup; the first is on line ${setup?.line}`);
  for (const names of [transactions, rules]) reportDuplicateNames(names, report);
  if (problems.length === 0 && transactions.length < 2) {
    const countText = transactions.length === 0 ? "no transactions" : "only one transaction";
    report(
      sections.at(-1)?.line ?? 1,
      `found ${countText}; a race needs at least two, each after ${markerSyntax.transaction}`,
    );
  }
  if (problems.length > 0) return toFailure(problems);
  const file = { title: race?.rest ?? "", setup: setup?.statements ?? [], transactions, rules };
  return { ok: true, value: { file, warnings } };
}

function toFailure(problems: readonly FileProblem[]): ParsedFile {
  return { ok: false, error: problems.toSorted((one, other) => one.line - other.line) };
}

/** Reports a null character, since the wire protocol would end the statement there. */
function findNullCharacters(source: string): readonly FileProblem[] {
  const index = source.indexOf("\0");
  if (index < 0) return [];
  const line = source.slice(0, index).split(/\r\n?|\n/).length;
  return [{ line, message: "SQL cannot contain a null character; remove it" }];
}

function parseTransaction(
  { rest, line, statements }: Section,
  report: ReportProblem,
): FileTransaction {
  const [, name = "", retries = "0"] = transactionMarkerPattern.exec(rest) ?? [];
  if (Number(retries) > retriesMax) report(line, `at most ${retriesMax} retries are allowed`);
  if (statements.length === 0) report(line, `the transaction ${name} has no statements`);
  for (const statement of statements) {
    if (statement.data !== undefined) {
      report(statement.line, "COPY FROM stdin is supported only in the setup; use INSERT");
    }
    const qualifiedPlaceholder = findPlaceholders(statement.text).find(
      ({ transactionName, isSampleAdjacent }) => transactionName !== undefined && isSampleAdjacent,
    );
    if (qualifiedPlaceholder === undefined) continue;
    const suggestion = `/*${qualifiedPlaceholder.column}*/`;
    report(
      statement.line,
      `a transaction can use only values that it read itself; write ${suggestion}`,
    );
  }
  return { name, retries: Number(retries), statements, line };
}

function parseRule(
  { rest, line, statements: [statement, second] }: Section,
  transactions: readonly FileTransaction[],
  report: ReportProblem,
): RaceFile["rules"][number] | undefined {
  if (statement === undefined || second !== undefined) {
    report(second?.line ?? line, "expected one query that returns true when the rule holds");
    return undefined;
  }
  const names = transactions.map(({ name }) => name);
  for (const { transactionName, column, isSampleAdjacent } of findPlaceholders(statement.text)) {
    if (
      transactionName === undefined
        ? !isSampleAdjacent
        : findName(names, transactionName) !== undefined
    )
      continue;
    const suggestions = names.map((name) => `/*${name}.${column}*/`).join(" or ");
    report(statement.line, `in a rule, name the transaction that read ${column}: ${suggestions}`);
  }
  return { text: statement.text, line: statement.line, name: rest };
}

function reportDuplicateNames(
  entries: readonly { readonly name: string; readonly line: number }[],
  report: ReportProblem,
): void {
  for (const [index, { name, line }] of entries.entries()) {
    const firstEntry = entries.slice(0, index).find((one) => one.name === name);
    if (firstEntry !== undefined)
      report(line, `duplicate name ${name}; the first is on line ${firstEntry.line}`);
  }
}
