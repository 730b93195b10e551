import type { Event } from "@receipts/formats/ledger/events.ts";
import { getEventGroup, getSubjectId, getSubjectKey } from "../../delivery/event.ts";
import { createsPostings } from "../../journal/build-postings.ts";
import type { Database } from "../../store/database.ts";
import { findThreads, type Thread } from "./threads.ts";

/** An entry that continues under a new id. */
export type StandingEntry = {
  /** The prefix of its event types, such as `settlement`. */
  readonly kind: string;
  readonly id: string;
  /** The log number of its last change. */
  readonly number: number;
};

/**
 * Finds the reversals among these events whose entry still counts, because it was edited or restored under a new id.
 * An event that was only resent, after it had taken effect, is not among them.
 */
export async function findStandingEntries(
  database: Database,
  events: readonly Event[],
): Promise<ReadonlyMap<Event, StandingEntry>> {
  const standing = new Map<Event, StandingEntry>();
  const reversals = events.filter((event) => !createsPostings(event));
  if (reversals.length === 0) return standing;
  await database.transaction("snapshot", async (session) => {
    // For thousands of reversals, compiling a lookup would take longer than running it.
    if (!session.isJoined) await session.script("set local jit = off");
    for (const [group, ofGroup] of Map.groupBy(reversals, getEventGroup)) {
      const threads = await findThreads(session, group, ofGroup.map(getSubjectId));
      for (const [index, event] of ofGroup.entries()) {
        const entry = findStandingEntry(event, threads[index] ?? []);
        if (entry !== undefined) standing.set(event, entry);
      }
    }
  });
  return standing;
}

function findStandingEntry(reversal: Event, threads: readonly Thread[]): StandingEntry | undefined {
  const key = getSubjectKey(reversal);
  const thread = threads.find((each) => each.some(({ subject }) => subject === key));
  const last = thread?.at(-1);
  if (last === undefined || last.isReversal || last.subject === key) return undefined;
  // If this very event reversed the entry, a user has restored it deliberately.
  if (thread?.some(({ event }) => event === reversal.id)) return undefined;
  const [kind = "", id = ""] = last.subject.split(":");
  return { kind, id, number: last.sequence };
}
