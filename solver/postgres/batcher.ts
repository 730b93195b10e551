import { setImmediate } from "node:timers/promises";
import { commitBatch, type Outcome, type Target } from "./commit-batch.ts";
import { AdmissionError } from "./error.ts";
import type { Entry } from "./model.ts";
import { worthRetrying } from "./second-chance.ts";
import { asAdmissionError } from "./solver-errors.ts";
import type { Verdict } from "./types.ts";
import { verdictsOf } from "./verdicts.ts";

type Waiting = {
  readonly entry: Entry;
  readonly resolve: (verdict: Verdict) => void;
  readonly reject: (error: unknown) => void;
};

export type Batcher = {
  /** Throws an `AdmissionError` if the queue is full or closed. */
  readonly enqueue: (waiting: Waiting) => void;
  readonly close: () => Promise<void>;
};

type Sizes = { readonly batchMax: number; readonly queueMax: number };

/** Commits one batch at a time. The operations that arrive meanwhile form the next one. */
export function batcherOf(target: Target, { batchMax, queueMax }: Sizes): Batcher {
  const split = splitter(target, batchMax);
  let queue: Waiting[] = [];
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
      const { answers, retried } = await run(target, batch);
      // The places are freed first, so that a caller can submit again as soon as it has its answer.
      [queue, inFlight] = [[...retried, ...queue], 0];
      for (const answer of answers) answer();
    }
    draining = undefined;
  };
  return {
    enqueue: (waiting) => {
      if (closing !== undefined) throw new AdmissionError("closed", "The admitter is closed.");
      if (queue.length + inFlight >= queueMax) {
        const message = `${queueMax} operations already await a verdict; submit this one later, or raise queueMax.`;
        throw new AdmissionError("queue full", message);
      }
      queue.push(waiting);
      draining ??= drain();
    },
    close: () => {
      closing ??= Promise.resolve(draining).then(target.connection.drop);
      return closing;
    },
  };
}

/**
 * Returns a function that takes the next batch from the queue. A repeated id waits for the verdict of its first
 * submission, and a batch has no more operations on the keys of properties than can be searched together.
 */
function splitter({ model, searchBound }: Target, batchMax: number) {
  const searchedKeys = new Set(model.program.specification.properties.flatMap(({ keys }) => keys));
  return (queue: readonly Waiting[]) => {
    const batch: Waiting[] = [];
    const rest: Waiting[] = [];
    const ids = new Set<string>();
    let searched = 0;
    for (const waiting of queue) {
      const { request, footprint } = waiting.entry;
      const isFull = batch.length === batchMax || (searched > 0 && searched >= searchBound);
      if (isFull || ids.has(request.id)) {
        rest.push(waiting);
        continue;
      }
      batch.push(waiting);
      ids.add(request.id);
      if (footprint.some((key) => searchedKeys.has(key))) searched += 1;
    }
    return { batch, rest };
  };
}

type Ran = { readonly answers: readonly (() => void)[]; readonly retried: readonly Waiting[] };

/** Commits a batch. If an operation makes it fail, commits each half separately, so that only that one fails. */
async function run(target: Target, batch: readonly Waiting[]): Promise<Ran> {
  try {
    const entries = batch.map(({ entry }) => entry);
    return answersTo(batch, await commitBatch(target, entries), target.table.scale);
  } catch (thrown) {
    const error = asAdmissionError(thrown, target.model, "operation");
    const isIsolable = error instanceof AdmissionError && error.code === "operation";
    if (!isIsolable || batch.length === 1) {
      return { answers: batch.map((waiting) => () => waiting.reject(error)), retried: [] };
    }
    const first = await run(target, batch.slice(0, batch.length >> 1));
    const second = await run(target, batch.slice(batch.length >> 1));
    return {
      answers: [...first.answers, ...second.answers],
      retried: [...first.retried, ...second.retried],
    };
  }
}

function answersTo(batch: readonly Waiting[], outcome: Outcome, scale: number): Ran {
  const { known, reused, judged, isCommitted } = outcome;
  const verdictAt = verdictsOf(judged, scale);
  // Without a write, the next batch would see the same balances.
  const again = isCommitted ? worthRetrying(judged) : new Set<number>();
  const answers: (() => void)[] = [];
  const retried: Waiting[] = [];
  let at = 0;
  for (const waiting of batch) {
    const { id } = waiting.entry.request;
    const reuse = reused.get(waiting.entry);
    const answer = (verdict: Verdict) => answers.push(() => waiting.resolve(verdict));
    if (known.has(waiting.entry)) answer({ id, verdict: "already applied", reasons: [] });
    else if (reuse !== undefined) answer({ id, verdict: "refused", reasons: [reuse] });
    else {
      if (again.has(at)) retried.push(waiting);
      else answer(verdictAt(at));
      at += 1;
    }
  }
  return { answers, retried };
}
