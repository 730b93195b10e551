import type { Event } from "@receipts/formats/ledger/events.ts";
import { MINOR_MAX } from "@receipts/formats/ledger/minor.ts";
import type { Appended, AppendProblem } from "../journal/append.ts";
import { appendStamped } from "../journal/append-all.ts";
import type { Stamps } from "../journal/stamps.ts";
import { journalsWithKeys } from "../journal/stored-journal.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { attempt } from "../store/attempt.ts";
import type { Database, Session } from "../store/database.ts";
import { batchesOf } from "./batches.ts";
import type { ConsumeProblem, Made } from "./consume.ts";
import { appendedOf, journalsFor, keysFor } from "./consume.ts";
import { groupOf } from "./event.ts";
import { blocking, hold, readHolding, release, writeHolding } from "./hold.ts";

/** Why an event is not in the ledger yet. */
export type ParkReason =
  | ConsumeProblem
  /** An earlier event about the same thing is not in the ledger: nothing may overtake it. */
  | {
      readonly code: "waits_behind";
      readonly event: string;
      /** Whether the earlier one is parked; otherwise it is still being tried again. */
      readonly parked: boolean;
    };

export type Delivery =
  | { readonly tag: "applied"; readonly journals: readonly Appended[] }
  | { readonly tag: "parked"; readonly reason: ParkReason };

/** To be tried again: what it corrects may still be on its way. */
export type Waiting = { readonly tag: "waiting"; readonly reason: ParkReason };

/** Options for delivering events. */
export type Handing = {
  /** Returns an event's stamps. Called again when a rolled-back batch is retried. */
  readonly stampsFor: (event: Event) => Stamps;
  /** Milliseconds for which an event is tried again while what it corrects may come; 0: it is parked at once. */
  readonly patience: number;
  /** Called once the journals are sent, so that the caller can compute while the server appends them. */
  readonly meanwhile?: () => void;
};

/** Delivers one event: appends its journals, or parks it if the ledger cannot take it. */
export async function deliver(database: Database, event: Event, stamps: Stamps): Promise<Delivery> {
  const delivery = await deliverPatiently(database, event, stamps, 0);
  if (delivery.tag === "waiting")
    throw new Error(`event ${event.id} is waiting although waiting is disabled`);
  return delivery;
}

/**
 * Like `deliver`, but a correction that arrives before its original waits for `patience` milliseconds from its
 * first delivery before it is parked. A dropped event makes no journals.
 */
export async function deliverPatiently(
  database: Database,
  event: Event,
  stamps: Stamps,
  patience: number,
): Promise<Delivery | Waiting> {
  const [delivery] = await deliverAll(database, [event], { stampsFor: () => stamps, patience });
  if (delivery === undefined) throw new Error(`event ${event.id} has no outcome`);
  return delivery;
}

/**
 * Delivers events in few transactions, with the same results as one by one. If the database refuses a batch,
 * as on overflow, bisection finds the one event to hold.
 */
export async function deliverAll(
  database: Database,
  events: readonly Event[],
  handing: Handing,
): Promise<readonly (Delivery | Waiting)[]> {
  const deliveries: (Delivery | Waiting)[] = [];
  // The events are in the outbox already, so the order of their ids does not matter.
  for (const batch of batchesOf(events, ({ id }) => id)) {
    deliveries.push(...(await deliverBatch(database, batch, handing)));
  }
  return deliveries;
}

async function deliverBatch(
  database: Database,
  events: readonly Event[],
  handing: Handing,
): Promise<readonly (Delivery | Waiting)[]> {
  const delivered = await attempt(database, "append", async (session) => {
    await lockGroups(session, events.map(groupOf));
    return deliverIn(session, events, handing);
  });
  if (delivered.ok) return delivered.value;
  const [alone, ...others] = events;
  if (alone !== undefined && others.length === 0) {
    return [await holdAlone(database, alone, { ...handing, reason: delivered.problem })];
  }
  const half = events.length >> 1;
  return [
    ...(await deliverBatch(database, events.slice(0, half), handing)),
    ...(await deliverBatch(database, events.slice(half), handing)),
  ];
}

/**
 * Locks groups in sorted order, to avoid deadlocks. Call it before any write: see lock_group. Also makes the
 * planner use indexes, so that a plan cached while the tables were small stays good.
 */
