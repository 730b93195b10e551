import type { Event, Events } from "@receipts/formats/ledger/events.ts";
import { failed } from "../api/result.ts";
import { apply } from "../delivery/apply.ts";
import type { Delivery } from "../delivery/deliver.ts";
import { deliver } from "../delivery/deliver.ts";
import { membersOf, payloadText } from "../delivery/event.ts";
import type { RecordProblem } from "../delivery/problem.ts";
import type { Stamps } from "../journal/stamps.ts";
import { stampsFrom } from "../journal/stamps.ts";
import { seededBits } from "../journal/uuidv7.ts";
import { done } from "../outcome.ts";
import { readBook } from "../reads/book.ts";
import type { Database, Session } from "../store/database.ts";
import { within } from "../store/within.ts";
import type { Result, WriteOptions, WriteResult } from "../types.ts";
import { entryText, logsOf } from "./entries.ts";
import type { Guessing } from "./find-name.ts";
import { findName } from "./find-name.ts";
import type { KnownGroup } from "./groups.ts";
import { findGroup } from "./groups.ts";
import { plainWords } from "./plain-words.ts";
import type { Find } from "./portions.ts";
import { previewing } from "./preview.ts";
import { idsFrom } from "./seeded-ids.ts";

/** The context in which a verb builds its events. */
export type WriteContext = {
  readonly session: Session;
  readonly group: KnownGroup;
  readonly find: Find;
  /** Returns the common event fields. `purpose` distinguishes the events of one call. */
  readonly fact: (purpose: string) => Promise<Pick<Event, "id" | "at" | "group">>;
  /** Derives an id from the seed, so that a retry gets the same one. */
  readonly newId: (purpose: string) => Promise<string>;
  readonly today: string;
};

type EventsOf = (context: WriteContext) => Promise<Result<readonly Event[]>>;

/**
 * Records and delivers a group's events atomically, and returns their log entries. A preview is rolled back. A
 * retry with the same seed adds nothing.
 */
export function recordEntry(
  database: Database,
  group: string | undefined,
  writing: WriteOptions,
  eventsOf: EventsOf,
): Promise<Result<WriteResult>> {
  return previewing(database, "append", writing, async (session, guessing) => {
    const found = await findGroup(session, group, guessing);
    if (!found.ok) return found;
    return recordIn(session, found.value, { writing, guessing, eventsOf });
  });
}

async function recordIn(
  session: Session,
  group: KnownGroup,
  {
    writing: { at, seed },
    guessing,
    eventsOf,
  }: {
    readonly writing: WriteOptions;
    readonly guessing: Guessing | undefined;
    readonly eventsOf: EventsOf;
  },
): Promise<Result<Omit<WriteResult, "guesses">>> {
  // Lock before any write, and before reading what the events build on: see lock_group.
  await session.query("select lock_group($1::uuid)", [group.id]);
  const moment = Date.parse(at);
  const now = new Date(moment).toISOString();
  const newId = idsFrom(seed);
  const events = await eventsOf({
    session,
    group,
    find: (typed) => findName(typed, { among: group.members, within: group.name, guessing }),
    fact: async (purpose) => ({ id: await newId(`event ${purpose}`), at: now, group: group.id }),
    newId,
    today: now.slice(0, 10),
  });
  if (!events.ok) return events;
  const gone = events.value.flatMap((event) => goneBefore(event, group));
  if (gone[0] !== undefined) return gone[0];
  const stamps = stampsFrom(() => moment, seededBits(seed));
  const journals = await applied(within(session), events.value, { group, stamps });
  if (!journals.ok) return journals;
  const book = await readBook(within(session), { group: group.id, journals: journals.value });
  const entries = logsOf(book).flatMap((log) => log.entries);
  return done({ group: group.name, text: entries.map(entryText).join("\n"), entries });
}

/** Returns a problem for each named member who left before the event's date. */
function goneBefore(event: Event, { name, members }: KnownGroup): readonly Result<never>[] {
  const named = membersOf(event);
  return members.flatMap(({ id, name: who, left }) => {
    if (left === undefined || !named.includes(id)) return [];
    if (!("date" in event) || event.date <= left) return [];
    const back = `\`evenly group add ${name} ${who}\` adds them again`;
    return [failed("left", `${who} left ${name} on ${left}: ${back}`, who)];
  });
}

/** Applies events and returns the ids of their journals. */
async function applied(
  database: Database,
  events: readonly Event[],
  { group, stamps }: { readonly group: KnownGroup; readonly stamps: Stamps },
): Promise<Result<readonly string[]>> {
  const facts: Events = { schema: "evenly.events/2", groups: [], events: [...events] };
  const outcome = await apply(database, facts, { live: stamps });
  if (!outcome.ok) throw new Error(`${outcome.problem.code} in a write that declares no groups`);
  const journals: string[] = [];
  for (const application of outcome.value) {
    if (application.tag === "applied") {
      journals.push(...application.journals.map(({ journal }) => journal));
      continue;
    }
    const { event } = application;
    if (application.tag === "refused" && hasOnlyOutboxRow(application.problem)) {
      const delivery = await recordInOutbox(database, event, stamps);
      if (delivery.tag === "applied") {
        journals.push(...delivery.journals.map(({ journal }) => journal));
        continue;
      }
    }
    const problem = application.tag === "refused" ? application.problem : application.reason;
    return failed(problem.code, plainWords(problem, event, group), event.id);
  }
  return done(journals);
}

/** Returns whether the corrected entry has no application row, as when SQL wrote only its outbox event. */
function hasOnlyOutboxRow(problem: RecordProblem): boolean {
  if (problem.code === "not_there") return true;
  return problem.code === "version_conflict" && problem.current === null;
}

/** Writes and delivers an outbox event without an application row. */
async function recordInOutbox(database: Database, event: Event, stamps: Stamps): Promise<Delivery> {
  await database.transaction("append", (session) =>
    session.query(
      `insert into outbox (event_id, group_id, event_type, payload)
       values ($1::uuid, $2::uuid, $3, $4::jsonb) on conflict (event_id) do nothing`,
      [event.id, event.group, event.type, payloadText(event)],
    ),
  );
  return deliver(database, event, stamps);
}
