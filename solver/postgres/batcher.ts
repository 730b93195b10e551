import { setImmediate } from "node:timers/promises";
import { type CommitOutcome, type CommitTarget, commitBatch } from "./commit-batch.ts";
import { AdmissionError } from "./error.ts";
import type { BatchEntry } from "./model.ts";
import { findRetryable } from "./retry-deferred.ts";
import { asAdmissionError } from "./solver-errors.ts";
import type { Verdict } from "./types.ts";
import { createVerdictLookup } from "./verdicts.ts";

type PendingSubmission = {
  readonly entry: BatchEntry;
  readonly resolve: (verdict: Verdict) => void;
  readonly reject: (error: unknown) => void;
};

export type Batcher = {
  /** Throws an `AdmissionError` if the queue is full or closed. */
  readonly enqueue: (submission: PendingSubmission) => void;
  readonly close: () => Promise<void>;
};

type BatcherLimits = { readonly batchMax: number; readonly queueMax: number };

/** Creates a queue that commits one batch at a time. The operations that arrive during a commit form the next batch. */
export function createBatcher(
  target: CommitTarget,
  { batchMax, queueMax }: BatcherLimits,
): Batcher {
  const split = createBatchSplitter(target, batchMax);
  let queue: PendingSubmission[] = [];
  let inFlight = 0;
  let draining: Promise<void> | undefined;
  let closing: Promise<void> | undefined;
  const drain = async (): Promise<void> => {
    for (;;) {
      // Lets callers that have just received a verdict join this batch.
      await setImmediate();
      if (queue.length === 0) break;
      const { batch, rest } = split(queue);
      [queue, inFlight] = [rest, batch.length];
      const { settleCallbacks, retried } = await commitOrBisect(target, batch);
      // Free the queue slots first, so that a caller can submit again as soon as it has its verdict.
      [queue, inFlight] = [[...retried, ...queue], 0];
      for (const settle of settleCallbacks) settle();
    }
    draining = undefined;
  };
  return {
    enqueue: (submission) => {
      if (closing !== undefined) throw new AdmissionError("closed", "The admitter is closed.");
      if (queue.length + inFlight >= queueMax) {
        const message = `${queueMax} operations already await a verdict; submit this one later, or raise queueMax.`;
        throw new AdmissionError("queue full", message);
      }
      queue.push(submission);
      draining ??= drain();
    },
    close: () => {
      closing ??= Promise.resolve(draining).then(target.connection.disconnect);
      return closing;
    },
  };
}

/**
 * Returns a function that takes the next batch from the queue. An operation that repeats an id stays queued until the
 * first submission of that id has its verdict. A batch has at most `searchBound` operations that touch the keys of a
 * property.
 */
function createBatchSplitter({ model, searchBound }: CommitTarget, batchMax: number) {
  const searchedKeys = new Set(model.program.specification.properties.flatMap(({ keys }) => keys));
  return (queue: readonly PendingSubmission[]) => {
    const batch: PendingSubmission[] = [];
    const rest: PendingSubmission[] = [];
    const ids = new Set<string>();
    let searchedCount = 0;
    for (const submission of queue) {
      const { request, footprint } = submission.entry;
      const isFull =
        batch.length === batchMax || (searchedCount > 0 && searchedCount >= searchBound);
      if (isFull || ids.has(request.id)) {
        rest.push(submission);
        continue;
      }
      batch.push(submission);
      ids.add(request.id);
      if (footprint.some((key) => searchedKeys.has(key))) searchedCount += 1;
    }
    return { batch, rest };
  };
}

type BatchSettlement = {
  readonly settleCallbacks: readonly (() => void)[];
  readonly retried: readonly PendingSubmission[];
};

/**
 * Commits a batch. If one operation makes it fail, commits each half separately, so that only the faulty operation
 * fails.
 */
async function commitOrBisect(
  target: CommitTarget,
  batch: readonly PendingSubmission[],
): Promise<BatchSettlement> {
  try {
    const entries = batch.map(({ entry }) => entry);
    return buildSettlement(batch, await commitBatch(target, entries), target.table.scale);
  } catch (thrown) {
    const error = asAdmissionError(thrown, target.model, "operation");
    const isOperationError = error instanceof AdmissionError && error.code === "operation";
    if (!isOperationError || batch.length === 1) {
      return {
        settleCallbacks: batch.map((submission) => () => submission.reject(error)),
        retried: [],
      };
    }
    const first = await commitOrBisect(target, batch.slice(0, batch.length >> 1));
    const second = await commitOrBisect(target, batch.slice(batch.length >> 1));
    return {
      settleCallbacks: [...first.settleCallbacks, ...second.settleCallbacks],
      retried: [...first.retried, ...second.retried],
    };
  }
}

function buildSettlement(
  batch: readonly PendingSubmission[],
  outcome: CommitOutcome,
  scale: number,
): BatchSettlement {
  const { alreadyApplied, idConflicts, batchDecision, isCommitted } = outcome;
  const getVerdict = createVerdictLookup(batchDecision, scale);
  // Deferred operations are retried only after a commit, because otherwise the next batch would see the same balances.
  const retryIndexes = isCommitted ? findRetryable(batchDecision) : new Set<number>();
  const settleCallbacks: (() => void)[] = [];
  const retried: PendingSubmission[] = [];
  let index = 0;
  for (const submission of batch) {
    const { id } = submission.entry.request;
    const conflictMessage = idConflicts.get(submission.entry);
    const respond = (verdict: Verdict) => settleCallbacks.push(() => submission.resolve(verdict));
    if (alreadyApplied.has(submission.entry))
      respond({ id, verdict: "already applied", reasons: [] });
    else if (conflictMessage !== undefined)
      respond({ id, verdict: "refused", reasons: [conflictMessage] });
    else {
      if (retryIndexes.has(index)) retried.push(submission);
      else respond(getVerdict(index));
      index += 1;
    }
  }
  return { settleCallbacks, retried };
}
