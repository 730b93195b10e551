import { formatMoney } from "../report/problem-messages.ts";
import type { Row, Session } from "../store/database.ts";
import { getBigInt, getText } from "../store/row.ts";
import type { Member } from "../types.ts";
import { readMembership } from "./membership.ts";

/** Selects one row for each balance of a member that is not zero, or one without a currency if there is none. */
const buildQuery = (column: string) => `
  select
    m.group_id::text as "group", (select name from groups where group_id = m.group_id) collate "C" as group_name,
    m.member_id::text as member, m.name, b.currency, b.amount_minor as minor
  from members as m
  left join lateral (
    select currency, amount_minor from balances
    where group_id = m.group_id and member_id = m.member_id and amount_minor <> 0 offset 0
  ) as b on true
  where m.${column} = $1::uuid
  order by group_name, m.group_id, m.name collate "C", m.member_id, b.currency`;

/** Reads the members of a group, or the members with one id in all groups, ordered by the names of both. */
export async function listMembers(
  session: Session,
  column: "group_id" | "member_id",
  id: string,
): Promise<readonly Member[]> {
  const rows = await session.query(buildQuery(column), [id]);
  const groups = [...Map.groupBy(rows, (row) => getText(row, "group"))];
  const lists = await Promise.all(groups.map(([group, own]) => toMembers(session, group, own)));
  return lists.flat();
}

async function toMembers(
  session: Session,
  group: string,
  rows: readonly Row[],
): Promise<readonly Member[]> {
  const byMember = Map.groupBy(rows, (row) => getText(row, "member"));
  const { absences } = await readMembership(session, group, [...byMember.keys()]);
  // A member whose addition was undone counts as never having been one, unless they have a balance.
  return [...byMember].flatMap(([member, own]) => {
    const [row = {}] = own;
    const absence = absences.get(member);
    const balances = own.filter((each) => each["currency"] !== null).map(toBalance);
    if (absence?.removed && balances.length === 0) return [];
    const [groupName, name] = [getText(row, "group_name"), getText(row, "name")];
    return [{ group, groupName, member, name, left: absence?.date ?? null, balances }];
  });
}

function toBalance(row: Row): Member["balances"][number] {
  const [currency, minor] = [getText(row, "currency"), getBigInt(row, "minor")];
  return { currency, minor, text: formatMoney(minor, currency) };
}
