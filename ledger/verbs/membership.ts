import { isCalendarDate } from "@receipts/formats/ledger/ledger-values.ts";
import type { Session } from "../store/database.ts";
import { textOf, textOrNull } from "../store/row.ts";
import { idsFrom } from "./seeded-ids.ts";

/**
 * A member leaving or returning: an outbox event that moves no money. Its id derives from the member and the
 * number of the change, so it is found without scanning the outbox.
 */
type Change = { readonly id: string; readonly member: string; readonly turn: number };

/** Reads the leaving date of each absent member. */
export async function readAbsent(
  session: Session,
  group: string,
  members: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const absent = new Map<string, string>();
  let asked = await changesOf(group, members, 1);
  while (asked.length > 0) {
    const told = await toldAmong(session, asked);
    const made = asked.filter(({ id }) => told.has(id));
    for (const { id, member } of made) {
      const left = told.get(id);
      if (typeof left === "string") absent.set(member, left);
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

/** Writes that a member leaves on a day, or is back. The caller holds the group's lock. */
export async function writeMembership(
  session: Session,
  { group, member, at }: { readonly group: string; readonly member: string; readonly at: string },
  left: string | null,
): Promise<void> {
  for (let turn = left === null ? 2 : 1; ; turn += 2) {
    const [change] = await changesOf(group, [member], turn);
    if (change === undefined) return;
    if ((await toldAmong(session, [change])).has(change.id)) continue;
    const type = left === null ? "member.returned" : "member.left";
    const date = left === null ? {} : { date: left };
    const payload = JSON.stringify({ type, id: change.id, at, group, member, ...date });
    await session.query(
      `insert into outbox (event_id, group_id, event_type, payload)
       values ($1::uuid, $2::uuid, $3, $4::jsonb)`,
      [change.id, group, type, payload],
    );
    // Mark it delivered, since it makes no journal.
    await session.query("insert into deliveries values ($1::uuid, $2::uuid, $3::timestamptz)", [
      change.id,
      group,
      at,
    ]);
    return;
  }
}

function changesOf(
  group: string,
  members: readonly string[],
  turn: number,
): Promise<readonly Change[]> {
  const newId = idsFrom(group);
  return Promise.all(
    members.map(async (member) => ({
      id: await newId(`membership ${member} ${turn}`),
      member,
      turn,
    })),
  );
}

/** Reads the date of each recorded change; null for a return. */
async function toldAmong(
  session: Session,
  changes: readonly Change[],
): Promise<ReadonlyMap<string, string | null>> {
  const rows = await session.query(
    `select event_id::text as event, payload ->> 'date' as date
     from outbox where event_id = any($1::uuid[])`,
    [changes.map(({ id }) => id)],
  );
  return new Map(rows.map((row) => [textOf(row, "event"), dayOrNull(textOrNull(row, "date"))]));
}

function dayOrNull(date: string | null): string | null {
  return date !== null && isCalendarDate(date) ? date : null;
}
