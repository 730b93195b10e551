import type { BookGroup } from "@receipts/formats/ledger/book.ts";
import type { Event, WriteOffRecorded } from "@receipts/formats/ledger/events.ts";
import { failed } from "../api/result.ts";
import { membersOf } from "../delivery/event.ts";
import { done } from "../outcome.ts";
import { amountText } from "../report/words.ts";
import type { Result } from "../types.ts";
import type { KnownGroup } from "./groups.ts";

/** The journals of one write, with the group's balances after it. */
type Written = Pick<BookGroup, "journals" | "balances">;

/** Refuses an event that names a member who left before its date. */
export function checkPresence(events: readonly Event[], group: KnownGroup): Result<undefined> {
  for (const event of events) {
    if (!("date" in event)) continue;
    const named = membersOf(event);
    const gone = group.members.find(
      ({ id, left, isRemoved }) =>
        left !== undefined && named.includes(id) && (isRemoved || event.date > left),
    );
    if (gone === undefined) continue;
    const fix = `\`evenly group add ${group.name} ${gone.name}\` adds them again`;
    return failed("left", `${gone.name} left ${group.name} on ${gone.left}: ${fix}`, gone.name);
  }
  return done(undefined);
}

/** Warns of each member who has left and whom the write leaves with a different, nonzero balance. */
export function formerMemberWarnings(written: Written, group: KnownGroup): readonly string[] {
  return written.balances.flatMap(({ member, currency, minor }) => {
    const who = group.members.find(({ id }) => id === member);
    if (who?.left === undefined || minor === 0n) return [];
    const before = balanceBefore(written, member, currency);
    if (before === minor) return [];
    const change = `from ${amountText(before, currency)} to ${amountText(minor, currency)}`;
    return [`${who.name} left ${group.name} on ${who.left}, but their balance changes ${change}`];
  });
}

/**
 * Refuses a write-off if the debtor owed nothing and the creditor was owed nothing. Warns if it exceeds either
 * balance: balances are net amounts, so a debt between two members can be hidden by their debts with a third.
 */
export function checkWriteOff(
  { debtor, creditor, amount: { currency, minor } }: WriteOffRecorded,
  written: Written,
  { members }: KnownGroup,
): Result<readonly string[]> {
  const nameOf = (member: string) => members.find(({ id }) => id === member)?.name ?? member;
  const text = (amount: bigint) => amountText(amount, currency);
  const owes = minor - balanceOf(written, debtor, currency);
  const isOwed = minor + balanceOf(written, creditor, currency);
  if (owes <= 0n && isOwed <= 0n) {
    const balances = `${nameOf(debtor)} has ${text(-owes)} and ${nameOf(creditor)} has ${text(isOwed)}`;
    const fix = "name the creditor first, then the debtor";
    return failed(
      "no_debt",
      `${nameOf(debtor)} owes ${nameOf(creditor)} nothing (${balances}): ${fix}`,
      nameOf(debtor),
    );
  }
  const forgiven = `${text(minor)} is forgiven, but`;
  const only = (amount: bigint) => (amount > 0n ? `only ${text(amount)}` : "nothing");
  if (owes < minor) return done([`${forgiven} ${nameOf(debtor)} owes ${only(owes)}`]);
  return done(isOwed < minor ? [`${forgiven} ${nameOf(creditor)} is owed ${only(isOwed)}`] : []);
}

function balanceOf({ balances }: Written, member: string, currency: string): bigint {
  return balances.find((each) => each.member === member && each.currency === currency)?.minor ?? 0n;
}

function balanceBefore(written: Written, member: string, currency: string): bigint {
  return written.journals
    .flatMap(({ postings }) => postings)
    .filter((posting) => posting.member === member && posting.currency === currency)
    .reduce((balance, { minor }) => balance - minor, balanceOf(written, member, currency));
}
