import {
  type Deferred,
  decodeDeferred,
  encodeDeferred,
  type QueueState,
} from "@receipts/formats/solver/deferred.ts";
import { sha256OfText } from "@receipts/formats/text/digest.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { sourcesFault } from "../../program/fault.ts";
import type { Judged } from "../judge.ts";
import { ageOf, type Queue } from "../program/requests.ts";

type StateFile = { readonly path: string; readonly sha256: string };

/** The states before and after the write, which let the next batch detect stale balances. */
type States = { readonly given: StateFile | undefined; readonly next: string | undefined };

/**
 * Reads the queue of deferred operations. Throws a `FaultError` if the file is invalid or belongs to
 * another state, because the last write's amounts would then be spent twice.
 */
export function readQueue(
  { path, text }: Source,
  state?: StateFile | undefined,
): Queue & { readonly textAfter: (judged: Judged, states: States) => Promise<string> } {
  const decoded = decodeDeferred(text);
  if (!decoded.ok) {
    const { pointer, position, message } = decoded.problem;
    const place = position === undefined ? ` at ${pointer}` : `${position.line}:${position.column}`;
    throw sourcesFault(`${path}:${place}: ${message}.`);
  }
  refuseStale(path, decoded.state, state);
  return {
    path,
    operations: decoded.operations,
    textAfter: async (judged, states) =>
      encodeDeferred(
        deferredBy(judged),
        isWritten(judged) ? await stateAfter(states) : decoded.state,
      ),
  };
}

function refuseStale(
  queue: string,
  waits: QueueState | undefined,
  state: StateFile | undefined,
): void {
  if (waits === undefined) return;
  if (state === undefined) {
    throw sourcesFault(
      `${queue}: this queue requires a state, but --state is missing.`,
      "Pass the state after the previous write with --state.",
    );
  }
  if ("next" in waits && waits.next !== state.sha256) {
    throw sourcesFault(
      `${state.path} is stale: ${queue} expects the state after the previous write, with SHA-256 ${waits.next}.`,
      "Pass the file that --next-state wrote in that run.",
    );
  }
  if ("spent" in waits && waits.spent === state.sha256) {
    throw sourcesFault(
      `${state.path} is stale: ${queue} records these balances as the state before the previous write.`,
      "Pass the balances after that write.",
    );
  }
}

function isWritten({ decision, replay }: Judged): boolean {
  return replay.drift === undefined && decision.admitted.includes(true);
}

async function stateAfter({ given, next }: States): Promise<QueueState | undefined> {
  if (next !== undefined) return { next: await sha256OfText(next) };
  return given && { spent: given.sha256 };
}

/** Returns the operations to carry, in arrival order. After a drift, the carried ones stay queued without ageing. */
function deferredBy({ operations, decision, replay: replayed }: Judged): readonly Deferred[] {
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
