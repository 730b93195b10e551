import type { MemberTransfer, PaidReport, SettleUpReport } from "@receipts/formats/ledger/paid.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { formatMoney } from "../messages/problem-messages.ts";

export function formatPaidReport({ asOf, groups }: PaidReport): string {
  const heading = asOf === null ? [] : [`until the end of ${asOf}`];
  const lines = groups.flatMap(({ group, name, paid }) => [
    name ?? group,
    ...paid.map((transfer) => `  ${formatTransfer(transfer, "paid")}`),
  ]);
  return [...heading, ...(lines.length === 0 ? ["no payments"] : lines), ""].join("\n");
}

/** Describes the payments that settle each group, and whether their number is proven to be the minimum. */
export function formatSettleUp({ groups }: SettleUpReport): string {
  const lines = groups.flatMap(({ group, name, plans }) => [
    name ?? group,
    ...plans.flatMap(formatPlan),
  ]);
  return [...(lines.length === 0 ? ["nothing to settle"] : lines), ""].join("\n");
}

function formatPlan({
  currency,
  method,
  parts,
}: SettleUpReport["groups"][number]["plans"][number]): readonly string[] {
  const people = parts.reduce((sum, { members }) => sum + members.length, 0);
  if (people === 0) return [`  ${currency}: settled`];
  const payments = parts.flatMap((part) => part.payments).length;
  const explanation =
    method === "exact"
      ? `${formatCount(people, "person", "people")} in ${formatCount(parts.length, "zero-sum subgroup")}, so the minimum is ${formatCount(payments, "payment")}`
      : `${formatCount(people, "person", "people")}, ${formatCount(payments, "payment")}: too many people to prove that this is the minimum`;
  return [
    `  ${currency}: ${explanation}`,
    ...parts.flatMap((part) => part.payments.map((each) => `    ${formatTransfer(each, "pays")}`)),
  ];
}

function formatTransfer(
  { from, fromName, to, toName, currency, minor }: MemberTransfer,
  verb: string,
): string {
  return `${fromName ?? from} ${verb} ${toName ?? to} ${formatMoney(minor, currency)}`;
}
