import type { Event } from "@receipts/formats/ledger/events.ts";
import type { IdsAndClock } from "../journal/ids-and-clock.ts";
import { readJournalsByKeys } from "../journal/stored-journal.ts";
import { createAutocommitSession } from "../store/autocommit.ts";
import type { Database } from "../store/database.ts";
import { getJournalKeys, isDuplicate } from "./consume.ts";
import { encodePayload } from "./event.ts";
import { type OutboxRow, toOutboxRow } from "./outbox.ts";
import type { RowProblem } from "./park-reason.ts";
import { parseEventPayload, parseOutboxRow } from "./parse-row.ts";
import { parkRow } from "./pending-events.ts";

// Outbox rows whose payload has another id or group, including those that earlier releases deferred or parked wrongly.

type Mismatch = { readonly code: RowProblem; readonly event: string };

/**
 * Releases up to 0.14.0 deferred a payload under its own id and group, even if its outbox row had others. Parks the
 * outbox row in place of each such waiting or parked row, and returns the problems by the ids of the replaced rows.
 */
export async function parkMismatchedRows(
  database: Database,
  pending: readonly OutboxRow[],
  idsAndClock: IdsAndClock,
): Promise<ReadonlyMap<string, Mismatch>> {
  const mismatched = new Map<string, Mismatch>();
  if (pending.length === 0) return mismatched;
  const stored = await readOutboxRows(database, "event_id = any($1::uuid[])", pending);
  const storedById = new Map(stored.map((row) => [row.event, row]));
  for (const row of pending) {
    const event = parseOutboxRow(row);
    if (!event.ok) continue;
    const own = storedById.get(row.event);
    if (own?.group === row.group && hasPayload(own, event.value)) continue;
    // A duplicate of a delivered event adds no journal, so it needs no row.
    if (own === undefined && (await hasJournals(database, row))) continue;
    const candidates = await readOutboxRows(
      database,
      `payload ->> 'id' = any($1::text[])
       and not exists (select from deliveries where event_id = outbox.event_id)`,
      [row],
    );
    const source = candidates.find((each) => hasPayload(each, event.value)) ?? row;
    const parsed = parseOutboxRow(source);
    const reason = parsed.ok ? "id_mismatch" : parsed.error;
    await parkRow(database, source, { reason, now: idsAndClock.now(), replaces: row.event });
    mismatched.set(row.event, { code: reason, event: source.event });
  }
  return mismatched;
}

/** What a row repeats. It has no `original` to deliver if the ledger has the journals already. */
export type Repeat = { readonly original?: Event; readonly isRetry: boolean };

/** Finds out whether a row whose payload has another id or group only repeats another event. */
export async function findRepeat(database: Database, row: OutboxRow): Promise<Repeat | undefined> {
  if (await hasJournals(database, row)) return { isRetry: false };
  const original = await findRepeatedEvent(database, row);
  return original && { original, isRetry: await isInCurrentEpoch(database, row) };
}

/** Returns the event that has a row's payload in the outbox under its own id and group. It may be parked. */
async function findRepeatedEvent(database: Database, row: OutboxRow): Promise<Event | undefined> {
  const event = parseEventPayload(row.payload);
  if (event === undefined) return undefined;
  const [own] = await readOutboxRows(database, "event_id = any($1::uuid[])", [
    { ...row, event: event.id },
  ]);
  if (own?.group !== event.group || !hasPayload(own, event)) return undefined;
  return parseEventPayload(own.payload);
}

/**
 * Returns whether a row was written since the last rebase or restore. Releases up to 0.15.0 stored no outcome for a row
 * that repeats another event, so the relay may have read an older one before.
 */
async function isInCurrentEpoch(database: Database, row: OutboxRow): Promise<boolean> {
  const condition = "event_id = any($1::uuid[]) and epoch = current_relay_epoch()";
  return (await readOutboxRows(database, condition, [row])).length > 0;
}

/** Ignores the event's time, which a retry may change. */
function hasPayload(row: OutboxRow, event: Event): boolean {
  const stored = parseEventPayload(row.payload);
  return (
    stored !== undefined && encodePayload({ ...stored, at: event.at }) === encodePayload(event)
  );
}

/** In the condition, `$1` is the array of the pending rows' ids. */
async function readOutboxRows(
  database: Database,
  condition: string,
  pending: readonly OutboxRow[],
): Promise<readonly OutboxRow[]> {
  const rows = await createAutocommitSession(database).query(
    `select event_id::text as event, group_id::text as "group", event_type as type, payload::text as payload
     from outbox where ${condition} order by event_id`,
    [pending.map(({ event }) => event)],
  );
  return rows.map(toOutboxRow);
}

/**
 * Returns whether the ledger has the journals of a row's payload. Releases up to 0.14.0 delivered a payload under its
 * own id. That id proves nothing, because it may have been copied from another event.
 */
async function hasJournals(database: Database, row: OutboxRow): Promise<boolean> {
  const event = parseEventPayload(row.payload);
  if (event === undefined) return false;
  const stored = await readJournalsByKeys(createAutocommitSession(database), getJournalKeys(event));
  return isDuplicate(event, stored);
}
