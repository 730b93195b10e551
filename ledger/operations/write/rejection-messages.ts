import type { Event } from "@receipts/formats/ledger/events.ts";
import type { ParkReason } from "../../delivery/park-reason.ts";
import type { RecordProblem } from "../../delivery/problem.ts";
import { formatLedgerProblem, formatMoney } from "../../messages/problem-messages.ts";
import type { GroupWithMembers } from "../members/groups.ts";

/** `isReserved` means that a recorded, undelivered correction has taken the entry's next version. */
export type WriteProblem = (RecordProblem | ParkReason) & { readonly isReserved?: boolean };

/** Explains why an event was rejected, with member names instead of ids and formatted amounts instead of minor units. */
export function formatRejection(
  problem: WriteProblem,
  event: Event,
  { members }: GroupWithMembers,
): string {
  if (problem.isReserved)
    return "another change of this entry is waiting for delivery: run `evenly relay`, or call `deliver`, and then read the entry again";
  if (problem.code === "waits_behind" && problem.parked)
    return `${formatLedgerProblem(problem)}: retry or drop it first. See \`evenly parked show ${problem.event}\``;
  const message =
    formatAmountProblem(problem, getEventCurrency(event)) ?? formatLedgerProblem(problem);
  return members.reduce((text, { id, name }) => text.replaceAll(id, name), message);
}

function getEventCurrency(event: Event): string {
  if ("total" in event) return event.total.currency;
  return "amount" in event ? event.amount.currency : "";
}

function formatAmountProblem(
  problem: RecordProblem | ParkReason,
  currency: string,
): string | undefined {
  const format = (minor: bigint) => formatMoney(minor, currency);
  switch (problem.code) {
    case "payer_sum":
      return `${format(problem.sum)} of ${format(problem.total)} is paid: add the payer of the rest, without an amount`;
    case "exact_sum":
      return `the parts add up to ${format(problem.sum)} of ${format(problem.total)}`;
    case "wrong_sign":
      return `${problem.member} would have ${format(problem.amount)} of ${format(problem.total)}`;
    case "not_positive":
      return `the amount is ${format(problem.amount)} and must be more than 0`;
    case "overflow":
      return `the balance of ${problem.member} would exceed the ledger's maximum`;
    default:
      return undefined;
  }
}
