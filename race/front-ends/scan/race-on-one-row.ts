import { describeRequest, isSameRequest, type ScannedRequest } from "./choose-races.ts";
import { stopCopies, tryPastRateLimit } from "./copies.ts";
import { postponeExpiry } from "./postpone-expiry.ts";
import { type Racer, type RequestPair, raceRequests, toUndecided } from "./race-requests.ts";
import { retargetRequest } from "./retarget-request.ts";
import type { ScannedRace } from "./scan-result.ts";
import { touchesRowOf } from "./touched-rows.ts";

const rewriteNote = "The second request was rewritten to use the ids or the login of the first.";

/** Races the second request on the first one's rows of a table. Returns `undefined` if it does not work there alone. */
export async function raceOnOneRow(
  racer: Racer,
  pair: RequestPair,
  table: string,
): Promise<ScannedRace | undefined> {
  const [first, second] = pair;
  const variants = retargetRequest(second, first).filter(
    (variant, index, all) => all.findIndex((other) => isSameRequest(other, variant)) === index,
  );
  for (const variant of variants) {
    let request: ScannedRequest | undefined;
    try {
      request = await tryVariant(racer, [first, variant]);
    } catch (error) {
      await stopCopies(racer.copies);
      return { ...toUndecided(error), requests: pair, state: first.before, isPairedByTable: true };
    }
    if (request === undefined || !shareRow([first, request], table)) continue;
    const race = await raceRequests(racer, [first, request]);
    const notes = isSameRequest(request, second) ? [] : [rewriteNote];
    if (race !== undefined)
      return { ...race, notes: [...race.notes, ...notes], isPairedByTable: true };
  }
  return undefined;
}

/** Sends the second request alone from the state before the first. Returns it with its effect there, if it succeeds. */
async function tryVariant(
  { copies, getSettings }: Racer,
  [{ before, recordedAt }, variant]: RequestPair,
): Promise<ScannedRequest | undefined> {
  if (getSettings(before).restart) await stopCopies(copies);
  const state = postponeExpiry(before, recordedAt) ?? before;
  const { effect, mismatch } = await tryPastRateLimit(copies, copies.pair[1], variant, state);
  if (mismatch !== undefined) return undefined;
  const { route, shownRoute, kind } = variant;
  return { ...describeRequest({ ...variant, ...effect }), route, shownRoute, kind };
}

/** A shared row of another table, such as the session, does not show that the ids were replaced correctly. */
function shareRow([first, second]: RequestPair, name: string): boolean {
  const { tables } = first.before.schema.definition;
  const narrow = (request: ScannedRequest) => ({
    ...request,
    changes: new Map([...request.changes].filter(([, { table }]) => tables[table]?.name === name)),
  });
  return touchesRowOf(second, narrow(first)) || touchesRowOf(first, narrow(second));
}
