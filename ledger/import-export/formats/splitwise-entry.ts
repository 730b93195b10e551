import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import { isMinor } from "@receipts/formats/ledger/minor.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { DecimalMark } from "@receipts/formats/tables/normalize-number.ts";
import { parseScaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { apportion } from "../../money/apportion.ts";
import { findWithdrawalBefore } from "../../money/currency.ts";
import type { ImportEntry, PersonAmount } from "../import-entry.ts";
import type { RowProblem } from "../import-problem.ts";
import { deriveTransfers, type ParsedRow, roundHalfUp, sumAmounts } from "../parsed-row.ts";

/** Turns a row into an entry, or undefined if it moves no money. */
export function rowToEntry(
  parsedRow: ParsedRow,
  isPayment: boolean,
): Result<ImportEntry | undefined, RowProblem> {
  const { row, day, currency, digits, net } = parsedRow;
  const sum = sumAmounts(net);
  if (sum !== 0n) {
    return failure({ row, code: "not_zero", sum: formatDecimal(sum, digits), currency });
  }
  if (net.length === 0 && (parsedRow.cost ?? 0n) === 0n) return success(undefined);
  const title = parsedRow.description === "" ? parsedRow.category : parsedRow.description;
  const common = { row, id: parsedRow.id, day, title, currency };
  if (!isPayment || net.length === 0) {
    return (parsedRow.cost ?? 0n) < 0n || isReimbursement(parsedRow)
      ? buildRefund(parsedRow, common)
      : buildExpense(parsedRow, common);
  }
  const transfers = deriveTransfers(parsedRow);
  return success(transfers.length === 0 ? undefined : { ...common, kind: "payment", transfers });
}

/**
 * Returns whether a row moves its whole cost from one person to one other person. This is true of every payment, and
 * also of some expenses.
 */
export function looksLikePayment({ cost, net }: ParsedRow): boolean {
  const lent = sumAmounts(net.filter(({ amount }) => amount > 0n));
  return net.length === 2 && (cost === undefined || cost === lent);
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
function buildRefund(parsedRow: ParsedRow, common: CommonFields): Result<ImportEntry, RowProblem> {
  const negate = (amounts: readonly PersonAmount[]) =>
    amounts.map(({ person, amount }) => ({ person, amount: -amount }));
  const { cost = 0n, net } = parsedRow;
  const expense = buildExpense(
    { ...parsedRow, cost: cost < 0n ? -cost : cost, net: negate(net) },
    common,
  );
  if (!expense.ok) return expense;
  const { value } = expense;
  return success({
    ...value,
    cost: -value.cost,
    paid: negate(value.paid),
    owed: negate(value.owed),
  });
}

/**
 * Builds an expense. The net amounts do not show what the payers spent on themselves, so that part of the cost is
 * attributed to the largest payer, both as paid and as owed.
 */
function buildExpense(
  { row, day, currency, exponent, digits, net, ...parsedRow }: ParsedRow,
  common: CommonFields,
): Result<ExpenseEntry, RowProblem> {
  const withdrawnOn = findWithdrawalBefore(day, currency);
  if (withdrawnOn !== undefined)
    return failure({ row, code: "former_currency", currency, withdrawnOn });
  const lent = sumAmounts(net.filter(({ amount }) => amount > 0n));
  const cost = parsedRow.cost ?? lent;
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
  if (parsedRow.cost !== undefined && cost % unit !== 0n) {
    return failure({ row, code: "amount", text: formatDecimal(cost, digits).replace(/0+$/, "") });
  }
  const largestPayer =
    parsedRow.payer ?? [...net].sort((a, b) => (a.amount > b.amount ? -1 : 1))[0]?.person ?? 0;
  const addRemainder = (amounts: readonly PersonAmount[]) => {
    const sums = new Map(amounts.map(({ person, amount }) => [person, amount]));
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
    paid: roundToMinorUnits(paid, minorUnits, unit),
    owed: roundToMinorUnits(used, minorUnits, unit),
    ...(used.every(({ amount }) => amount % unit === 0n) ? {} : { shares: used }),
  });
}

/** Rounds amounts to whole minor units with the largest remainder method. */
function roundToMinorUnits(
  amounts: readonly PersonAmount[],
  total: bigint,
  unit: bigint,
): readonly PersonAmount[] {
  if (amounts.every(({ amount }) => amount % unit === 0n)) {
    return amounts.map(({ person, amount }) => ({ person, amount: amount / unit }));
  }
  const weights = amounts.map(({ person, amount }) => ({
    member: String(person).padStart(6, "0"),
    weight: amount,
  }));
  return apportion(total, weights)
    .map(({ member, amount }) => ({ person: Number(member), amount }))
    .filter(({ amount }) => amount !== 0n);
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
