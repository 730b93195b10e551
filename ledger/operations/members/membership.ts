import type { Row, Session } from "../../store/database.ts";
import { getText } from "../../store/row.ts";
import { createSeededIdSource } from "../base/seeded-ids.ts";
import { getLocalDay } from "../input/parse-date.ts";
import { parseNote, writeNote } from "./notes.ts";

/**
 * The date on which a member left. `removed` is set if they did not leave by choice, but `undo` reversed their
 * addition, so they count as never having been a member.
 */
export type Absence = { readonly date: string; readonly removed?: true | undefined };

/** The member and the time of a change. `date` is the local date on which the member is added. */
type ChangeHeader = {
  readonly group: string;
  readonly member: string;
  readonly at: string;
  readonly date?: string | undefined;
};

/** The days on which a member was not in the group: from `left`, or from the start if it is empty, up to the day before `added`. */
export type MembershipGap = {
  readonly member: string;
  readonly left: string;
  readonly added: string;
  /** The time of the addition. */
  readonly at: string;
};

/**
 * Selects the notes of the changes of `members`, a query for their ids, in each member's order. It derives the notes' ids
 * as `deriveChangeId` does, and stops after a missing departure and a missing return. The array hides the number of
 * members from the planner, which would otherwise compile the query (JIT) on every execution if groups are large.
 */
export const buildChangesQuery = (group: string, members: string) => `
  with recursive changes (member_id, number, payload, is_last) as (
    select member_id, -1, null::jsonb, false from unnest(array(${members})) as listed (member_id)
    union all
    select member_id, number + 1, next_payload, number > 0 and payload is null and next_payload is null
    from (
      select member_id, number, payload, (
        select payload from outbox where event_id = encode(
          set_byte(set_byte(digest, 6, get_byte(digest, 6) & 15 | 128), 8, get_byte(digest, 8) & 63 | 128), 'hex'
        )::uuid
      ) as next_payload
      from (
        select member_id, number, payload, substr(sha256(convert_to(${group} || chr(10) || case number
          when -1 then 'addition ' || member_id else 'membership ' || member_id || ' ' || number + 1
        end, 'UTF8')), 1, 16) as digest
        from changes where not is_last
        offset 0
      ) as derived
      offset 0
    ) as found
  )
  select member_id::text as member, payload::text from changes where payload is not null order by number`;

/** The absence of each member who has left, and the periods before members were added, or added again. */
type Membership = {
  readonly absences: ReadonlyMap<string, Absence>;
  readonly gaps: readonly MembershipGap[];
};

/** Replays the rows of `buildChangesQuery`. */
export function toMembership(changes: readonly Row[]): Membership {
  const absences = new Map<string, Absence>();
  const gaps: MembershipGap[] = [];
  for (const row of changes) {
    const [member, note] = [getText(row, "member"), parseNote(getText(row, "payload"))];
    if (note?.type === "member.added" || (note?.type === "member.returned" && note.date)) {
      const { date = getLocalDay(note.at) } = note;
      gaps.push({ member, left: absences.get(member)?.date ?? "", added: date, at: note.at });
    }
    if (note?.type === "member.left") absences.set(member, note);
    else absences.delete(member);
  }
  return { absences, gaps };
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
    const id = await deriveChangeId(group, member, sequence);
    const stored = await session.query("select from outbox where event_id = $1::uuid", [id]);
    if (stored.length > 0) continue;
    const common = { id, at, group, member };
    await writeNote(
      session,
      absence === null
        ? { type: "member.returned", ...common, date }
        : { type: "member.left", ...common, date: absence.date, removed: absence.removed },
    );
    return id;
  }
}

/** Records that a member joined an existing group, so that `undo` can reverse it. The caller holds the lock. */
export async function writeAddition(session: Session, added: ChangeHeader): Promise<void> {
  const id = await deriveChangeId(added.group, added.member, 0);
  await writeNote(session, { type: "member.added", id, ...added });
}

/**
 * Derives the id of the note of a member's addition, departure or return, so that the note can be found without
 * scanning the outbox. The addition has the sequence number 0, and a group's first members have none.
 */
function deriveChangeId(group: string, member: string, sequence: number): Promise<string> {
  const purpose = sequence === 0 ? `addition ${member}` : `membership ${member} ${sequence}`;
  return createSeededIdSource(group)(purpose);
}
