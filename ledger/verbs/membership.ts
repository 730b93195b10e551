import type { Session } from "../store/database.ts";
import { textOf } from "../store/row.ts";
import { type Note, readNote, writeNote } from "./notes.ts";
import { idsFrom } from "./seeded-ids.ts";

/** When a member left. `removed` means that `undo` reversed their addition, so they were never present. */
export type Absence = { readonly date: string; readonly removed?: true | undefined };

/**
 * A member leaving or returning. The id of its note derives from the member and the number of the change, so it
 * is found without scanning the outbox.
 */
type Change = { readonly id: string; readonly member: string; readonly turn: number };

/** Reads the absence of each member who has left. */
export async function readAbsent(
  session: Session,
  group: string,
  members: readonly string[],
): Promise<ReadonlyMap<string, Absence>> {
  const absent = new Map<string, Absence>();
  let asked = await changesOf(group, members, 1);
  while (asked.length > 0) {
    const notes = await notesOf(session, asked);
    const made = asked.filter(({ id }) => notes.has(id));
    for (const { id, member } of made) {
      const note = notes.get(id);
      if (note?.type === "member.left") absent.set(member, note);
      else absent.delete(member);
    }
    const turn = (asked[0]?.turn ?? 0) + 1;
    asked = await changesOf(
      group,
      made.map(({ member }) => member),
      turn,
    );
  }
  return absent;
}

/** Records that a member leaves, or returns if `absence` is null. Returns the note's id. The caller holds the lock. */
export async function writeMembership(
  session: Session,
  { group, member, at }: { readonly group: string; readonly member: string; readonly at: string },
  absence: Absence | null,
): Promise<string> {
  for (let turn = absence === null ? 2 : 1; ; turn += 2) {
    const change = await changeOf(group, member, turn);
    if ((await notesOf(session, [change])).has(change.id)) continue;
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
  const id = await idsFrom(added.group)(`addition ${added.member}`);
  await writeNote(session, { type: "member.added", id, ...added });
}

function changesOf(
  group: string,
  members: readonly string[],
  turn: number,
): Promise<readonly Change[]> {
  return Promise.all(members.map((member) => changeOf(group, member, turn)));
}

async function changeOf(group: string, member: string, turn: number): Promise<Change> {
  return { id: await idsFrom(group)(`membership ${member} ${turn}`), member, turn };
}

/** Reads the notes of the changes that were recorded. */
async function notesOf(
  session: Session,
  changes: readonly Change[],
): Promise<ReadonlyMap<string, Note | undefined>> {
  const rows = await session.query(
    `select event_id::text as event, payload::text as payload
     from outbox where event_id = any($1::uuid[])`,
    [changes.map(({ id }) => id)],
  );
  return new Map(rows.map((row) => [textOf(row, "event"), readNote(textOf(row, "payload"))]));
}