export async function lockGroups(session: Session, groups: readonly string[]): Promise<void> {
  const settings = `, set_config('plan_cache_mode', 'force_generic_plan', true),
    set_config('enable_seqscan', 'off', true), set_config('enable_hashjoin', 'off', true),
    set_config('enable_mergejoin', 'off', true)`;
  await session.query(
    `select lock_group(of_group)${session.isJoined ? "" : settings}
     from unnest($1::uuid[]) as of_group`,
    [[...new Set(groups)].sort()],
  );
}

/**
 * Hands events over in the caller's transaction, which holds the locks of their groups. Refuses when the
 * database would not take the journals: then the transaction can only be rolled back.
 */
export async function deliverIn(
  session: Session,
  events: readonly Event[],
  { stampsFor, patience, meanwhile }: Handing,
): Promise<Outcome<readonly (Delivery | Waiting)[], AppendProblem>> {
  const holding = await readHolding(session, events);
  const journals = new Map(await journalsWithKeys(session, events.flatMap(keysFor)));
  const fresh: Made[] = [];
  const taken: Acknowledged[] = [];
  const deliveries: (Delivery | Waiting)[] = [];
  for (const event of events) {
    if (holding.dropped.has(event.id)) {
      deliveries.push({ tag: "applied", journals: [] });
      continue;
    }
    const stamps = stampsFor(event);
    const blocked = blocking(holding, event);
    const made = blocked === undefined ? journalsFor(event, journals, stamps) : refused(blocked);
    if (!made.ok) {
      const reason = made.problem;
      deliveries.push({
        tag: hold(holding, event, { reason, now: stamps.now(), patience }),
        reason,
      });
      continue;
    }
    for (const each of made.value.filter(({ replayed }) => !replayed)) {
      fresh.push(each);
      journals.set(each.draft.key, { ...each.draft, journal: each.journal });
    }
    taken.push({ event, now: stamps.now() });
    release(holding, event);
    deliveries.push({ tag: "applied", journals: made.value.map(appendedOf) });
  }
  const narrow =
    fresh.length > 1 && events.length > 1 ? await overflowRisk(session, fresh) : undefined;
  if (narrow !== undefined) return refused(narrow);
  const [appended] = await Promise.all([
    appendStamped(session, fresh),
    Promise.resolve().then(meanwhile),
  ]);
  if (!appended.ok) return appended;
  await acknowledge(session, taken);
  await writeHolding(session, holding);
  return done(deliveries);
}

/**
 * Returns an overflow problem if a balance could leave its range partway through the batch, which the batch's
 * total would hide. The caller then splits the batch.
 */
async function overflowRisk(
  session: Session,
  journals: readonly Made[],
): Promise<AppendProblem | undefined> {
  const amounts = journals.flatMap(({ draft }) => draft.lines.map(({ amount }) => amount));
  const moved = amounts.reduce<bigint>((sum, each) => sum + (each < 0n ? -each : each), 0n);
  const problem = { code: "overflow", member: "", currency: "", amount: moved } as const;
  if (moved > MINOR_MAX) return problem;
  const rows = await session.query(
    `select from balances
     where group_id = any($1::uuid[]) and amount_minor not between -$2::bigint and $2::bigint
     limit 1`,
    [[...new Set(journals.map(({ draft }) => draft.group))], MINOR_MAX - moved],
  );
  return rows.length === 0 ? undefined : problem;
}

/** Holds an event whose journals the database refused. */
function holdAlone(
  database: Database,
  event: Event,
  { reason, stampsFor, patience }: Handing & { readonly reason: ParkReason },
): Promise<Delivery | Waiting> {
  return database.transaction("append", async (session) => {
    await lockGroups(session, [event.group]);
    const holding = await readHolding(session, [event]);
    const tag = hold(holding, event, { reason, now: stampsFor(event).now(), patience });
    await writeHolding(session, holding);
    return { tag, reason };
  });
}

type Acknowledged = { readonly event: Event; readonly now: string };

async function acknowledge(session: Session, taken: readonly Acknowledged[]): Promise<void> {
  if (taken.length === 0) return;
  await session.query(
    `insert into deliveries
     select * from unnest($1::uuid[], $2::uuid[], $3::timestamptz[])
     on conflict (event_id) do nothing`,
    [
      taken.map(({ event }) => event.id),
      taken.map(({ event }) => event.group),
      taken.map(({ now }) => now),
    ],
  );
}
