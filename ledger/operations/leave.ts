import { success } from "@receipts/formats/result.ts";
import { joinWithAnd } from "@receipts/formats/text/join-with-and.ts";
import { buildIsAfterCheckpoint } from "../delivery/order.ts";
import type { LeaveInput } from "../input-types.ts";
import { formatMoney } from "../messages/problem-messages.ts";
import type { Database, Session } from "../store/database.ts";
import { getBigInt, getText } from "../store/row.ts";
import type { WriteOptions, WriteResult } from "../types.ts";
import type { OperationResult } from "./base/result.ts";
import { apiFailure } from "./base/result.ts";
import { findName, type NamedEntity } from "./input/find-name.ts";
import { getLocalDay, parseDateInput } from "./input/parse-date.ts";
import { writeMembership } from "./members/membership.ts";
import { createTarget, createTextSummary, runWrite } from "./write/run-write.ts";

/** Marks a member as having left. Their balances must be zero. New expenses are not shared with them. */
export function leave(
  database: Database,
  { group: groupInput, member, date }: LeaveInput,
  writeOptions: WriteOptions,
): Promise<OperationResult<WriteResult>> {
  const target = createTarget(groupInput);
  return runWrite(database, target, writeOptions, async (session, group, matching) => {
    const { id, name, members: candidates } = group;
    const match = findName(member, { candidates, scope: name, ...matching });
    if (!match.ok) return match;
    const { value: person } = match;
    if (person.left !== undefined)
      return apiFailure("left", `${person.name} already left ${name} on ${person.left}`);
    const day = parseDateInput(date, { today: getLocalDay(writeOptions.at) });
    if (!day.ok) return day;
    const blocker = await findLeaveBlocker(session, id, person);
    if (blocker !== undefined) return apiFailure("not_even", blocker, person.name);
    await writeMembership(
      session,
      { group: id, member: person.id, at: writeOptions.at },
      { date: day.value },
    );
    return success(createTextSummary(name, `${person.name} left ${name} on ${day.value}.`));
  });
}

/** Describes what keeps a member from leaving, if anything. */
async function findLeaveBlocker(
  session: Session,
  group: string,
  person: NamedEntity,
): Promise<string | undefined> {
  const [undeliveredEvent] = await session.query(undeliveredQuery, [group]);
  if (undeliveredEvent !== undefined) {
    return "the group has undelivered events: run `evenly relay` first";
  }
  const rows = await session.query(
    `select currency, amount_minor as minor from balances
     where group_id = $1::uuid and member_id = $2::uuid and amount_minor <> 0
     order by currency`,
    [group, person.id],
  );
  if (rows.length === 0) return undefined;
  const balanceTexts = rows.map((row) =>
    formatMoney(getBigInt(row, "minor"), getText(row, "currency")),
  );
  return `${person.name} has a balance of ${joinWithAnd(balanceTexts)}: settle it before leaving`;
}

/**
 * The condition on the type is that of the index `outbox_by_group`. OFFSET keeps the planner from reading the
 * deliveries of all groups.
 */
const undeliveredQuery = `
  select from outbox as o
  where o.group_id = $1::uuid and o.event_type <> 'call.completed'
    and ${buildIsAfterCheckpoint("'ledger'")}
    and not exists (select from deliveries as d where d.event_id = o.event_id offset 0)
  limit 1`;
