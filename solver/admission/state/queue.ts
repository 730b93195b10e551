import {
  type DeferredOperation,
  decodeDeferred,
  encodeDeferred,
  type QueueState,
} from "@receipts/formats/solver/deferred.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { createInputError, type InputError } from "../../program/input-error.ts";
import { isUndecided } from "../decide/question.ts";
import type { BatchDecision } from "../decide-batch.ts";
import { type DeferredQueue, getAge } from "../program/requests.ts";

type StateFile = { readonly path: string; readonly sha256: string };

/** The states before and after a batch is applied. They are recorded so that the next batch can detect stale balances. */
type WriteStates = { readonly before: StateFile | undefined; readonly next: string | undefined };

type QueueOptions = {
  readonly scale?: number | undefined;
  /** Accepts a state other than the one that the queue expects. */
  readonly acceptState?: boolean | undefined;
};

type LoadedQueue = DeferredQueue & {
  /** The number of the batch that is about to be decided, from 1. */
  readonly batchNumber: number;
  readonly encodeNextQueue: (batchDecision: BatchDecision, states: WriteStates) => Promise<string>;
};

/**
 * Reads the queue of deferred operations. Throws an `InputError` if the file is invalid, or if `state` is not the
 * state that the queue expects. With stale balances, the amounts of the previous batch could be spent twice.
 */
export function readQueue(
  { path, text }: Source,
  state?: StateFile | undefined,
  { scale = 0, acceptState = false }: QueueOptions = {},
): LoadedQueue {
  const decoded = decodeDeferred(text);
  if (!decoded.ok) {
    const { pointer, position, message } = decoded.error;
    const location =
      position === undefined ? ` at ${pointer}` : `${position.line}:${position.column}`;
    throw createInputError(`${path}:${location}: ${message}.`);
  }
  const { operations } = decoded.value;
  const { history = { batches: Math.min(operations.length, 1), scale: 0, admitted: [] } } =
    decoded.value;
  if (history.scale !== scale && operations.length > 0) {
    throw createInputError(
      `${path}: the queued amounts have ${history.scale} decimal places, but this run has ${scale}.`,
      `Pass --scale ${history.scale} until the queue is empty.`,
    );
  }
  const staleStateError = checkStaleState(path, decoded.value.state, state);
  if (staleStateError !== undefined && !(acceptState && state !== undefined)) throw staleStateError;
  const expectedState =
    staleStateError === undefined
      ? decoded.value.state
      : getStateAfterOverride(decoded.value.state, state);
  const batchNumber = history.batches + 1;
  return {
    path,
    operations,
    admitted: new Set(history.admitted),
    batchNumber,
    encodeNextQueue: async (batchDecision, states) => {
      const writtenIds = getWrittenIds(batchDecision);
      return encodeDeferred(getDeferredOperations(batchDecision), {
        state: writtenIds.length > 0 ? await getQueueStateAfter(states) : expectedState,
        batches: batchNumber,
        scale,
        admitted: [...history.admitted, ...writtenIds],
      });
    },
  };
}

function checkStaleState(
  queuePath: string,
  expected: QueueState | undefined,
  state: StateFile | undefined,
): InputError | undefined {
  if (expected === undefined) return undefined;
  if (state === undefined) {
    return createInputError(
      `${queuePath}: this queue requires a state, but --state is missing.`,
      "Pass the state after the previous write with --state.",
    );
  }
  const { next: nextStateDigest, spent: previousStateDigest } = expected;
  if (nextStateDigest === state.sha256) return undefined;
  const overrideHint = "pass --accept-state";
  if (previousStateDigest === state.sha256) {
    return createInputError(
      `${state.path} is stale: ${queuePath} records these balances as the state before the previous write.`,
      `Pass the balances after that write${nextStateDigest === undefined ? "" : ", which --next-state saved"}; ${queuePath} counts its operations as applied, so apply them first if that run was interrupted. If the balances include that write and merely returned to the same values, ${overrideHint}.`,
    );
  }
  if (nextStateDigest === undefined) return undefined;
  return createInputError(
    `${state.path} is stale: ${queuePath} expects the state after the previous write, with SHA-256 ${nextStateDigest}.`,
    `Pass the file that --next-state wrote in that run. If these balances include that write and have changed since, for example by a deposit, ${overrideHint}.`,
  );
}

/**
 * Returns which state the queue expects after `--accept-state`. It then only rejects the state from before the
 * previous batch, whose digest the queue file stores under `spent`.
 */
function getStateAfterOverride(
  { spent: previousStateDigest }: QueueState = {},
  accepted: StateFile | undefined,
): QueueState | undefined {
  return previousStateDigest === undefined || previousStateDigest === accepted?.sha256
    ? undefined
    : { spent: previousStateDigest };
}

function getWrittenIds({ problem, decision, replay }: BatchDecision): readonly string[] {
  if (replay.drift !== undefined) return [];
  return problem.operations.flatMap(({ id }, index) =>
    decision.admitted[index] === true ? [id] : [],
  );
}

async function getQueueStateAfter({ before, next }: WriteStates): Promise<QueueState | undefined> {
  const previousStateField = before && { spent: before.sha256 };
  return next === undefined
    ? previousStateField
    : { next: await sha256Hex(next), ...previousStateField };
}

/**
 * Returns the operations to carry over to the next batch, in arrival order. An operation's age is the number of
 * batches that deferred it. If a handler deviated from the specification (drift), operations that were already queued
 * stay queued and their age does not increase.
 */
export function getDeferredOperations({
  operations,
  decision,
  replay: replayResult,
}: BatchDecision): readonly DeferredOperation[] {
  return (operations ?? []).flatMap((operation, index) => {
    const age = getAge(operation) ?? 0;
    const reason = decision.reasons[index];
    if (replayResult.drift === undefined && reason?.reason === "refused") return [];
    if (replayResult.drift !== undefined || isUndecided(reason)) {
      return age === 0 ? [] : [{ ...operation, age }];
    }
    return decision.admitted[index] === true ? [] : [{ ...operation, age: age + 1 }];
  });
}
