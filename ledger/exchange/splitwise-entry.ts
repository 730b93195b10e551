import { formatDecimal, isMinor } from "@receipts/formats/ledger/minor.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { DecimalMark } from "@receipts/formats/tables/normalize-number.ts";
import { parseScaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { apportion } from "../money/apportion.ts";
import { findWithdrawalBefore } from "../money/currency.ts";
import type { RowProblem } from "./import-problem.ts";

/** A parsed row before validation. */
export type ParsedRow = {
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
  readonly net: readonly PersonAmount[];
};

/** An amount for one person. People are numbered from 0, in the order of their columns. */
export type PersonAmount = { readonly person: number; readonly amount: bigint };

/** The entry that a row describes, in minor units. */
export type ImportEntry = {
  readonly row: number;
  /** The entry's id in the ledger that exported it. */
  readonly id?: string | undefined;
  readonly day: string;
  readonly title: string;
  readonly currency: string;
} /** For a forgiven debt, the debtor is `from`, like the payer of a payment. */ & (
  | { readonly kind: "payment" | "forgiven"; readonly transfers: readonly ImportTransfer[] }
  /** `from` gives an amount and receives its `worth` in the currency `into`. */
  | ({ readonly kind: "exchange"; readonly into: string; readonly worth: bigint } & ImportTransfer)
  | {
      readonly kind: "expense";
      readonly cost: bigint;
      readonly paid: readonly PersonAmount[];
      readonly used: readonly PersonAmount[];
      /** The weights of the shares, where these are not whole minor units, such as thirds of a yen. */
      readonly shares?: readonly PersonAmount[];
    }
);

export type ImportTransfer = {
  readonly from: number;
  readonly to: number;
  readonly amount: bigint;
};

/** Turns a row into an entry, or undefined if it moves no money. */
export function rowToEntry(
  line: ParsedRow,
  isPayment: boolean,
): Result<ImportEntry | undefined, RowProblem> {
  const { row, day, currency, digits, net } = line;
  const sum = sumAmounts(net);
  if (sum !== 0n) {
    return failure({ row, code: "not_zero", sum: formatDecimal(sum, digits), currency });
  }
  if (net.length === 0 && (line.cost ?? 0n) === 0n) return success(undefined);
  const title = line.description === "" ? line.category : line.description;
  const common = { row, id: line.id, day, title, currency };
  if (!isPayment || net.length === 0) {
    return (line.cost ?? 0n) < 0n || isReimbursement(line)
      ? buildRefund(line, common)
      : buildExpense(line, common);
  }
  const transfers = deriveTransfers(line);
  return success(transfers.length === 0 ? undefined : { ...common, kind: "payment", transfers });
}

/** Returns whether one person gave another the whole cost. Every payment does, and some expenses. */
export function isPaymentShaped({ cost, net }: ParsedRow): boolean {
  const lent = sumAmounts(net.filter(({ amount }) => amount > 0n));
  return net.length === 2 && (cost === undefined || cost === lent);
}

/** Pairs payers with receivers in column order until all amounts are covered. */
export function deriveTransfers({ net, digits, exponent }: ParsedRow): readonly ImportTransfer[] {
  const transfers: ImportTransfer[] = [];
  const receivers = net.filter(({ amount }) => amount < 0n).map((part) => ({ ...part }));
  for (const { person: from, amount } of net.filter((part) => part.amount > 0n)) {
    let remaining = amount;
    for (const part of receivers) {
      const transferred = minBigInt(remaining, -part.amount);
      remaining -= transferred;
      part.amount += transferred;
      const minorUnits = roundHalfUp(transferred, digits - exponent);
      if (minorUnits > 0n) transfers.push({ from, to: part.person, amount: minorUnits });
    }
  }
  return transfers;
}

function minBigInt(a: bigint, b: bigint): bigint {
  return [a, b].sort((left, right) => (left < right ? -1 : 1))[0] ?? a;
}

/**
 * Recognises Splitwise's reimbursement, which has a positive cost: one person received it, and each of the others
 * is owed an equal share. Several payers of an equally split expense cannot produce these amounts.
 */
function isReimbursement({ cost, net, payer }: ParsedRow): boolean {
  const owed = net.filter(({ amount }) => amount > 0n);
  if (cost === undefined || payer !== undefined) return false;
  if (owed.length < 2 || owed.length !== net.length - 1) return false;
  const count = BigInt(net.length);
  return owed.every(({ amount }) => amount * count > cost - count && amount * count < cost + count);
}

type CommonFields = Pick<ImportEntry, "row" | "day" | "title" | "currency">;
type ExpenseEntry = Extract<ImportEntry, { readonly kind: "expense" }>;

/** Builds a refund by building an expense from the opposite amounts and then negating it. */
function buildRefund(line: ParsedRow, common: CommonFields): Result<ImportEntry, RowProblem> {
  const negate = (parts: readonly PersonAmount[]) =>
    parts.map(({ person, amount }) => ({ person, amount: -amount }));
  const { cost = 0n, net } = line;
  const expense = buildExpense(
    { ...line, cost: cost < 0n ? -cost : cost, net: negate(net) },
    common,
  );
  if (!expense.ok) return expense;
  const { value } = expense;
  return success({
    ...value,
    cost: -value.cost,
    paid: negate(value.paid),
    used: negate(value.used),
  });
}

/**
 * Builds an expense. Any part of the cost that the net amounts do not explain is added to both the payment and the
 * share of the largest payer.
 */
function buildExpense(
  { row, day, currency, exponent, digits, net, ...line }: ParsedRow,
  common: CommonFields,
): Result<ExpenseEntry, RowProblem> {
  const ended = findWithdrawalBefore(day, currency);
  if (ended !== undefined) return failure({ row, code: "former_currency", currency, ended });
  const lent = sumAmounts(net.filter(({ amount }) => amount > 0n));
  const cost = line.cost ?? lent;
  const unit = 10n ** (digits - exponent);
  const minorUnits = roundHalfUp(cost, digits - exponent);
  if (cost < lent || cost <= 0n || minorUnits === 0n) {
    return failure({
      row,
      code: "cost",
      cost: minorUnits,
      lent: roundHalfUp(lent, digits - exponent),
      currency,
    });
  }
  if (line.cost !== undefined && cost % unit !== 0n) {
    return failure({ row, code: "amount", text: formatDecimal(cost, digits).replace(/0+$/, "") });
  }
  const largestPayer =
    line.payer ?? [...net].sort((a, b) => (a.amount > b.amount ? -1 : 1))[0]?.person ?? 0;
  const addRemainder = (parts: readonly PersonAmount[]) => {
    const sums = new Map(parts.map(({ person, amount }) => [person, amount]));
    sums.set(largestPayer, (sums.get(largestPayer) ?? 0n) + cost - lent);
    return [...sums]
      .map(([person, amount]) => ({ person, amount }))
      .filter(({ amount }) => amount !== 0n);
  };
  const paid = addRemainder(net.filter(({ amount }) => amount > 0n));
  const used = addRemainder(
    net
      .filter(({ amount }) => amount < 0n)
      .map(({ person, amount }) => ({ person, amount: -amount })),
  );
  return success({
    ...common,
    kind: "expense",
    cost: minorUnits,
    paid: roundParts(paid, minorUnits, unit),
    used: roundParts(used, minorUnits, unit),
    ...(used.every(({ amount }) => amount % unit === 0n) ? {} : { shares: used }),
  });
}

/** Rounds parts to whole minor units by largest remainder. */
function roundParts(
  parts: readonly PersonAmount[],
  total: bigint,
  unit: bigint,
): readonly PersonAmount[] {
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
function roundHalfUp(amount: bigint, digits: bigint): bigint {
  const unit = 10n ** digits;
  return (amount + unit / 2n) / unit;
}

export function sumAmounts(parts: readonly PersonAmount[]): bigint {
  return parts.reduce((sum, { amount }) => sum + amount, 0n);
}

/** Reads an amount with `digits` decimals. Returns undefined if it is malformed, too precise or out of range. */
export function parseScaledAmount(
  text: string,
  digits: bigint,
  decimalMark: DecimalMark = ".",
): bigint | undefined {
  const parsed = parseScaledNumber(text, { scale: Number(digits), point: decimalMark });
  return parsed.ok && isMinor(parsed.value) ? parsed.value : undefined;
}
