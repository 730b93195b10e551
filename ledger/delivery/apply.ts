import type { Event, Events, Group } from "@receipts/formats/ledger/events.ts";
import type { Appended } from "../journal/append.ts";
import type { Stamps } from "../journal/stamps.ts";
import { stampsFor } from "../journal/stamps.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { attempt } from "../store/attempt.ts";
import type { Database, Session } from "../store/database.ts";
import { textOf } from "../store/row.ts";
import { batchesOf } from "./batches.ts";
import type { Business } from "./business.ts";
import type { Delivery, Handing, ParkReason, Waiting } from "./deliver.ts";
import { deliverAll, deliverIn, lockGroups } from "./deliver.ts";
import { groupOf, subjectOf } from "./event.ts";
import type { RecordProblem } from "./problem.ts";
import type { Prepared, Recording } from "./record.ts";
import { prepare, recordAll, recordIn } from "./record.ts";

/** The outcome of applying one event. */
export type Application = { readonly event: Event } & (
  | { readonly tag: "applied"; readonly journals: readonly Appended[] }
  /** Recorded, and set aside by the ledger for a person. */
  | { readonly tag: "parked"; readonly reason: ParkReason }
  /** Not taken: nothing was written. */
  | { readonly tag: "refused"; readonly problem: RecordProblem }
);

export type GroupProblem = {
  readonly code: "renamed";
  readonly id: string;
  readonly stored: string;
  readonly offered: string;
};

/**
 * Declares the groups of a file and applies its events, in few transactions and with the same results as one
 * by one: each is recorded with its outbox row and delivered to the ledger, as a relay would do it. An event
 * that is refused or parked does not stop the ones after it. `progress` receives the number of finished
 * events.
 */
export async function apply(
  database: Database,
  events: Events,
  { live, progress }: { readonly live: Stamps; readonly progress?: (done: number) => void },
): Promise<Outcome<readonly Application[], GroupProblem>> {
  const declared = await declareGroups(database, events.groups);
  if (!declared.ok) return declared;
  const stamps = stampsFor(events, live);
  const applications: Application[] = [];
  const members = new Map(
    events.groups.map((group) => [group.id, new Set(group.members.map(({ id }) => id))]),
  );
  const batches = batchesOf(events.events, subjectOf);
  let next: readonly Prepared[] | undefined;
  for (const [index, batch] of batches.entries()) {
    const prepared = next ?? batch.map(prepare);
    next = undefined;
    const meanwhile = () => {
      next ??= batches[index + 1]?.map(prepare);
    };
    applications.push(
      ...(await applyBatch(database, prepared, {
        stampsFor: stamps,
        patience: 0,
        meanwhile,
        members,
      })),
    );
    progress?.(applications.length);
  }
  return done(applications);
}

/** Groups per transaction. Each takes a lock, and a server's lock table is limited. */
const GROUPS_MAX = 100;

/** Adds new groups and members. Refuses one that is stored under another name. */
export async function declareGroups(
  database: Database,
  groups: readonly Group[],
): Promise<Outcome<undefined, GroupProblem>> {
  for (let at = 0; at < groups.length; at += GROUPS_MAX) {
    const batch = groups.slice(at, at + GROUPS_MAX);
    const declared = await attempt(database, "append", (session) => declareIn(session, batch));
    if (!declared.ok) return declared;
  }
  return done(undefined);
}

/** Applies a batch in one transaction. If the database refuses it, bisects to find the offending event. */
async function applyBatch(
  database: Database,
  prepared: readonly Prepared[],
  handing: Handing & { readonly members: Business["groups"] },
): Promise<readonly Application[]> {
  const events = prepared.map(({ event }) => event);
  const applied = await attempt(database, "append", async (session) => {
    await lockGroups(session, events.map(groupOf));
    const recordings = await recordIn(session, prepared, handing.members);
    const recorded = events.filter((_, index) => recordings[index]?.ok);
    const delivered = await deliverIn(session, recorded, handing);
    if (!delivered.ok) return delivered;
    const deliveries = delivered.value.values();
    return done(
      events.map((event, index) => {
        const recording = recordings[index];
        const delivery = recording?.ok ? deliveries.next().value : undefined;
        return applicationOf(event, recording, delivery);
      }),
    );
  });
  if (applied.ok) return applied.value;
  const [alone, ...others] = events;
  if (alone !== undefined && others.length === 0) {
    const [recording] = await recordAll(database, [alone]);
    const [delivery] = await deliverAll(database, [alone], handing);
    return [applicationOf(alone, recording, delivery)];
  }
  const half = events.length >> 1;
  return [
    ...(await applyBatch(database, prepared.slice(0, half), handing)),
    ...(await applyBatch(database, prepared.slice(half), handing)),
  ];
}

function applicationOf(
  event: Event,
  recording: Recording | undefined,
  delivery: Delivery | Waiting | undefined,
): Application {
  if (recording?.ok === false) return { event, tag: "refused", problem: recording.problem };
  if (delivery === undefined || delivery.tag === "waiting") {
    throw new Error(`event ${event.id} has no outcome`);
  }
  return { event, ...delivery };
}

async function declareIn(
  session: Session,
  groups: readonly Group[],
): Promise<Outcome<undefined, GroupProblem>> {
  const names = groups.map(({ id, name }) => ({ group: id, id, name }));
  const members = groups.flatMap(({ id: group, members: own }) =>
    own.map(({ id, name }) => ({ group, id, name })),
  );
  await lockGroups(
    session,
    groups.map(({ id }) => id),
  );
  await session.query(
    `insert into groups select * from unnest($1::uuid[], $2::text[])
     on conflict (group_id) do nothing`,
    [names.map(({ id }) => id), names.map(({ name }) => name)],
  );
  await session.query(
    `insert into members select * from unnest($1::uuid[], $2::uuid[], $3::text[])
     on conflict (group_id, member_id) do nothing`,
    columnsOf(members),
  );
  const [renamed] = await session.query(
    `select declared.id::text as id, coalesce(g.name, m.name) as stored, declared.name as offered
     from unnest($1::uuid[], $2::uuid[], $3::text[]) with ordinality as declared (group_id, id, name, at)
     left join groups as g on g.group_id = declared.id and declared.group_id = declared.id
     left join members as m on m.group_id = declared.group_id and m.member_id = declared.id
     where coalesce(g.name, m.name) <> declared.name
     order by declared.at
     limit 1`,
    columnsOf([...names, ...members]),
  );
  if (renamed === undefined) return done(undefined);
  return refused({
    code: "renamed",
    id: textOf(renamed, "id"),
    stored: textOf(renamed, "stored"),
    offered: textOf(renamed, "offered"),
  });
}

type Named = { readonly group: string; readonly id: string; readonly name: string };

function columnsOf(named: readonly Named[]): readonly (readonly string[])[] {
  return [
    named.map(({ group }) => group),
    named.map(({ id }) => id),
    named.map(({ name }) => name),
  ];
}
