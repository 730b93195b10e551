import { bisect } from "../commit/bisect.ts";
import { announceWarnings, type CommitOutcome, commitBatch } from "../commit/commit-batch.ts";
import { asAdmissionError } from "../commit/solver-errors.ts";
import type { DecidedStep } from "../commit/steps.ts";
import type { CommitTarget } from "../commit/target.ts";
import { AdmissionError, LockTimeoutError } from "../error.ts";
import { createGuardedLoop } from "../guarded/guarded-loop.ts";
import { attemptGuardedWrite, type GuardedWriter } from "../guarded/guarded-write.ts";
import { type FundingWaits, holdFundable } from "./funding-waits.ts";
import { findRetryable } from "./retry-deferred.ts";
import type { Submission } from "./submission.ts";
import { createVerdictLookup } from "./verdicts.ts";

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
 * Commits a batch and gives its operations their verdicts. If one operation makes it fail, commits each half
 * separately, so that only the faulty operation fails.
 */
export async function settleBatch(
  target: AdmitterTarget,
  submissions: readonly Submission[],
  fundingWaits: FundingWaits,
): Promise<Unsettled> {
  let batch = submissions.filter(({ isSettled }) => !isSettled);
  if (batch.length === 0) return allSettled;
  const listEntries = () => batch.map(({ entry }) => entry);
  const selectEntries = () => {
    batch = batch.filter(({ isSettled }) => !isSettled);
    for (const submission of batch) submission.mayCommit = true;
    return listEntries();
  };
  let error: unknown;
  try {
    const { guardedWriter } = target;
    const isAbortable = batch.some((submission) => submission.isAbortable);
    const attempt =
      guardedWriter && (await attemptGuardedWrite(guardedWriter, selectEntries, isAbortable));
    if (attempt === "committed") {
      for (const { entry, resolve } of batch)
        resolve({ id: entry.request.id, verdict: "admitted", reasons: [] });
      return allSettled;
    }
    const isInDoubt = attempt === "in doubt";
    for (const submission of batch) submission.mayCommit = isInDoubt;
    const admitAll = guardedWriter && createGuardedLoop(guardedWriter);
    const outcome = await commitBatch(target, listEntries(), {
      selectEntries,
      isInDoubt,
      admitAll,
    });
    const retried = deliverVerdicts(batch, outcome, target.table.scale, fundingWaits);
    announceWarnings(target, outcome);
    return { retried, timedOut: [] };
  } catch (thrown) {
    error = asAdmissionError(thrown, target.model, "operation");
  }
  for (const submission of batch) submission.mayCommit = false;
  if (error instanceof LockTimeoutError) return { retried: [], timedOut: [batch] };
  if (!(error instanceof AdmissionError) || error.code !== "operation") {
    for (const submission of batch) submission.reject(error);
    return allSettled;
  }
  return settleAroundFault(target, batch, fundingWaits, error);
}

/** Rejects the operation that made the batch fail and settles the others, or else settles each half. */
async function settleAroundFault(
  target: AdmitterTarget,
  batch: readonly Submission[],
  fundingWaits: FundingWaits,
  error: AdmissionError,
): Promise<Unsettled> {
  const { faulty, halves } = bisect(batch, ({ entry }) => entry.request.id === error.id);
  faulty?.reject(error);
  const parts: Unsettled[] = [];
  for (const part of faulty === undefined ? halves : [batch])
    parts.push(await settleBatch(target, part, fundingWaits));
  return {
    retried: parts.flatMap(({ retried }) => retried),
    timedOut: parts.flatMap(({ timedOut }) => timedOut),
  };
}

/** Resolves the submissions, except the deferred ones that are held, or are worth retrying. Returns the latter. */
function deliverVerdicts(
  batch: readonly Submission[],
  outcome: CommitOutcome,
  scale: number,
  fundingWaits: FundingWaits,
): readonly Submission[] {
  const { alreadyApplied, idConflicts, steps } = outcome;
  const undecided: Submission[] = [];
  for (const submission of batch) {
    const { entry, resolve } = submission;
    const { id } = entry.request;
    const conflictMessage = idConflicts.get(entry);
    submission.mayCommit = false;
    if (alreadyApplied.has(entry)) resolve({ id, verdict: "already applied", reasons: [] });
    else if (conflictMessage !== undefined)
      resolve({ id, verdict: "refused", reasons: [conflictMessage] });
    else if (steps.length === 0) resolve({ id, verdict: "admitted", reasons: [] });
    else undecided.push(submission);
  }
  return steps.flatMap((step) =>
    deliverStep(undecided.splice(0, step.newEntries.length), step, scale, fundingWaits),
  );
}

function deliverStep(
  submissions: readonly Submission[],
  step: DecidedStep,
  scale: number,
  fundingWaits: FundingWaits,
): readonly Submission[] {
  const getVerdict = createVerdictLookup(step, scale);
  // Deferred operations are retried only after a write, because otherwise the next batch would see the same balances.
  const retryIndexes = step.isWritten ? findRetryable(step.batchDecision) : new Set<number>();
  holdFundable(fundingWaits, submissions, step, retryIndexes);
  const retried: Submission[] = [];
  for (const [index, submission] of submissions.entries()) {
    if (retryIndexes.has(index)) retried.push(submission);
    else if (!fundingWaits.held.has(submission)) submission.resolve(getVerdict(index));
  }
  return retried;
}
