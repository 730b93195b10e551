import {
  type Deferred,
  decodeDeferred,
  encodeDeferred,
  type QueueState,
} from "@receipts/formats/solver/deferred.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { type FaultError, sourcesFault } from "../../program/fault.ts";
import type { Judged } from "../judge.ts";
import { ageOf, type Queue } from "../program/requests.ts";

type StateFile = { readonly path: string; readonly sha256: string };

/** The states before and after the write, which let the next batch detect stale balances. */
type States = { readonly given: StateFile | undefined; readonly next: string | undefined };

type Options = {
  readonly scale?: number | undefined;
  /** Accepts a state other than the one that the queue expects. */
  readonly acceptState?: boolean | undefined;
};

type ReadQueue = Queue & {
  /** The number of the batch that is about to be decided, from 1. */
  readonly batchNumber: number;
  readonly textAfter: (judged: Judged, states: States) => Promise<string>;
};

/**
 * Reads the queue of deferred operations. Throws a `FaultError` if the file is invalid or belongs to
 * another state, because the last write's amounts would then be spent twice.
 */
export function readQueue(
  { path, text }: Source,
  state?: StateFile | undefined,
  { scale = 0, acceptState = false }: Options = {},
): ReadQueue {
  const decoded = decodeDeferred(text);
  if (!decoded.ok) {
    const { pointer, position, message } = decoded.problem;
    const place = position === undefined ? ` at ${pointer}` : `${position.line}:${position.column}`;
    throw sourcesFault(`${path}:${place}: ${message}.`);
  }
  const { operations } = decoded;
  const { history = { batches: Math.min(operations.length, 1), scale: 0, admitted: [] } } = decoded;
  if (history.scale !== scale && operations.length > 0) {
    throw sourcesFault(
      `${path}: the queued amounts have ${history.scale} decimal places, but this run has ${scale}.`,
      `Pass --scale ${history.scale} until the queue is empty.`,
    );
  }
  const stale = staleFault(path, decoded.state, state);
  if (stale !== undefined && !(acceptState && state !== undefined)) throw stale;
  const kept = stale === undefined ? decoded.state : afterOverride(decoded.state, state);
  const batchNumber = history.batches + 1;
  return {
    path,
    operations,
    admitted: new Set(history.admitted),
    batchNumber,
    textAfter: async (judged, states) => {
      const written = writtenIds(judged);
      return encodeDeferred(deferredBy(judged), {
        state: written.length > 0 ? await stateAfter(states) : kept,
        batches: batchNumber,
        scale,
        admitted: [...history.admitted, ...written],
      });
    },
  };
}

function staleFault(
  queue: string,
  expected: QueueState | undefined,
  state: StateFile | undefined,
): FaultError | undefined {
  if (expected === undefined) return undefined;
  if (state === undefined) {
    return sourcesFault(
      `${queue}: this queue requires a state, but --state is missing.`,
      "Pass the state after the previous write with --state.",
    );
  }
  const { next, spent } = expected;
  if (next === state.sha256) return undefined;
  const override = "pass --accept-state";
  if (spent === state.sha256) {
    return sourcesFault(
      `${state.path} is stale: ${queue} records these balances as the state before the previous write.`,
      `Pass the balances after that write${next === undefined ? "" : ", which --next-state saved"}; ${queue} counts its operations as applied, so apply them first if that run was interrupted. If the balances include that write and merely returned to the same values, ${override}.`,
    );
  }
  if (next === undefined) return undefined;
  return sourcesFault(
    `${state.path} is stale: ${queue} expects the state after the previous write, with SHA-256 ${next}.`,
    `Pass the file that --next-state wrote in that run. If these balances include that write and have changed since, for example by a deposit, ${override}.`,
  );
}

/** Returns what the queue still expects after `--accept-state`: only that spent balances do not return. */
function afterOverride(
  { spent }: QueueState = {},
  accepted: StateFile | undefined,
): QueueState | undefined {
  return spent === undefined || spent === accepted?.sha256 ? undefined : { spent };
}

function writtenIds({ question, decision, replay }: Judged): readonly string[] {
  if (replay.drift !== undefined) return [];
  return question.operations.flatMap(({ id }, at) => (decision.admitted[at] === true ? [id] : []));
}

async function stateAfter({ given, next }: States): Promise<QueueState | undefined> {
  const spent = given && { spent: given.sha256 };
  return next === undefined ? spent : { next: await sha256OfText(next), ...spent };
}

/** Returns the operations to carry, in arrival order. After a drift, the carried ones stay queued without ageing. */
export function deferredBy({
  operations,
  decision,
  replay: replayed,
}: Judged): readonly Deferred[] {
  return (operations ?? []).flatMap((operation, at) => {
    const age = ageOf(operation) ?? 0;
    const reason = decision.reasons[at];
    if (replayed.drift === undefined && reason?.reason === "refused") return [];
    if (replayed.drift !== undefined || reason !== undefined) {
      return age === 0 ? [] : [{ ...operation, age }];
    }
    return decision.admitted[at] === true ? [] : [{ ...operation, age: age + 1 }];
  });
}
