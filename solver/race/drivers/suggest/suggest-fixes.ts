import { analyzeFailure, type FailureAnalysis } from "../../result/diagnosis/analysis.ts";
import { diagnose } from "../../result/diagnosis/diagnose.ts";
import { locateStatement, type StatementSources } from "../../result/diagnosis/sources.ts";
import type { TracedStatement } from "../../result/diagnosis/types.ts";
import type { RaceResult } from "../../result/race-result.ts";
import { findFirstFailure } from "../../result/verdict.ts";
import { addForUpdate } from "../../sql/add-for-update.ts";
import { distinguishStatements } from "../../sql/brief-statement.ts";
import type { RerunOptions } from "../backend.ts";
import { listUnverifiedAdvice } from "./advice.ts";
import { type CandidateResult, tryForUpdate, tryLevel } from "./candidates.ts";
import { isolationLevels } from "./trial.ts";

export type SuggestOptions = RerunOptions & {
  /** Receives the text in parts, since each candidate takes as long as a race. */
  readonly print: (text: string) => void;
  readonly sources: StatementSources;
  /** Replaces the secrets in a text before it is shortened or printed. */
  readonly hide?: (text: string) => string;
};

const labelWidth = "repeatable read".length + 2;

/** Races the calls of a failed race again with each candidate fix, and prints the verdicts. */
export async function suggestFixes(race: RaceResult, options: SuggestOptions): Promise<void> {
  const { isStrict, hide = String } = options;
  const print = (text: string) => options.print(hide(text));
  const failure = findFirstFailure(race, isStrict);
  if (failure === undefined) return print("\nNo fix was tried, because no interleaving failed.\n");
  const analysis = analyzeFailure(race, failure);
  const diagnosis = diagnose(analysis);
  if (diagnosis.failingSerialOrder !== undefined)
    return print("\nNo fix was tried, because a serial order fails too.\n");
  const { level } = failure.pass;
  const results: CandidateResult[] = [];
  const tryCandidates = async (wrapsCalls: boolean) => {
    const candidateOptions = { ...options, wrapsCalls };
    // A transaction alone may be a fix, so it is also tried at the level that failed.
    const levels = isolationLevels.slice(isolationLevels.indexOf(level) + (wrapsCalls ? 0 : 1));
    const attempts = [
      ...levels.map((candidate) => () => tryLevel(candidate, candidateOptions)),
      () => tryForUpdate(level, diagnosis.staleReads, candidateOptions),
    ];
    for (const attempt of attempts) {
      const result = await attempt();
      results.push(
        wrapsCalls ? { ...result, label: `${result.label} in one transaction` } : result,
      );
      print(renderCandidate(result, options));
    }
  };
  print(`\nCandidate fixes for the failure at ${level}, each raced with the same calls:\n`);
  await tryCandidates(false);
  if (hasSeveralTransactions(analysis)) {
    print("With each call in one transaction, which is rolled back if the call fails:\n");
    await tryCandidates(true);
  }
  const hasVerifiedFix = results.some(({ verdict }) => verdict.kind === "holds");
  const advice = listUnverifiedAdvice(diagnosis, hasVerifiedFix);
  print(
    `${renderCandidateNotes(results)}${advice.map((text) => `Unverified: ${text}\n`).join("")}`,
  );
}

/** Returns whether a call of the failure has several transactions. A statement in autocommit mode is one. */
function hasSeveralTransactions(analysis: FailureAnalysis): boolean {
  const exchanges = analysis.exchanges.filter(({ access }) => access.references.length > 0);
  return exchanges.some((one) =>
    exchanges.some((other) => one.call === other.call && one.beginStep !== other.beginStep),
  );
}

function renderCandidate(
  { label, verdict, lockedReads }: CandidateResult,
  { width, sources, hide = String }: SuggestOptions,
): string {
  const indent = " ".repeat(labelWidth + 2);
  const lock = (read: TracedStatement) => ({
    text: hide(addForUpdate(read.text) ?? read.text),
    parameters: read.parameters.map((value) => (typeof value === "string" ? hide(value) : value)),
  });
  const format = distinguishStatements(lockedReads.map(lock), Math.max(40, width - indent.length));
  const readLines = lockedReads.map((read) => {
    const location = locateStatement(read, sources);
    const statement = format(lock(read));
    return location === undefined ? statement : `${statement}  (${location})`;
  });
  return `  ${label.padEnd(labelWidth)}${[...verdict.text.split("\n"), ...readLines].join(`\n${indent}`)}\n`;
}

/** Renders each note once, with the candidates that it qualifies. */
function renderCandidateNotes(results: readonly CandidateResult[]): string {
  return [...new Set(results.flatMap(({ verdict }) => verdict.notes))]
    .map((note) => {
      const labels = results.flatMap(({ label, verdict }) =>
        verdict.notes.includes(note) ? label : [],
      );
      return `Note (${labels.join(", ")}): ${note}\n`;
    })
    .join("");
}
