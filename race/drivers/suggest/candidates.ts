import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { RaceProblem } from "../../common/problem.ts";
import { diagnoseRace } from "../../result/diagnosis/diagnose.ts";
import type { TracedStatement } from "../../result/diagnosis/types.ts";
import type { RaceResult } from "../../result/race-result.ts";
import { addForUpdate } from "../../sql/add-for-update.ts";
import { toReadKey } from "../../sql/literals.ts";
import type { RerunOptions } from "../backend.ts";
import { createLevelTrial, createLockTrial, type Trial, wrapTrial } from "./trial.ts";
import { createNegativeVerdict, type FixVerdict, judgeFix } from "./verdict.ts";

export type CandidateResult = {
  readonly label: string;
  readonly verdict: FixVerdict;
  /** The race with the fix, if it ran. */
  readonly race?: RaceResult | undefined;
  /** The queries to which `for update` was added. */
  readonly lockedReads: readonly TracedStatement[];
};

/** `wrapsCalls` adds to the candidate that each call runs in one transaction. */
type CandidateOptions = RerunOptions & { readonly wrapsCalls: boolean };

/**
 * How often the calls are raced with `for update`, each time on the stale reads that have been found so far. The
 * verdict is then "still fails".
 */
const lockRoundsMax = 4;

const everyCallNote = "The lock was added wherever a call sends that query, with any values.";

export async function tryLevel(
  level: RaceLevel["level"],
  options: CandidateOptions,
): Promise<CandidateResult> {
  const result = await runTrial(level, createLevelTrial(level), options);
  return { ...result, label: level, lockedReads: [] };
}

/**
 * Tries `for update` on the stale reads of a failure. A failure shows only the reads of one interleaving, so if the
 * race then fails because of another read, that one is locked too.
 */
export async function tryForUpdate(
  level: RaceLevel["level"],
  staleReads: readonly TracedStatement[],
  options: CandidateOptions,
): Promise<CandidateResult> {
  const lockedReads: TracedStatement[] = [];
  let race: RaceResult | undefined;
  let verdict = createNegativeVerdict(
    "not applicable",
    "the calls send no stale read without that lock, and no read inside a function is tried",
  );
  for (let [round, reads] = [0, staleReads]; round < lockRoundsMax; round += 1) {
    const lockedCount = lockedReads.length;
    for (const read of reads) {
      const isNew = lockedReads.every(({ text }) => toReadKey(text) !== toReadKey(read.text));
      if (isNew && addForUpdate(read.text) !== undefined) lockedReads.push(read);
    }
    if (lockedReads.length === lockedCount) break;
    const trial = createLockTrial(lockedReads.map(({ text }) => text));
    ({ verdict, race } = await runTrial(level, trial, options));
    if (verdict.kind !== "still fails" || race === undefined) break;
    reads = diagnoseRace(race)?.staleReads ?? [];
  }
  const notes = verdict.kind === "holds" ? [everyCallNote, ...verdict.notes] : [];
  return { label: "FOR UPDATE", verdict: { ...verdict, notes }, race, lockedReads };
}

async function runTrial(
  level: RaceLevel["level"],
  trial: Trial,
  { rerun, isStrict, wrapsCalls }: CandidateOptions,
): Promise<{ readonly verdict: FixVerdict; readonly race?: RaceResult }> {
  const { interceptor, getObstacle, isApplied } = wrapsCalls ? wrapTrial(trial, level) : trial;
  const result = await rerun(level, { interceptor }).catch((error: unknown) => {
    if (error instanceof RaceProblem) return error;
    throw error;
  });
  const obstacle = getObstacle();
  if (obstacle !== undefined) return { verdict: createNegativeVerdict("not applicable", obstacle) };
  if (result instanceof RaceProblem)
    return { verdict: createNegativeVerdict("not decided", result.message) };
  const { race, untested, unexploredNotes: notes = [] } = result;
  if (untested?.code === "silent_call")
    return { verdict: createNegativeVerdict("not decided", untested.message) };
  const verdict = judgeFix(race, isStrict);
  if (verdict.kind !== "not decided" && !isApplied())
    return {
      verdict: createNegativeVerdict("not decided", "the fix did not reach the calls' statements"),
    };
  const allNotes = verdict.kind === "holds" ? [...verdict.notes, ...notes] : [];
  return { verdict: { ...verdict, notes: allNotes }, race };
}
