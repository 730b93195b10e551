// Races a request that the application rejected. In each pair, it is the second, and the first may be the cause.

import { hasSafeMethod } from "../applications/http.ts";
import { raceWithSession } from "./bring-session.ts";
import { describeRequest, isAcceptedWrite, type ScannedRequest } from "./choose-races.ts";
import { stopCopies, tryPastRateLimit } from "./copies.ts";
import { postponeExpiry } from "./postpone-expiry.ts";
import {
  createUndecided,
  type Racer,
  type RequestPair,
  raceRequests,
  toUndecided,
} from "./race-requests.ts";
import type { ScannedRace } from "./scan-result.ts";

/** Races a pair if the rejected request writes from the state before the first, unless `earlier` is that race. */
export function raceIfAccepted(
  racer: Racer,
  pair: RequestPair,
  earlier?: ScannedRace,
): Promise<ScannedRace | undefined> {
  return whenRepeated(racer, pair, pair[0], async (request) => {
    if (isAcceptedWrite(request)) {
      const isSameRace =
        earlier !== undefined &&
        earlier.verdict !== "undecided" &&
        request.status === pair[1].status;
      return isSameRace ? earlier : raceRequests(racer, [pair[0], request]);
    }
    // If it is rejected in another way than in the recording, it may lack its session.
    return request.behavior === pair[1].behavior
      ? undefined
      : raceWithSession(racer, pair, raceVariant);
  });
}

function raceVariant(racer: Racer, pair: RequestPair): Promise<ScannedRace | undefined> {
  return whenRepeated(racer, pair, pair[0], async (request) =>
    isAcceptedWrite(request) ? raceRequests(racer, [pair[0], request]) : undefined,
  );
}

/** Returns an undecided race if the request is no longer rejected in its own state, so that no race has met its check. */
export function confirmRejection(
  racer: Racer,
  pair: RequestPair,
): Promise<ScannedRace | undefined> {
  const [cause, rejected] = pair;
  return whenRepeated(racer, pair, rejected, async (request) => {
    if (!isAcceptedWrite(request)) return undefined;
    // A read may refresh its session now and then.
    if (request.status === rejected.status && hasSafeMethod(rejected)) return undefined;
    const reason = `Sent again alone, request ${rejected.number} is no longer rejected, so its check was not tested. If it has a limit per period, let the period outlast the scan. Turn limits in memory off.`;
    return { ...createUndecided(reason, "final"), requests: pair, state: cause.before };
  });
}

/** Sends the rejected request from the state before another, and passes it to `work` as it behaves there. */
async function whenRepeated(
  { copies, getSettings }: Racer,
  pair: RequestPair,
  { before, recordedAt }: ScannedRequest,
  work: (repeated: ScannedRequest) => Promise<ScannedRace | undefined>,
): Promise<ScannedRace | undefined> {
  try {
    if (getSettings(before).restart) await stopCopies(copies);
    const state = postponeExpiry(before, recordedAt) ?? before;
    const { effect, status, errors } = await tryPastRateLimit(
      copies,
      copies.pair[1],
      pair[1],
      state,
    );
    if (status === undefined) return undefined;
    const request = describeRequest({ ...pair[1], ...effect, status, errors });
    copies.isUsed ||= isAcceptedWrite(request);
    return work(request);
  } catch (error) {
    await stopCopies(copies);
    return { ...toUndecided(error), requests: pair, state: before };
  }
}
