import type { Balances } from "@receipts/formats/ledger/balances.ts";
import type { Database } from "../store/database.ts";
import { getBigInt, getText, getTextOrNull } from "../store/row.ts";
import { preferIndexes } from "./lookup-plans.ts";

const currentBalancesQuery = `
  select group_id, member_id, currency, amount_minor::numeric as amount
  from balances
  where $1::text is null and $2::timestamptz is null`;

/**
 * Sums the postings up to a cutoff. A reversal has the date of the journal that it reverses, so a corrected mistake
 * also disappears from past balances.
 */
const buildPastBalancesQuery = (fence: string) => `
  select j.group_id, p.member_id, p.currency, sum(p.amount_minor) as amount
  from journals as j
  cross join lateral (select * from postings where journal_id = j.journal_id ${fence}) as p
  where ($1::text is null or j.event_date <= $1::text collate "C")
    and ($2::timestamptz is null or j.recorded_at <= $2::timestamptz)
  group by j.group_id, p.member_id, p.currency`;

/** Time limits for reading balances. Null means no limit. */
export type BalanceCutoff = {
  /** Counts entries dated up to and including this day. */
  readonly asOf: string | null;
  /** Counts journals recorded up to this instant. */
  readonly recordedUntil: string | null;
};

/**
 * Reads each member's balance per currency, in one group or in all groups. It reads the balances table, or sums the
 * postings if a cutoff is given.
 */
export async function readBalances(
  database: Database,
  { asOf, recordedUntil }: BalanceCutoff = { asOf: null, recordedUntil: null },
  groupId?: string,
): Promise<Balances> {
  // For one group, OFFSET makes the planner look up each row, instead of scanning those of other groups.
  const fence = groupId === undefined ? "" : "offset 0";
  const isCurrent = asOf === null && recordedUntil === null;
  const source = isCurrent ? currentBalancesQuery : buildPastBalancesQuery(fence);
  // Two statements, because a prepared plan for both cases could not use the indexes on the group.
  const filter = groupId === undefined ? "$3::uuid is null" : "b.group_id = $3::uuid";
  const [, rows] = await database.transaction("snapshot", (session) =>
    Promise.all([
      !isCurrent && groupId !== undefined && preferIndexes(session),
      session.query(
        `
      select
        b.group_id::text as "group", g.name as group_name, b.member_id::text as member,
        m.name as member_name, b.currency, b.amount
      from (${source}) as b
      left join groups as g using (group_id)
      left join members as m using (group_id, member_id)
      where ${filter}
      order by b.group_id, b.currency collate "C", b.member_id`,
        [asOf, recordedUntil, groupId ?? null],
      ),
    ]),
  );
  const groups = Map.groupBy(rows, (row) => getText(row, "group"));
  return {
    schema: "evenly.balances/1",
    asOf,
    recordedUntil,
    groups: [...groups].map(([group, members]) => ({
      group,
      name: members[0] === undefined ? null : getTextOrNull(members[0], "group_name"),
      balances: members.map((row) => ({
        member: getText(row, "member"),
        name: getTextOrNull(row, "member_name"),
        currency: getText(row, "currency"),
        minor: getBigInt(row, "amount"),
      })),
    })),
  };
}
