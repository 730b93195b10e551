import type { Event } from "@receipts/formats/ledger/events.ts";
import type { Session } from "../store/database.ts";
import { getText } from "../store/row.ts";
import { getEventMembers } from "./event.ts";

/** Returns the id of a member whom an event names, but its group does not have. */
export type UnknownMemberFinder = (event: Event) => string | undefined;

/** OFFSET keeps the planner from reading the members of all groups. */
const unknownMembersQuery = `
  select group_id::text || ' ' || member_id::text as key
  from (select distinct * from unnest($1::uuid[], $2::uuid[])) as named (group_id, member_id)
  where not exists (
    select from members as m where m.group_id = named.group_id and m.member_id = named.member_id offset 0
  )`;

/**
 * Looks up the members of events that plain SQL may have written. It needs no lock, because a member is never deleted.
 */
export async function readUnknownMembers(
  session: Session,
  events: readonly Event[],
): Promise<UnknownMemberFinder> {
  const named = events.flatMap((event) =>
    getEventMembers(event).map((member) => ({ group: event.group, member })),
  );
  if (named.length === 0) return () => undefined;
  const rows = await session.query(unknownMembersQuery, [
    named.map(({ group }) => group),
    named.map(({ member }) => member),
  ]);
  const unknown = new Set(rows.map((row) => getText(row, "key")));
  if (unknown.size === 0) return () => undefined;
  return (event) =>
    getEventMembers(event).find((member) => unknown.has(`${event.group} ${member}`));
}
