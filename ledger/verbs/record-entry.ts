import type { BookGroup } from "@receipts/formats/ledger/book.ts";
import type { Event, Events } from "@receipts/formats/ledger/events.ts";
import { failed } from "../api/result.ts";
import { apply } from "../delivery/apply.ts";
import type { Delivery } from "../delivery/deliver.ts";
import { deliver } from "../delivery/deliver.ts";
import { payloadText } from "../delivery/event.ts";
import type { RecordProblem } from "../delivery/problem.ts";
import type { Appended } from "../journal/append.ts";
import type { Stamps } from "../journal/stamps.ts";
import { stampsFrom } from "../journal/stamps.ts";
import { seededBits } from "../journal/uuidv7.ts";
import { done } from "../outcome.ts";
import { readBook } from "../reads/book.ts";
import type { Database, Session } from "../store/database.ts";
import { within } from "../store/within.ts";
import type { Result, WriteOptions, WriteResult } from "../types.ts";
import { entryText, logOf } from "./entries.ts";
import type { Guessing } from "./find-name.ts";
import { findName } from "./find-name.ts";
import type { KnownGroup } from "./groups.ts";
import { currenciesOf, findGroup } from "./groups.ts";
import { checkPresence, checkWriteOff, formerMemberWarnings } from "./mistakes.ts";
import { plainWords } from "./plain-words.ts";
import type { Find } from "./portions.ts";
import { previewing, type Summary } from "./preview.ts";
import type { AmountContext } from "./read-amount.ts";
import { idsFrom } from "./seeded-ids.ts";

/** The context in which a verb builds its events. */
export type WriteContext = {
  readonly session: Session;
  readonly group: KnownGroup;
  readonly writing: WriteOptions;
  readonly find: Find;
  /** Returns the common event fields. `purpose` distinguishes the events of one call. */
  readonly fact: (purpose: string) => Promise<Pick<Event, "id" | "at" | "group">>;
  /** Derives an id from the seed, so that a retry gets the same one. */
  readonly newId: (purpose: string) => Promise<string>;
  readonly today: string;
};

/** The context of a verb that reads an amount. */
export type EntryContext = WriteContext & AmountContext;

type EventsOf = (context: EntryContext) => Promise<Result<readonly Event[]>>;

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
    const context = await lockedContext(session, found.value, { writing, guessing });
    const doubts: string[] = [];
    const currencies = await currenciesOf(session, found.value.id);
    const events = await eventsOf({ ...context, currencies, warn: (it) => doubts.push(it) });
    if (!events.ok) return events;
    const present = checkPresence(events.value, context.group);
    if (!present.ok) return present;
    const written = await applyEvents(context, events.value);
    if (!written.ok) return written;
    const { warnings, ...described } = summaryOf(written.value, context.group);
    const summary = { ...described, warnings: [...doubts, ...warnings] };
    const writeOff = events.value.at(-1);
    if (writeOff?.type !== "write_off.recorded" || written.value.isRetry) return done(summary);
    const checked = checkWriteOff(writeOff, written.value.book, context.group);
    if (!checked.ok) return checked;
    return done({ ...summary, warnings: [...checked.value, ...summary.warnings] });
  });
}

/** Locks the group. Call it before any write, and before reading what the events build on: see lock_group. */
export async function lockedContext(
  session: Session,
  group: KnownGroup,
  {
    writing,
    guessing,
  }: { readonly writing: WriteOptions; readonly guessing?: Guessing | undefined },
): Promise<WriteContext> {
  await session.query("select lock_group($1::uuid)", [group.id]);
  const now = new Date(writing.at).toISOString();
  const newId = idsFrom(writing.seed);
  const among = group.members.filter(({ isRemoved }) => !isRemoved);
  return {
    session,
    group,
    writing,
    find: (typed) => findName(typed, { among, within: group.name, guessing }),
    fact: async (purpose) => ({ id: await newId(`event ${purpose}`), at: now, group: group.id }),
    newId,
    today: now.slice(0, 10),
  };
}

/** Records events that repeat earlier data, as an undo or an import does, and so need no checks for typing mistakes. */
export async function recordEvents(
  context: WriteContext,
  events: readonly Event[],
  progress: Progress = () => undefined,
): Promise<Result<Summary>> {
  const written = await applyEvents(context, events, progress);
  return written.ok ? done(summaryOf(written.value, context.group)) : written;
}

/** Receives the number of events applied so far. */
type Progress = (count: number) => void;

/** `book` has the journals of one write, and the group's balances after it. */
type Written = { readonly book: BookGroup; readonly isRetry: boolean };

async function applyEvents(
  { session, group, writing: { at, seed } }: WriteContext,
  events: readonly Event[],
  progress: Progress = () => undefined,
): Promise<Result<Written>> {
  const moment = Date.parse(at);
  const stamps = stampsFrom(() => moment, seededBits(seed));
  const appended = await applied(within(session), events, { group, stamps, progress });
  if (!appended.ok) return appended;
  const journals = appended.value.map(({ journal }) => journal);
  const [book] = (await readBook(within(session), { group: group.id, journals })).groups;
  if (book === undefined) throw new Error(`group ${group.id} is missing from its book`);
  return done({ book, isRetry: appended.value.some(({ replayed }) => replayed) });
}

function summaryOf({ book, isRetry }: Written, group: KnownGroup): Summary {
  const entries = logOf(book).entries;
  const warnings = isRetry ? [] : formerMemberWarnings(book, group);
  return { group: group.name, text: entries.map(entryText).join("\n"), entries, warnings };
}

/** Applies events and returns their journals. */
async function applied(
  database: Database,
  events: readonly Event[],
  {
    group,
    stamps,
    progress,
  }: { readonly group: KnownGroup; readonly stamps: Stamps; readonly progress: Progress },
): Promise<Result<readonly Appended[]>> {
  const facts: Events = { schema: "evenly.events/2", groups: [], events: [...events] };
  const outcome = await apply(database, facts, { live: stamps, progress });
  if (!outcome.ok) throw new Error(`${outcome.problem.code} in a write that declares no groups`);
  const journals: Appended[] = [];
  for (const application of outcome.value) {
    if (application.tag === "applied") {
      journals.push(...application.journals);
      continue;
    }
    const { event } = application;
    if (application.tag === "refused" && hasOnlyOutboxRow(application.problem)) {
      const delivery = await recordInOutbox(database, event, stamps);
      if (delivery.tag === "applied") {
        journals.push(...delivery.journals);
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
