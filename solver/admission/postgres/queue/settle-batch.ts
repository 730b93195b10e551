import { bisect } from "../commit/bisect.ts";
import { announceWarnings, commitBatch } from "../commit/commit-batch.ts";
import { type Suspects, screenBatch } from "../commit/screen-batch.ts";
import { asAdmissionError } from "../commit/solver-errors.ts";
import type { CommitTarget } from "../commit/target.ts";
import { AdmissionError, LockTimeoutError } from "../error.ts";
import { createGuardedLoop, recordSteps } from "../guarded/guarded-loop.ts";
import { attemptGuardedWrite, type GuardedWriter } from "../guarded/guarded-write.ts";
import { deliverAdmitted, deliverVerdicts } from "./deliver-verdicts.ts";
import type { FundingWaits } from "./funding-waits.ts";
import type { Submission } from "./submission.ts";

/** The target of an admitter. Without a `guardedWriter`, every batch runs as a transaction. */
export type AdmitterTarget = CommitTarget & { readonly guardedWriter: GuardedWriter | undefined };

/** The operations of a batch that have no verdict yet. */
export type Unsettled = {
  /** The deferred operations that the next batch could admit. */
  readonly retried: readonly Submission[];
  /** The parts of the batch that waited too long for a lock. */
  readonly timedOut: readonly (readonly Submission[])[];
};

const allSettled: Unsettled = { retried: [], timedOut: [] };

/**
 * Commits a batch and gives its operations their verdicts. If some operations make it fail, commits the runs between
 * them separately, so that only they fail. A screening finds them, and bisection finds any that it misses.
 */
export async function settleBatch(
  target: AdmitterTarget,
  submissions: readonly Submission[],
  fundingWaits: FundingWaits,
  isScreened = false,
): Promise<Unsettled> {
  let error: unknown;
  try {
    return { retried: await commitAndDeliver(target, submissions, fundingWaits), timedOut: [] };
  } catch (thrown) {
    error = asAdmissionError(thrown, target.model, "operation");
  }
  const batch = submissions.filter(({ isSettled }) => !isSettled);
  if (batch.length === 0) return allSettled;
  for (const submission of batch) submission.mayCommit = false;
  if (error instanceof LockTimeoutError) return { retried: [], timedOut: [batch] };
  if (!(error instanceof AdmissionError) || error.code !== "operation") {
    for (const submission of batch) submission.reject(error);
    return allSettled;
  }
  const settlePart = (part: readonly Submission[]) => settleWithRetries(target, part, fundingWaits);
  if (!isScreened && batch.length > 2 && error.id === undefined) {
    const suspects = await screenBatch(
      target,
      batch.map(({ entry }) => entry),
    );
    if (suspects.size > 0) return settleAroundSuspects(batch, suspects, settlePart);
  }
  // The operation at fault may have been aborted since, so it still counts here.
  return settleAroundFault(submissions, error, settlePart);
}

/** Returns the deferred operations that are worth retrying. Rejects if the batch fails. */
async function commitAndDeliver(
  target: AdmitterTarget,
  submissions: readonly Submission[],
  fundingWaits: FundingWaits,
): Promise<readonly Submission[]> {
  let batch = submissions.filter(({ isSettled }) => !isSettled);
  if (batch.length === 0) return [];
  const listEntries = () => batch.map(({ entry }) => entry);
  const selectEntries = () => {
    batch = batch.filter(({ isSettled }) => !isSettled);
    for (const submission of batch) submission.mayCommit = true;
    return listEntries();
  };
  const { guardedWriter } = target;
  const isAbortable = batch.some((submission) => submission.isAbortable);
  const attempt =
    guardedWriter && (await attemptGuardedWrite(guardedWriter, selectEntries, isAbortable));
  if (typeof attempt === "object") {
    deliverAdmitted(batch, attempt.rowsBefore, target);
    return [];
  }
  const isInDoubt = attempt === "in doubt";
  for (const submission of batch) submission.mayCommit = isInDoubt;
  const admitRun = guardedWriter && createGuardedLoop(guardedWriter);
  const outcome = await commitBatch(target, listEntries(), { selectEntries, isInDoubt, admitRun });
  if (guardedWriter !== undefined) recordSteps(guardedWriter, outcome.steps);
  const retried = deliverVerdicts(batch, outcome, target, fundingWaits);
  announceWarnings(target, outcome);
  return retried;
}

/** Settles a part of a failed batch. Its retries go before the next part, which may have failed for lack of their rows. */
async function settleWithRetries(
  target: AdmitterTarget,
  part: readonly Submission[],
  fundingWaits: FundingWaits,
): Promise<Unsettled> {
  const timedOut: (readonly Submission[])[] = [];
  let remaining = part;
  while (remaining.length > 0) {
    const unsettled = await settleBatch(target, remaining, fundingWaits, true);
    timedOut.push(...unsettled.timedOut);
    remaining = unsettled.retried;
  }
  return { retried: [], timedOut };
}

type SettlePart = (part: readonly Submission[]) => Promise<Unsettled>;

/** Settles the batch in order, with each suspect alone. Once a lock has been waited for in vain, skips the blocked ones. */
async function settleAroundSuspects(
  batch: readonly Submission[],
  suspects: Suspects,
  settlePart: SettlePart,
): Promise<Unsettled> {
  const parts: Unsettled[] = [];
  const run: Submission[] = [];
  const blocked: Submission[] = [];
  for (const submission of batch) {
    const suspicion = suspects.get(submission.entry.request.id);
    if (suspicion === undefined) run.push(submission);
    else if (suspicion === "blocked" && parts.some(({ timedOut }) => timedOut.length > 0))
      blocked.push(submission);
    else parts.push(await settlePart(run.splice(0)), await settlePart([submission]));
  }
  parts.push(await settlePart(run));
  if (blocked.length > 0) parts.push({ retried: [], timedOut: [blocked] });
  return joinParts(parts);
}

/** Rejects the operation that made the batch fail and settles the others, or else settles each half. */
async function settleAroundFault(
  batch: readonly Submission[],
  error: AdmissionError,
  settlePart: SettlePart,
): Promise<Unsettled> {
  const { faulty, halves } = bisect(batch, ({ entry }) => entry.request.id === error.id);
  faulty?.reject(error);
  const parts: Unsettled[] = [];
  for (const part of faulty === undefined ? halves : [batch]) parts.push(await settlePart(part));
  return joinParts(parts);
}

function joinParts(parts: readonly Unsettled[]): Unsettled {
  return {
    retried: parts.flatMap(({ retried }) => retried),
    timedOut: parts.flatMap(({ timedOut }) => timedOut),
  };
}
