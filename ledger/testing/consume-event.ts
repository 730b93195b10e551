import type { Event } from "@receipts/formats/ledger/events.ts";
import { type Result, success } from "@receipts/formats/result.ts";
import {
  buildJournals,
  type ConsumeProblem,
  getJournalKeys,
  toAppendResult,
} from "../delivery/consume.ts";
import type { AppendResult } from "../journal/append.ts";
import { appendWithIds } from "../journal/append-all.ts";
import type { IdsAndClock } from "../journal/ids-and-clock.ts";
import { readJournalsByKeys } from "../journal/stored-journal.ts";
import type { Session } from "../store/database.ts";

/** Appends the journals of one event, in the caller's transaction, which holds the group's lock. */
export async function consumeEvent(
  session: Session,
  event: Event,
  idsAndClock: IdsAndClock,
): Promise<Result<readonly AppendResult[], ConsumeProblem>> {
  const stored = await readJournalsByKeys(session, getJournalKeys(event));
  const eventJournals = buildJournals(event, stored, idsAndClock);
  if (!eventJournals.ok) return eventJournals;
  const appended = await appendWithIds(
    session,
    eventJournals.value.filter(({ replayed }) => !replayed),
  );
  return appended.ok ? success(eventJournals.value.map(toAppendResult)) : appended;
}
