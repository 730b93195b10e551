import type { Event } from "@receipts/formats/ledger/events.ts";
import type { Database, Session } from "../store/database.ts";
import { countOf, textOf, truthOf } from "../store/row.ts";
import type { ParkReason } from "./deliver.ts";
import { payloadText, placeOf, subjectOf } from "./event.ts";

/** An event that is not in the ledger yet: tried again, or parked for a person. */
type Held = {
  readonly event: string;
  readonly subject: string;
  readonly place: number;
  readonly parked: boolean;
  /** When it was first handed over, or parked. */
  readonly since: string;
  /** The change to write; undefined while the stored row is up to date. */
  readonly news?: { readonly of: Event; readonly reason: ParkReason };
};

/** The held and dropped events for a batch, including the transaction's changes so far. */
export type Holding = {
  readonly held: Map<string, Held>;
  readonly dropped: ReadonlySet<string>;
  /** Ids to delete from `waiting_events` and `parked_events`. */
  readonly released: { readonly waiting: Set<string>; readonly parked: Set<string> };
};

const heldQuery = `
  select
    event_id::text as event, subject, place_in_subject(event_type, payload) as place, parked,
    to_char(since at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') as since
  from (
    select event_id, subject, event_type, payload, since, false as parked
    from waiting_events where subject = any($1::text[]) or event_id = any($2::uuid[])
    union all
    select event_id, subject, event_type, payload, since, true
    from parked_events where subject = any($1::text[]) or event_id = any($2::uuid[])
  ) as held
  union all
  select event_id::text, '', 0, true, '' from dropped_events where event_id = any($2::uuid[])`;

/** Reads the held events that share a subject with these events, and which of these were dropped. */
export async function readHolding(session: Session, events: readonly Event[]): Promise<Holding> {
  const rows = await session.query(heldQuery, [
    [...new Set(events.map(subjectOf))],
    events.map(({ id }) => id),
  ]);
  const isDrop = (subject: string) => subject === "";
  return {
    // An event in both tables counts as parked: parked rows sort last and win.
    held: new Map(
      rows
        .map((row) => ({
          event: textOf(row, "event"),
          subject: textOf(row, "subject"),
          place: countOf(row, "place"),
          parked: truthOf(row, "parked"),
          since: textOf(row, "since"),
        }))
        .filter(({ subject }) => !isDrop(subject))
        .sort((a, b) => Number(a.parked) - Number(b.parked))
        .map((held) => [held.event, held]),
    ),
    dropped: new Set(
      rows.filter((row) => isDrop(textOf(row, "subject"))).map((row) => textOf(row, "event")),
    ),
    released: { waiting: new Set(), parked: new Set() },
  };
}

/** Returns a reason to wait if an earlier event of the same subject is held. */
export function blocking({ held }: Holding, event: Event): ParkReason | undefined {
  if (held.size === 0) return undefined;
  const subject = subjectOf(event);
  const [first] = [...held.values()]
    .filter((each) => each.subject === subject && each.event !== event.id)
    .filter(({ place }) => place < placeOf(event))
    .sort((a, b) => a.place - b.place || (a.event < b.event ? -1 : 1));
  return first && { code: "waits_behind", event: first.event, parked: first.parked };
}

/**
 * Holds an event that the ledger could not take: waiting while a retry may succeed, then parked. A parked
 * event never goes back to waiting.
 */
export function hold(
  { held, released }: Holding,
  event: Event,
  { reason, now, patience }: { reason: ParkReason; now: string; patience: number },
): "waiting" | "parked" {
  const before = held.get(event.id);
  const isParked = before?.parked === true;
  const since = before?.since ?? now;
  const age = Date.parse(now) - Date.parse(since);
  const waits = !isParked && mayHelp(reason, patience > 0, age < patience);
  if (before !== undefined && !waits) released.waiting.add(event.id);
  held.set(event.id, {
    event: event.id,
    subject: subjectOf(event),
    place: placeOf(event),
    parked: !waits,
    since: waits || isParked ? since : now,
    news: { of: event, reason },
  });
  return waits ? "waiting" : "parked";
}

/** Forgets that an event was held: the ledger has it. */
export function release({ held, released }: Holding, event: Event): void {
  if (!held.delete(event.id)) return;
  released.waiting.add(event.id);
  released.parked.add(event.id);
}

/** Returns whether waiting may help. An event behind a waiting event waits as long as that one does. */
function mayHelp(reason: ParkReason, patient: boolean, young: boolean): boolean {
  if (reason.code === "predecessor_missing") return young;
  return reason.code === "waits_behind" && !reason.parked && patient;
}

/** Writes the changes to the waiting and parked events. */
export async function writeHolding(session: Session, { held, released }: Holding): Promise<void> {
  for (const [table, events] of [
    ["waiting_events", released.waiting],
    ["parked_events", released.parked],
  ] as const) {
    if (events.size === 0) continue;
    await session.query(`delete from ${table} where event_id = any($1::uuid[])`, [[...events]]);
  }
  const news = [...held.values()].filter((each) => each.news !== undefined);
  for (const table of ["waiting_events", "parked_events"] as const) {
    const own = news.filter(({ parked }) => parked === (table === "parked_events"));
    if (own.length > 0) await insertHeld(session, table, own.map(rowOf));
  }
}

type HeldRow = {
  readonly event: string;
  readonly group: string;
  readonly subject: string;
  readonly type: string;
  readonly payload: string;
  readonly reason: string;
  readonly since: string;
};

function rowOf({ event, subject, since, news }: Held): HeldRow {
  if (news === undefined) throw new Error(`event ${event} has no new hold reason`);
  const { of, reason } = news;
  const { group, type } = of;
  return { event, group, subject, type, payload: payloadText(of), reason: reason.code, since };
}

async function insertHeld(
  session: Session,
  table: "waiting_events" | "parked_events",
  rows: readonly HeldRow[],
): Promise<void> {
  await session.query(
    `insert into ${table} (event_id, group_id, subject, event_type, payload, reason, since)
     select event_id, group_id, subject, event_type, payload::jsonb, reason, since
     from unnest(
       $1::uuid[], $2::uuid[], $3::text[], $4::text[], $5::text[], $6::text[], $7::timestamptz[]
     ) as held (event_id, group_id, subject, event_type, payload, reason, since)
     on conflict (event_id) do update set reason = excluded.reason`,
    [
      rows.map(({ event }) => event),
      rows.map(({ group }) => group),
      rows.map(({ subject }) => subject),
      rows.map(({ type }) => type),
      rows.map(({ payload }) => payload),
      rows.map(({ reason }) => reason),
      rows.map(({ since }) => since),
    ],
  );
}

/** Parks an outbox row whose payload is not a valid event. */
export async function parkUnreadable(
  database: Database,
  row: { readonly event: string; readonly group: string; readonly type: string },
  { payload, now }: { readonly payload: string; readonly now: string },
): Promise<void> {
  await database.transaction("append", async (session) => {
    await session.query("select lock_group($1::uuid)", [row.group]);
    const held = {
      ...row,
      subject: `event:${row.event}`,
      payload,
      reason: "unreadable",
      since: now,
    };
    await insertHeld(session, "parked_events", [held]);
  });
}
