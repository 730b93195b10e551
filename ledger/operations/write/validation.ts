import type { Event, WriteOffRecorded } from "@receipts/formats/ledger/events.ts";
import { success } from "@receipts/formats/result.ts";
import { getEventMembers } from "../../delivery/event.ts";
import { formatCommand } from "../../messages/printed-commands.ts";
import { formatMoney } from "../../messages/problem-messages.ts";
import type { OperationResult } from "../base/result.ts";
import { apiFailure } from "../base/result.ts";
import { checkForgivenAmount } from "../input/write-off.ts";
import type { GroupMember, GroupWithMembers } from "../members/groups.ts";
import type { PlannedEntries } from "./plan-entries.ts";

/** The journals of one write, with the group's balances after it. */
type WriteSnapshot = Pick<PlannedEntries, "journals" | "balances">;

/** Rejects an expense that involves a member who left before its date. */
export function checkActiveMembership(
  events: readonly Event[],
  group: GroupWithMembers,
): OperationResult<undefined> {
  const [member] = events.flatMap((event) =>
    "total" in event ? findFormerMembers(event, group) : [],
  );
  return member === undefined ? success(undefined) : rejectFormerMember(member, group);
}

/** Rejects a payment, write-off or exchange that moves a former member's balance away from zero, or past it. */
export function checkFormerMemberTransfers(
  events: readonly Event[],
  snapshot: WriteSnapshot,
  group: GroupWithMembers,
): OperationResult<undefined> {
  // The balances are known for the end of the write, so the transfers are taken back from last to first. Reversals and
  // exchanges precede the payments of their write, so the amounts that they add need not be taken back.
  const balances = new Map<string, bigint>();
  for (const event of events.filter((each) => "amount" in each).toReversed()) {
    const { currency, minor } = event.amount;
    const debtor = "debtor" in event ? event.debtor : event.from;
    for (const member of findFormerMembers(event, group)) {
      const key = `${member.id} ${currency}`;
      const change = member.id === debtor ? minor : -minor;
      const after = balances.get(key) ?? getBalance(snapshot, member.id, currency);
      balances.set(key, after - change);
      if (after * change <= 0n) continue;
      const balance = formatMoney(after - change, currency);
      return rejectFormerMember(
        member,
        group,
        after === change ? "" : `, and can only settle their balance of ${balance}`,
      );
    }
  }
  return success(undefined);
}

/** Returns the members of an event who left before its date. */
function findFormerMembers(
  event: Extract<Event, { readonly date: string }>,
  { members }: GroupWithMembers,
): readonly GroupMember[] {
  const involved = getEventMembers(event);
  return members.filter(
    ({ id, left, isRemoved }) =>
      left !== undefined && involved.includes(id) && (isRemoved || event.date > left),
  );
}

function rejectFormerMember(
  { name, left }: GroupMember,
  group: GroupWithMembers,
  detail = "",
): OperationResult<never> {
  const hint = `\`${formatCommand(["group", "add", group.name, name])}\` adds them again`;
  return apiFailure("left", `${name} left ${group.name} on ${left}${detail}: ${hint}`, name);
}

/** Returns a warning for each former member whose balance the write changes to a nonzero amount. */
export function getFormerMemberWarnings(
  snapshot: WriteSnapshot,
  group: GroupWithMembers,
): readonly string[] {
  return snapshot.balances.flatMap(({ member, currency, minor }) => {
    const formerMember = group.members.find(({ id }) => id === member);
    if (formerMember?.left === undefined || minor === 0n) return [];
    const before = getBalanceBefore(snapshot, member, currency);
    if (before === minor) return [];
    const change = `from ${formatMoney(before, currency)} to ${formatMoney(minor, currency)}`;
    return [
      `${formerMember.name} left ${group.name} on ${formerMember.left}, but their balance changes ${change}`,
    ];
  });
}

/** Checks a write-off against the balances without it. An edit that forgives no more than before passes. */
export function checkWriteOff(
  { debtor, creditor, amount }: WriteOffRecorded,
  snapshot: WriteSnapshot,
  { group: { members }, force }: { readonly group: GroupWithMembers; readonly force: boolean },
): OperationResult<readonly string[]> {
  const { currency, minor } = amount;
  if (getBalance(snapshot, debtor, currency) <= getBalanceBefore(snapshot, debtor, currency))
    return success([]);
  const toParty = (member: string, change: bigint) => ({
    name: members.find(({ id }) => id === member)?.name ?? member,
    balance: getBalance(snapshot, member, currency) - change,
  });
  return checkForgivenAmount(amount, {
    debtor: toParty(debtor, minor),
    creditor: toParty(creditor, -minor),
    force,
  });
}

function getBalance({ balances }: WriteSnapshot, member: string, currency: string): bigint {
  return balances.find((each) => each.member === member && each.currency === currency)?.minor ?? 0n;
}

function getBalanceBefore(snapshot: WriteSnapshot, member: string, currency: string): bigint {
  return snapshot.journals
    .flatMap(({ postings }) => postings)
    .filter((posting) => posting.member === member && posting.currency === currency)
    .reduce((balance, { minor }) => balance - minor, getBalance(snapshot, member, currency));
}
