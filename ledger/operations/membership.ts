import type { Session } from "../store/database.ts";
import { getText } from "../store/row.ts";
import { type OutboxNote, parseNote, writeNote } from "./notes.ts";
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

/** Reads the absence of each member who has left. */
export async function readAbsences(
  session: Session,
  group: string,
  members: readonly string[],
): Promise<ReadonlyMap<string, Absence>> {
  const absences = new Map<string, Absence>();
  let candidates = await deriveChanges(group, members, 1);
  while (candidates.length > 0) {
    const notes = await readChangeNotes(session, candidates);
    const recordedChanges = candidates.filter(({ id }) => notes.has(id));
    for (const { id, member } of recordedChanges) {
      const note = notes.get(id);
      if (note?.type === "member.left") absences.set(member, note);
      else absences.delete(member);
    }
    const sequence = (candidates[0]?.sequence ?? 0) + 1;
    candidates = await deriveChanges(
      group,
      recordedChanges.map(({ member }) => member),
      sequence,
    );
  }
  return absences;
}

/**
 * Records that a member leaves, or rejoins if `absence` is null. Returns the note's id. The caller holds the group's
 * lock.
 */
export async function writeMembership(
  session: Session,
  { group, member, at }: { readonly group: string; readonly member: string; readonly at: string },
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
        ? { type: "member.returned", ...common }
        : { type: "member.left", ...common, date: absence.date, removed: absence.removed },
    );
    return change.id;
  }
}

/** Records that a member joined an existing group, so that `undo` can reverse it. The caller holds the lock. */
export async function writeAddition(
  session: Session,
  added: { readonly group: string; readonly member: string; readonly at: string },
): Promise<void> {
  const id = await createSeededIdSource(added.group)(`addition ${added.member}`);
  await writeNote(session, { type: "member.added", id, ...added });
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
  changes: readonly MembershipChange[],
): Promise<ReadonlyMap<string, OutboxNote | undefined>> {
  const rows = await session.query(
    `select event_id::text as event, payload::text as payload
     from outbox where event_id = any($1::uuid[])`,
    [changes.map(({ id }) => id)],
  );
  return new Map(rows.map((row) => [getText(row, "event"), parseNote(getText(row, "payload"))]));
}
