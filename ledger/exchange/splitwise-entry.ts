import { decimalText, isMinor } from "@receipts/formats/ledger/minor.ts";
import type { Point } from "@receipts/formats/tables/plain-number.ts";
import { scaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { apportion } from "../money/apportion.ts";
import { endedBefore } from "../money/currency.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { RowProblem } from "./import-problem.ts";

/** A parsed row before validation. */
export type Line = {
  readonly row: number;
  readonly day: string;
  readonly description: string;
  readonly category: string;
  /** The payers column of evenly's tables; empty for other tables. */
  readonly paidBy: string;
  /** The id column of evenly's tables. */
  readonly id: string | undefined;
  /** The only payer, if the format identifies one. */
  readonly payer?: number;
  readonly currency: string;
  /** How many decimals the currency has. */
  readonly exponent: bigint;
  /** The decimals of this row's amounts. Splitwise uses two even for yen. */
  readonly digits: bigint;
  /** Undefined where the cell is empty. */
  readonly cost: bigint | undefined;
  /** What each person paid minus their share. Zeros are left out. */
  readonly net: readonly Part[];
};

/** People count from 0, in the order of their columns. */
export type Part = { readonly person: number; readonly amount: bigint };

/** What a row says, in minor units. */
export type Entry = {
  readonly row: number;
  /** The entry's id in the ledger that exported it. */
  readonly id?: string | undefined;
  readonly day: string;
  readonly title: string;
  readonly currency: string;
} /** Who is forgiven a debt is on the side of who pays. */ & (
  | { readonly kind: "payment" | "forgiven"; readonly transfers: readonly Transfer[] }
  /** `from` hands an amount over, and gets what it is worth in another currency. */
  | ({ readonly kind: "exchange"; readonly into: string; readonly worth: bigint } & Transfer)
  | {
      readonly kind: "expense";
      readonly cost: bigint;
      readonly paid: readonly Part[];
      readonly used: readonly Part[];
      /** The weights of the shares, where these are not whole minor units, such as thirds of a yen. */
      readonly shares?: readonly Part[];
    }
);

export type Transfer = { readonly from: number; readonly to: number; readonly amount: bigint };

/** Turns a row into an entry, or undefined if it moves no money. */
export function entryOf(line: Line, isPayment: boolean): Outcome<Entry | undefined, RowProblem> {
  const { row, day, currency, digits, net } = line;
  const sum = sumOf(net);
  if (sum !== 0n) {
    return refused({ row, code: "not_zero", sum: decimalText(sum, digits), currency });
  }
  if (net.length === 0 && (line.cost ?? 0n) === 0n) return done(undefined);
  const title = line.description === "" ? line.category : line.description;
  const head = { row, id: line.id, day, title, currency };
  if (!isPayment || net.length === 0) {
    return (line.cost ?? 0n) < 0n || isReimbursement(line)
      ? refundOf(line, head)
      : expenseOf(line, head);
  }
  const transfers = transfersOf(line);
  return done(transfers.length === 0 ? undefined : { ...head, kind: "payment", transfers });
}

/** Returns whether one person gave another the whole cost. Every payment does, and some expenses. */
export function isPaymentShaped({ cost, net }: Line): boolean {
  const lent = sumOf(net.filter(({ amount }) => amount > 0n));
  return net.length === 2 && (cost === undefined || cost === lent);
}

/** Pairs payers with receivers in column order until all amounts are covered. */
export function transfersOf({ net, digits, exponent }: Line): readonly Transfer[] {
  const transfers: Transfer[] = [];
  const getting = net.filter(({ amount }) => amount < 0n).map((part) => ({ ...part }));
  for (const { person: from, amount } of net.filter((part) => part.amount > 0n)) {
    let left = amount;
    for (const part of getting) {
      const given = smaller(left, -part.amount);
      left -= given;
      part.amount += given;
      const whole = rounded(given, digits - exponent);
      if (whole > 0n) transfers.push({ from, to: part.person, amount: whole });
    }
  }
  return transfers;
}

function smaller(a: bigint, b: bigint): bigint {
  return [a, b].sort((left, right) => (left < right ? -1 : 1))[0] ?? a;
}

/**
 * Recognises Splitwise's reimbursement, which has a positive cost: one person received it, and each of the others
 * is owed an equal share. Several payers of an equally split expense cannot produce these amounts.
 */
function isReimbursement({ cost, net, payer }: Line): boolean {
  const owed = net.filter(({ amount }) => amount > 0n);
  if (cost === undefined || payer !== undefined) return false;
  if (owed.length < 2 || owed.length !== net.length - 1) return false;
  const count = BigInt(net.length);
  return owed.every(({ amount }) => amount * count > cost - count && amount * count < cost + count);
}

type Head = Pick<Entry, "row" | "day" | "title" | "currency">;
type ExpenseEntry = Extract<Entry, { readonly kind: "expense" }>;

/** Builds a refund: the expense with the opposite amounts, negated. */
function refundOf(line: Line, head: Head): Outcome<Entry, RowProblem> {
  const negated = (parts: readonly Part[]) =>
    parts.map(({ person, amount }) => ({ person, amount: -amount }));
  const { cost = 0n, net } = line;
  const expense = expenseOf({ ...line, cost: cost < 0n ? -cost : cost, net: negated(net) }, head);
  if (!expense.ok) return expense;
  const { value } = expense;
  return done({
    ...value,
    cost: -value.cost,
    paid: negated(value.paid),
    used: negated(value.used),
  });
}

/** Builds an expense. The cost that net amounts do not explain is paid and used by the largest payer. */
function expenseOf(
  { row, day, currency, exponent, digits, net, ...line }: Line,
  head: Head,
): Outcome<ExpenseEntry, RowProblem> {
  const ended = endedBefore(day, currency);
  if (ended !== undefined) return refused({ row, code: "former_currency", currency, ended });
  const lent = sumOf(net.filter(({ amount }) => amount > 0n));
  const cost = line.cost ?? lent;
  const unit = 10n ** (digits - exponent);
  const whole = rounded(cost, digits - exponent);
  if (cost < lent || cost <= 0n || whole === 0n) {
    return refused({
      row,
      code: "cost",
      cost: whole,
      lent: rounded(lent, digits - exponent),
      currency,
    });
  }
  if (line.cost !== undefined && cost % unit !== 0n) {
    return refused({ row, code: "amount", text: decimalText(cost, digits).replace(/0+$/, "") });
  }
  const largest =
    line.payer ?? [...net].sort((a, b) => (a.amount > b.amount ? -1 : 1))[0]?.person ?? 0;
  const withRest = (parts: readonly Part[]) => {
    const sums = new Map(parts.map(({ person, amount }) => [person, amount]));
    sums.set(largest, (sums.get(largest) ?? 0n) + cost - lent);
    return [...sums]
      .map(([person, amount]) => ({ person, amount }))
      .filter(({ amount }) => amount !== 0n);
  };
  const paid = withRest(net.filter(({ amount }) => amount > 0n));
  const used = withRest(
    net
      .filter(({ amount }) => amount < 0n)
      .map(({ person, amount }) => ({ person, amount: -amount })),
  );
  return done({
    ...head,
    kind: "expense",
    cost: whole,
    paid: wholeParts(paid, whole, unit),
    used: wholeParts(used, whole, unit),
    ...(used.every(({ amount }) => amount % unit === 0n) ? {} : { shares: used }),
  });
}

/** Rounds parts to whole minor units by largest remainder. */
function wholeParts(parts: readonly Part[], total: bigint, unit: bigint): readonly Part[] {
  if (parts.every(({ amount }) => amount % unit === 0n)) {
    return parts.map(({ person, amount }) => ({ person, amount: amount / unit }));
  }
  const weights = parts.map(({ person, amount }) => ({
    member: String(person).padStart(6, "0"),
    weight: amount,
  }));
  return apportion(total, weights)
    .map(({ member, amount }) => ({ person: Number(member), amount }))
    .filter(({ amount }) => amount !== 0n);
}

/** Drops `digits` decimals, rounding half up. */
function rounded(amount: bigint, digits: bigint): bigint {
  const unit = 10n ** digits;
  return (amount + unit / 2n) / unit;
}

export function sumOf(parts: readonly Part[]): bigint {
  return parts.reduce((sum, { amount }) => sum + amount, 0n);
}

/** Reads an amount with `digits` decimals. Returns undefined if it is malformed, too precise or out of range. */
export function scaled(text: string, digits: bigint, point: Point = "."): bigint | undefined {
  const read = scaledNumber(text, { scale: Number(digits), point });
  return read.ok && isMinor(read.units) ? read.units : undefined;
}
