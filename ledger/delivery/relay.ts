import type { Event } from "@receipts/formats/ledger/events.ts";
import { eventSchema } from "@receipts/formats/ledger/events.ts";
import type { Stamps } from "../journal/stamps.ts";
import { autocommit } from "../store/autocommit.ts";
import type { Database } from "../store/database.ts";
import { textOf } from "../store/row.ts";
import { deliverAll } from "./deliver.ts";
import { parkUnreadable } from "./hold.ts";
import type { OutboxRow } from "./outbox.ts";
import { outboxRowOf, relayBatch } from "./outbox.ts";

/** The consumer that is the ledger itself. */
const CONSUMER = "ledger";

/** How long an event may wait for what it corrects before a person has to look. */
export const PATIENCE_MS = 120_000;

/** What one round did, in events. */
export type Round = {
  /** Rows of the outbox that were read. */
  readonly read: number;
  readonly applied: number;
  /** Dealt with before: skipped. */
  readonly known: number;
  readonly waiting: number;
  readonly parked: number;
};

export type RelayOptions = {
  readonly stamps: Stamps;
  /** How many events are read at once. */
  readonly size?: number;
  readonly patience?: number;
};

/**
 * Delivers the next outbox events, then retries the waiting ones by subject. `read` is 0 when the relay has
 * reached the watermark.
 */
export async function relayRound(
  database: Database,
  { stamps, size = 1000, patience = PATIENCE_MS }: RelayOptions,
): Promise<Round> {
  const counts = { applied: 0, known: 0, waiting: 0, parked: 0 };
  const hand = async (rows: readonly OutboxRow[]) => {
    const events: Event[] = [];
    for (const row of rows) {
      const event = readEvent(row.payload);
      if (event !== undefined) {
        events.push(event);
        continue;
      }
      // It has no subject, so no other event waits behind it.
      await parkUnreadable(database, row, { payload: row.payload, now: stamps.now() });
      counts.parked += 1;
    }
    const deliveries = await deliverAll(database, events, { stampsFor: () => stamps, patience });
    for (const { tag } of deliveries) counts[tag] += 1;
  };
  const read = await relayBatch(database, { consumer: CONSUMER, size }, async (rows) => {
    const known = await deliveredAmong(database, rows);
    counts.known += known.size;
    await hand(rows.filter(({ event }) => !known.has(event)));
  });
  // The retry below counts this round's waiting events again.
  counts.waiting = 0;
  await hand(await waiting(database));
  return { read, ...counts };
}

/** Parses a payload. Returns undefined unless it is a valid event. */
export function readEvent(payload: string): Event | undefined {
  const decoded = eventSchema.safeParse(JSON.parse(payload));
  return decoded.success ? decoded.data : undefined;
}

async function deliveredAmong(
  database: Database,
  rows: readonly OutboxRow[],
): Promise<ReadonlySet<string>> {
  const found = await autocommit(database).query(
    "select event_id::text as event from deliveries where event_id = any($1::uuid[])",
    [rows.map(({ event }) => event)],
  );
  return new Set(found.map((row) => textOf(row, "event")));
}

async function waiting(database: Database): Promise<readonly OutboxRow[]> {
  const rows = await autocommit(database).query(`
      select
        event_id::text as event, group_id::text as "group", event_type as type,
        payload::text as payload
      from waiting_events
      order by subject, place_in_subject(event_type, payload), event_id`);
  return rows.map(outboxRowOf);
}
