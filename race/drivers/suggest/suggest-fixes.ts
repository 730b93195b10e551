import type { RaceStatement } from "@receipts/formats/solver/race.ts";
import { analyzeFailure, type FailureAnalysis } from "../../result/diagnosis/analysis.ts";
import { diagnose } from "../../result/diagnosis/diagnose.ts";
import { locateStatement, type StatementSources } from "../../result/diagnosis/sources.ts";
import type { RaceResult } from "../../result/race-result.ts";
import { formatUsedLevels } from "../../result/text/level-label.ts";
import { findFirstFailure } from "../../result/verdict.ts";
import { addForUpdate } from "../../sql/add-for-update.ts";
import { distinguishStatements } from "../../sql/brief-statement.ts";
import type { RerunOptions } from "../backend.ts";
import { getIndexAdvice, listUnverifiedAdvice } from "./advice.ts";
import { type CandidateResult, tryForUpdate, tryLevel } from "./candidates.ts";
import { type AwaitedLock, findAwaitedLock, hasSerializationFailure } from "./contention.ts";
import { isolationLevels } from "./trial.ts";

export type SuggestOptions = RerunOptions & {
  /** Receives the text in parts, since each candidate takes as long as a race. */
  readonly print: (text: string) => void;
  readonly sources: StatementSources;
  /** Replaces the secrets in a text before it is shortened or printed. */
  readonly hide?: (text: string) => string;
};

const labelWidth = "repeatable read".length + 2;

const incidentalWarning =
  "WARNING: that lock is not on the data in conflict. Calls that do not share it, such as those of two users, may still race.";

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
  let hasVerifiedFix = false;
  const tryCandidates = async (wrapsCalls: boolean) => {
    const candidateOptions = { ...options, wrapsCalls };
    const strongerLevels = isolationLevels.slice(isolationLevels.indexOf(level) + 1);
    // The cheapest fix comes first: a transaction alone, then a lock, and then the levels that need retries.
    const attempts = [
      ...(wrapsCalls ? [() => tryLevel(level, candidateOptions)] : []),
      () => tryForUpdate(level, diagnosis.staleReads, candidateOptions),
      ...strongerLevels.map((candidate) => () => tryLevel(candidate, candidateOptions)),
    ];
    for (const attempt of attempts) {
      const result = await attempt();
      results.push(
        wrapsCalls ? { ...result, label: `${result.label} in one transaction` } : result,
      );
      const holds = result.verdict.kind === "holds";
      const lock = holds ? result.race && findAwaitedLock(result.race, diagnosis) : undefined;
      hasVerifiedFix ||= holds && !lock?.isIncidental;
      print(renderCandidate(result, lock, options));
    }
  };
  const usedLevels = formatUsedLevels(race, failure.pass);
  print(`\nCandidate fixes for the failure at ${usedLevels}, each raced with the same calls:\n`);
  const indexAdvice = getIndexAdvice(diagnosis);
  if (indexAdvice !== undefined)
    print(`  ${"unique index".padEnd(labelWidth)}Unverified: ${indexAdvice}\n`);
  await tryCandidates(false);
  if (hasSeveralTransactions(analysis)) {
    print("With each call in one transaction, which is rolled back if the call fails:\n");
    await tryCandidates(true);
  }
  const advice = listUnverifiedAdvice(diagnosis, hasVerifiedFix);
  print(
    `${renderCandidateNotes(results)}${advice.map((text) => `Unverified: ${text}\n`).join("")}`,
  );
}

/** Returns whether a call of the failure has several transactions. A statement in autocommit mode is one. */
function hasSeveralTransactions(analysis: FailureAnalysis): boolean {
  // A statement on a view or a partitioned table has no references.
  const exchanges = analysis.exchanges.filter(
    ({ access: { references, words } }) =>
      references.length > 0 || ["from", "into", "update"].some((word) => words.has(word)),
  );
  return exchanges.some((one) =>
    exchanges.some((other) => one.call === other.call && one.beginStep !== other.beginStep),
  );
}

function renderCandidate(
  { label, verdict, lockedReads, race }: CandidateResult,
  awaited: AwaitedLock | undefined,
  { width, sources, hide = String }: SuggestOptions,
): string {
  const indent = " ".repeat(labelWidth + 2);
  const toShown = ({ text, parameters = [] }: RaceStatement) => ({
    text: hide(text),
    parameters: parameters.map((value) => (typeof value === "string" ? hide(value) : value)),
  });
  const lock = (read: RaceStatement) =>
    toShown({ ...read, text: addForUpdate(read.text) ?? read.text });
  const format = distinguishStatements(lockedReads.map(lock), Math.max(40, width - indent.length));
  const readLines = lockedReads.map((read) => {
    const location = locateStatement(read, sources);
    const statement = format(lock(read));
    return location === undefined ? statement : `${statement}  (${location})`;
  });
  const lines = [...verdict.text.split("\n"), ...readLines];
  if (verdict.kind === "holds" && race !== undefined) lines.push(formatCause(race, awaited));
  if (awaited?.isIncidental) lines.push(format(toShown(awaited.statement)), incidentalWarning);
  return `  ${label.padEnd(labelWidth)}${lines.join(`\n${indent}`)}\n`;
}

/** Formats the reason why a fix holds. */
function formatCause(race: RaceResult, lock: AwaitedLock | undefined): string {
  const causes = [
    ...(lock ? [`waits for a lock${lock.table === undefined ? "" : ` on ${lock.table}`}`] : []),
    ...(hasSerializationFailure(race) ? ["gets a serialization failure"] : []),
  ];
  return causes.length === 0
    ? "because of what each call can see; no call waits for a lock"
    : `because one call ${causes.join(" or ")}`;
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
