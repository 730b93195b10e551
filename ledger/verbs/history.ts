import type { Event } from "@receipts/formats/ledger/events.ts";
import { subjectId } from "../delivery/event.ts";
import { readEvent } from "../delivery/relay.ts";
import { isFact } from "../journal/build-postings.ts";
import type { Row, Session } from "../store/database.ts";
import { textOf, wholeOf } from "../store/row.ts";
import { type Note, noteTypes, readNote } from "./notes.ts";
import { restoredId, stemOf } from "./seeded-ids.ts";

type Recorded = {
  /** The event's id. */
  readonly id: string;
  /** Equal for all events that one command wrote. */
  readonly command: string;
  /** Orders outbox rows by the time of writing, then by transaction. Only used to place notes between entries. */
  readonly written: bigint;
};

/** An entry of the log. */
export type EntryStep = Recorded & {
  readonly kind: "entry";
  readonly number: number;
  readonly event: Event;
};

export type NoteStep = Recorded & { readonly kind: "note"; readonly note: Note };

/** An entry that a newer version of evenly wrote. */
type UnreadableStep = Recorded & { readonly kind: "unreadable"; readonly number: number };

export type Step = EntryStep | NoteStep | UnreadableStep;

/**
 * The entries about one expense, payment, write-off or exchange, oldest first: its creation, edits, deletions and
 * restorations.
 */
export type Thread = readonly EntryStep[];

/** Everything that was recorded in a group. */
export type History = {
  /** Oldest first. */
  readonly steps: readonly Step[];
  readonly threads: readonly Thread[];
  /** Finds the thread of an expense, payment, write-off or exchange by any id that it has had. */
  readonly threadOf: (subject: string) => Thread | undefined;
  /** Returns false for an event that `undo` reversed or wrote. */
  readonly isInEffect: (step: Step) => boolean;
};

/** A command is one transaction. Its events share a timestamp, unless an application joined several commands. */
const recordedColumns = `
  o.event_id::text as id, o.payload::text as payload,
  o.epoch || ' ' || o.inserted_xid as transaction, coalesce(o.payload ->> 'at', '') as at,
  (extract(epoch from o.written_at) * 1000)::bigint as written, o.inserted_xid::text as xid`;

/** An edit makes two journals, and the log shows the number of the second. */
const entriesQuery = `
  select j.number, ${recordedColumns}
  from (
    select event_id, max(sequence)::bigint as number
    from journals where group_id = $1::uuid group by event_id
  ) as j
  join outbox as o using (event_id)
  order by j.number`;

const notesQuery = `
  select ${recordedColumns}
  from outbox as o
  where o.group_id = $1::uuid and o.event_type = any($2::text[])
  order by o.written_at, o.epoch, o.inserted_xid, o.event_id`;

/** Reads a group's history. The caller holds the group's lock. */
export async function readHistory(session: Session, group: string): Promise<History> {
  const entries = (await session.query(entriesQuery, [group])).map(entryOf);
  const notes = (await session.query(notesQuery, [group, noteTypes])).flatMap(noteOf);
  const cancelled = new Set(
    notes.flatMap(({ note }) =>
      note.type === "command.undone" ? [note.id, ...note.undone, ...note.events] : [],
    ),
  );
  const bySubject = await threadsOf(entries.filter((step) => step.kind === "entry"));
  return {
    steps: merged(entries, notes),
    threads: [...new Set(bySubject.values())],
    threadOf: (subject) => bySubject.get(subject),
    isInEffect: ({ id }) => !cancelled.has(id),
  };
}

/** Returns whether an event has the timestamp that imports give when they know only a row's date. */
export function isAtMidnight(at: string): boolean {
  return at.endsWith("T00:00:00.000Z");
}

function recordedOf(row: Row): Recorded {
  const at = textOf(row, "at");
  // Imports of release 0.2.0 stamped each event with its own date.
  const command = `${textOf(row, "transaction")} ${isAtMidnight(at) ? "" : at}`;
  const written = (wholeOf(row, "written") << 64n) + BigInt(textOf(row, "xid"));
  return { id: textOf(row, "id"), command, written };
}

function entryOf(row: Row): EntryStep | UnreadableStep {
  const common = { ...recordedOf(row), number: Number(wholeOf(row, "number")) };
  const event = readEvent(textOf(row, "payload"));
  return event === undefined
    ? { kind: "unreadable", ...common }
    : { kind: "entry", ...common, event };
}

function noteOf(row: Row): readonly NoteStep[] {
  const note = readNote(textOf(row, "payload"));
  return note === undefined ? [] : [{ kind: "note", ...recordedOf(row), note }];
}

/** Inserts each note before the first entry that was written after it. Entries keep the order of the log. */
function merged(entries: readonly Step[], notes: readonly NoteStep[]): readonly Step[] {
  const steps: Step[] = [];
  let next = 0;
  for (const entry of entries) {
    for (let note = notes[next]; note && note.written < entry.written; note = notes[next]) {
      steps.push(note);
      next += 1;
    }
    steps.push(entry);
  }
  return [...steps, ...notes.slice(next)];
}

/** Groups entries by subject. A restored subject has a new id, and continues the thread of the deleted one. */
async function threadsOf(entries: readonly EntryStep[]): Promise<ReadonlyMap<string, Thread>> {
  const bySubject = new Map<string, EntryStep[]>();
  const byRestoredStem = new Map<string, EntryStep[]>();
  for (const step of entries) {
    const subject = subjectId(step.event);
    const thread = bySubject.get(subject) ?? byRestoredStem.get(stemOf(subject)) ?? [];
    thread.push(step);
    bySubject.set(subject, thread);
    if (!isFact(step.event)) byRestoredStem.set(stemOf(await restoredId(step.id)), thread);
  }
  return bySubject;
}
