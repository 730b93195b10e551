import type { Session } from "../store/database.ts";
import { getText } from "../store/row.ts";
import { type OutboxNote, parseNote, writeNote } from "./notes.ts";
import { getLocalDay } from "./parse-date.ts";
import { createSeededIdSource } from "./seeded-ids.ts";

/**
 * The date on which a member left. `removed` is set if they did not leave by choice, but `undo` reversed their
 * addition, so they count as never having been a member.
 */
export type Absence = { readonly date: string; readonly removed?: true | undefined };

/**
 * A member's departure or return. It is stored as a note, which is an outbox event that moves no money. The note's id
 * is derived from the member and the change's sequence number, so that it can be found without scanning the outbox.
 */
type MembershipChange = { readonly id: string; readonly member: string; readonly sequence: number };

/** The member and the time of a change. `date` is the local date on which the member is added. */
type ChangeHeader = {
  readonly group: string;
  readonly member: string;
  readonly at: string;
  readonly date?: string | undefined;
};

/** Reads the absence of each member who has left. */
export async function readAbsences(
  session: Session,
  group: string,
  members: readonly string[],
): Promise<ReadonlyMap<string, Absence>> {
  const absences = new Map<string, Absence>();
  for (const { member, note } of await readChanges(session, group, members)) {
    if (note?.type === "member.left") absences.set(member, note);
    else absences.delete(member);
  }
  return absences;
}

/** The days on which a member was not in the group: from `left`, or from the start if it is empty, up to the day before `added`. */
export type MembershipGap = {
  readonly member: string;
  readonly left: string;
  readonly added: string;
};

/** Reads the periods before these members were added to an existing group, or added again. */
export async function readMembershipGaps(
  session: Session,
  group: string,
  members: readonly string[],
): Promise<readonly MembershipGap[]> {
  const ids = await Promise.all(members.map((member) => deriveAdditionId(group, member)));
  const additions = await readChangeNotes(
    session,
    ids.map((id) => ({ id })),
  );
  const changes = await readChanges(session, group, members);
  const departures = new Map<string, string>();
  const gaps: MembershipGap[] = [];
  for (const note of [...additions.values(), ...changes.map((change) => change.note)]) {
    if (note?.type === "member.left") departures.set(note.member, note.date);
    if (note?.type === "member.added" || (note?.type === "member.returned" && note.date)) {
      const { member, date = getLocalDay(note.at) } = note;
      gaps.push({ member, left: departures.get(member) ?? "", added: date });
    }
  }
  return gaps;
}

type RecordedChange = { readonly member: string; readonly note: OutboxNote | undefined };

/** Reads each member's departures and returns, oldest first. */
async function readChanges(
  session: Session,
  group: string,
  members: readonly string[],
): Promise<readonly RecordedChange[]> {
  const changes: RecordedChange[] = [];
  let candidates = await deriveChanges(group, members, 1);
  while (candidates.length > 0) {
    const notes = await readChangeNotes(session, candidates);
    const recordedChanges = candidates.filter(({ id }) => notes.has(id));
    for (const { id, member } of recordedChanges) changes.push({ member, note: notes.get(id) });
    const sequence = (candidates[0]?.sequence ?? 0) + 1;
    candidates = await deriveChanges(
      group,
      recordedChanges.map(({ member }) => member),
      sequence,
    );
  }
  return changes;
}

/**
 * Records that a member leaves, or rejoins if `absence` is null. Returns the note's id. The caller holds the group's
 * lock.
 */
export async function writeMembership(
  session: Session,
  { group, member, at, date }: ChangeHeader,
  absence: Absence | null,
): Promise<string> {
  // Departures have odd sequence numbers, and returns have even ones.
  for (let sequence = absence === null ? 2 : 1; ; sequence += 2) {
    const change = await deriveChange(group, member, sequence);
    if ((await readChangeNotes(session, [change])).has(change.id)) continue;
    const common = { id: change.id, at, group, member };
    await writeNote(
      session,
      absence === null
        ? { type: "member.returned", ...common, date }
        : { type: "member.left", ...common, date: absence.date, removed: absence.removed },
    );
    return change.id;
  }
}

/** Records that a member joined an existing group, so that `undo` can reverse it. The caller holds the lock. */
export async function writeAddition(session: Session, added: ChangeHeader): Promise<void> {
  const id = await deriveAdditionId(added.group, added.member);
  await writeNote(session, { type: "member.added", id, ...added });
}

function deriveAdditionId(group: string, member: string): Promise<string> {
  return createSeededIdSource(group)(`addition ${member}`);
}

function deriveChanges(
  group: string,
  members: readonly string[],
  sequence: number,
): Promise<readonly MembershipChange[]> {
  return Promise.all(members.map((member) => deriveChange(group, member, sequence)));
}

async function deriveChange(
  group: string,
  member: string,
  sequence: number,
): Promise<MembershipChange> {
  return {
    id: await createSeededIdSource(group)(`membership ${member} ${sequence}`),
    member,
    sequence,
  };
}

/** Reads the notes of the changes that were recorded. */
async function readChangeNotes(
  session: Session,
  changes: readonly { readonly id: string }[],
): Promise<ReadonlyMap<string, OutboxNote | undefined>> {
  const rows = await session.query(
    `select event_id::text as event, payload::text as payload
     from outbox where event_id = any($1::uuid[])`,
    [changes.map(({ id }) => id)],
  );
  return new Map(rows.map((row) => [getText(row, "event"), parseNote(getText(row, "payload"))]));
}
