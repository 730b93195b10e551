import { jsonDifferences } from "@receipts/formats/json/json-difference.ts";
import type { Event } from "@receipts/formats/ledger/events.ts";
import { eventSchema } from "@receipts/formats/ledger/events.ts";
import * as z from "zod";
import { isFact } from "../journal/build-postings.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { Database, Session } from "../store/database.ts";
import { textOf } from "../store/row.ts";
import { batchesOf } from "./batches.ts";
import { addFact, type Business, objection, priorEventId, readBusiness } from "./business.ts";
import { postingsOf } from "./consume.ts";
import { lockGroups } from "./deliver.ts";
import { groupOf } from "./event.ts";
import type { RecordProblem } from "./problem.ts";
import { type EncodedRow, rowsOf, writeFacts } from "./write-facts.ts";

/** `replayed`: this was recorded before and says the same. */
export type Recorded = "recorded" | "replayed";

export type Recording = Outcome<Recorded, RecordProblem>;

/** Writes a fact and its outbox event in one transaction. */
export async function record(database: Database, event: Event): Promise<Recording> {
  const [recording] = await recordAll(database, [event]);
  if (recording === undefined) throw new Error(`event ${event.id} has no outcome`);
  return recording;
}

/**
 * Records events in few transactions, with the same results as one by one. A refused event does not stop later
 * ones. A relay delivers each group's events in this order.
 */
export async function recordAll(
  database: Database,
  events: readonly Event[],
): Promise<readonly Recording[]> {
  const recordings: Recording[] = [];
  for (const batch of batchesOf(events, groupOf)) {
    // A batch without any valid postings needs no transaction.
    const prepared = batch.map(prepare);
    const unfit = prepared.flatMap(({ rows }) => (rows.ok ? [] : rows));
    if (unfit.length === batch.length) {
      recordings.push(...unfit);
      continue;
    }
    const recorded = await database.transaction("append", async (session) => {
      await lockGroups(session, batch.map(groupOf));
      return recordIn(session, prepared);
    });
    recordings.push(...recorded);
  }
  return recordings;
}

/** An event with the rows that would record it, or with the reason why it cannot become a journal. */
export type Prepared = {
  readonly event: Event;
  readonly rows: Outcome<readonly EncodedRow[], RecordProblem>;
};

/** Does the part of recording that needs no database. */
export function prepare(event: Event): Prepared {
  const lines = isFact(event) ? postingsOf(event) : undefined;
  return { event, rows: lines?.ok === false ? lines : done(rowsOf(event)) };
}

/** Records events in the caller's transaction, which holds the locks of their groups. */
export async function recordIn(
  session: Session,
  prepared: readonly Prepared[],
  declared?: Business["groups"],
): Promise<readonly Recording[]> {
  const events = prepared.map(({ event }) => event);
  const business = await readBusiness(session, events, declared);
  const told = await toldBefore(session, [
    ...events.map(({ id }) => id),
    ...events.flatMap((event) => priorEventId(business, event) ?? []),
  ]);
  const fresh: EncodedRow[] = [];
  const recordings = prepared.map(({ event, rows }): Recording => {
    if (!rows.ok) return rows;
    const prior = told.has(event.id) ? event.id : priorEventId(business, event);
    if (prior !== undefined) return sameFact(told.get(prior), event, prior);
    const problem = objection(business, event);
    if (problem !== undefined) return refused(problem);
    addFact(business, event);
    told.set(event.id, event);
    fresh.push(...rows.value);
    return done("recorded");
  });
  await writeFacts(session, fresh);
  return recordings;
}

/** Reads the unparsed payloads of these outbox events. The caller adds new events to the map. */
async function toldBefore(
  session: Session,
  ids: readonly string[],
): Promise<Map<string, Event | string>> {
  const rows = await session.query(
    `select event_id::text as event, payload::text as payload
     from outbox where event_id = any($1::uuid[])`,
    [ids],
  );
  return new Map(rows.map((row) => [textOf(row, "event"), textOf(row, "payload")]));
}

function sameFact(told: Event | string | undefined, event: Event, prior: string): Recording {
  if (told === undefined) throw new Error(`event ${prior} has a fact and no outbox row`);
  const stored = typeof told === "string" ? eventSchema.parse(JSON.parse(told)) : told;
  // A retry may come with a new event id and at another time.
  const comparable = { ...event, id: stored.id, at: stored.at };
  const [difference] = jsonDifferences(
    z.encode(eventSchema, stored),
    z.encode(eventSchema, comparable),
  );
  if (difference === undefined) return done("replayed");
  return refused({
    code: "told_differently",
    event: prior,
    field: difference.pointer,
    stored: difference.before ?? "nothing",
    offered: difference.after ?? "nothing",
  });
}
