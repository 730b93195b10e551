import { formatMoney } from "../messages/problem-messages.ts";
import { getRows, selectRows } from "../store/combine-reads.ts";
import type { Row, Session } from "../store/database.ts";
import { getText } from "../store/row.ts";
import type { Member } from "../types.ts";
import { buildChangesQuery, toMembership } from "./members/membership.ts";

const balancesQuery = `
  select currency, amount_minor::text as minor from balances
  where group_id = m.group_id and member_id = m.member_id and amount_minor <> 0
  order by currency`;

/** The array hides the number of members from the planner, as in `buildChangesQuery`. */
const buildQuery = (column: string) => `
  select
    m.group_id::text as "group", (select name from groups where group_id = m.group_id) collate "C" as group_name,
    m.member_id::text as member, m.name, ${selectRows(balancesQuery)} as balances,
    ${selectRows(buildChangesQuery("m.group_id", "select m.member_id"))} as changes
  from unnest(array(select members from members where ${column} = $1::uuid)) as m
  order by group_name, m.group_id, m.name collate "C", m.member_id`;

/** Reads the members of a group, or the members with one id in all groups, ordered by the names of both. */
export async function listMembers(
  session: Session,
  column: "group_id" | "member_id",
  id: string,
): Promise<readonly Member[]> {
  const rows = await session.query(buildQuery(column), [id]);
  return rows.flatMap((row) => {
    const [group, member] = [getText(row, "group"), getText(row, "member")];
    const absence = toMembership(getRows(row, "changes")).absences.get(member);
    const balances = getRows(row, "balances").map(toBalance);
    // A member whose addition was undone counts as never having been one, unless they have a balance.
    if (absence?.removed && balances.length === 0) return [];
    const [groupName, name] = [getText(row, "group_name"), getText(row, "name")];
    return [{ group, groupName, member, name, left: absence?.date ?? null, balances }];
  });
}

function toBalance(row: Row): Member["balances"][number] {
  const [currency, minor] = [getText(row, "currency"), BigInt(getText(row, "minor"))];
  return { currency, minor, text: formatMoney(minor, currency) };
}
