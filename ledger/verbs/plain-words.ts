import type { Event } from "@receipts/formats/ledger/events.ts";
import type { ParkReason } from "../delivery/deliver.ts";
import type { RecordProblem } from "../delivery/problem.ts";
import { amountText, inWords } from "../report/words.ts";
import type { KnownGroup } from "./groups.ts";

/** Explains why an event was not taken, with names for members and amounts as people write them. */
export function plainWords(
  problem: RecordProblem | ParkReason,
  event: Event,
  { members }: KnownGroup,
): string {
  const words = amountWords(problem, currencyOf(event)) ?? inWords(problem);
  return members.reduce((text, { id, name }) => text.replaceAll(id, name), words);
}

function currencyOf(event: Event): string {
  if ("total" in event) return event.total.currency;
  return "amount" in event ? event.amount.currency : "";
}

function amountWords(problem: RecordProblem | ParkReason, currency: string): string | undefined {
  const text = (minor: bigint) => amountText(minor, currency);
  switch (problem.code) {
    case "payer_sum":
      return `${text(problem.sum)} of ${text(problem.total)} is paid: add the payer of the rest, without an amount`;
    case "exact_sum":
      return `the parts add up to ${text(problem.sum)} of ${text(problem.total)}`;
    case "wrong_sign":
      return `${problem.member} would have ${text(problem.amount)} of ${text(problem.total)}`;
    case "not_positive":
      return `the amount is ${text(problem.amount)} and must be more than 0`;
    case "overflow":
      return `the balance of ${problem.member} would exceed the ledger's maximum`;
    default:
      return undefined;
  }
}
