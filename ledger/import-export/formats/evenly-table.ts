import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { getCurrencyExponent } from "../../money/currency.ts";
import type { ImportEntry, ImportTransfer, PersonAmount } from "../import-entry.ts";
import type { RowProblem } from "../import-problem.ts";
import { normalizeLabel } from "../normalize-label.ts";
import { deriveTransfers, type ParsedRow, sumAmounts } from "../parsed-row.ts";
import { parseScaledAmount } from "./splitwise-entry.ts";

// The columns that evenly's exported tables add to Splitwise's layout.

/** The header of the payers column. It is needed because net amounts alone do not show the payer's share. */
export const payersHeader = "Paid by";

/**
 * The header of the entry id column. It comes last, so that the members' columns keep the positions that they had
 * before it was added.
 */
export const entryIdHeader = "Entry ID";

/** The text in the Category column for each kind of entry. */
export const entryCategories = {
  expense: "Expense",
  payment: "Payment",
  forgiven: "Forgiven",
  exchange: "Exchange",
} as const satisfies Record<ImportEntry["kind"], string>;

/** Formats a single payer as a name, and several payers with their amounts: `Ann 5.00, Bea 7.00`. */
export function formatPayers(
  paid: readonly { readonly name: string; readonly minor: bigint }[],
  exponent: bigint,
): string {
  const [firstPayer, ...otherPayers] = paid;
  if (firstPayer !== undefined && otherPayers.length === 0) return firstPayer.name;
  return paid.map(({ name, minor }) => `${name} ${formatDecimal(minor, exponent)}`).join(", ");
}

/** Returns the title of an exchange: `2000 JPY for 1160.00 INR`. */
export function formatExchangeTitle(amount: string, receivedAmount: string): string {
  return `${amount} for ${receivedAmount}`;
}

/** Parses a row of a table that evenly exported. Exchanges span two rows, so `parseExchanges` handles them instead. */
export function parseEvenlyRow(
  parsedRow: ParsedRow,
  people: readonly string[],
): Result<ImportEntry | undefined, RowProblem> {
  const { row, id, day, description: title, currency, category, digits, exponent, net } = parsedRow;
  const sum = sumAmounts(net);
  if (sum !== 0n) {
    return failure({ row, code: "not_zero", sum: formatDecimal(sum, digits), currency });
  }
  const common = { row, id, day, title, currency };
  const kind = normalizeLabel(category);
  if (kind === normalizeLabel(entryCategories.payment)) {
    return success({ ...common, kind: "payment", transfers: deriveTransfers(parsedRow) });
  }
  if (kind === normalizeLabel(entryCategories.forgiven)) {
    return success({ ...common, kind: "forgiven", transfers: deriveTransfers(parsedRow) });
  }
  const minorUnitSize = 10n ** (digits - exponent);
  const { cost } = parsedRow;
  if (cost === undefined) return failure({ row, code: "amount", text: "" });
  const names = people.map(normalizeLabel);
  const paid = parsePayers(normalizeLabel(parsedRow.paidBy), { people: names, cost, digits });
  if (paid === undefined) return failure({ row, code: "payers", text: parsedRow.paidBy });
  const shares = people.map((_, person) => ({
    person,
    amount: findAmount(paid, person) - findAmount(net, person),
  }));
  const fractionalAmount = [...paid, ...shares].find(({ amount }) => amount % minorUnitSize !== 0n);
  if (fractionalAmount !== undefined) {
    return failure({ row, code: "amount", text: formatDecimal(fractionalAmount.amount, digits) });
  }
  const toMinorUnits = (amounts: readonly PersonAmount[]) =>
    amounts
      .filter(({ amount }) => amount !== 0n)
      .map(({ person, amount }) => ({ person, amount: amount / minorUnitSize }));
  return success({
    ...common,
    kind: "expense",
    cost: cost / minorUnitSize,
    paid: toMinorUnits(paid),
    owed: toMinorUnits(shares),
  });
}

function findAmount(amounts: readonly PersonAmount[], person: number): bigint {
  return amounts.find((personAmount) => personAmount.person === person)?.amount ?? 0n;
}

type PayerContext = {
  readonly people: readonly string[];
  readonly cost: bigint;
  readonly digits: bigint;
};

/**
 * Parses who paid what, comparing normalized names. A name may contain commas and digits, so this picks the parse
 * whose amounts add up to the cost.
 */
function parsePayers(
  text: string,
  { people, cost, digits }: PayerContext,
): readonly PersonAmount[] | undefined {
  const singlePayer = people.indexOf(text);
  if (singlePayer !== -1) return [{ person: singlePayer, amount: cost }];
  const parseFrom = (offset: number): readonly (readonly PersonAmount[])[] => {
    if (offset > text.length) return [[]];
    return people.flatMap((name, person) => {
      if (!text.startsWith(`${name} `, offset)) return [];
      const start = offset + name.length + 1;
      const number = /-?\d+(?:\.\d+)?(?=, |$)/y;
      number.lastIndex = start;
      const numberText = number.exec(text)?.[0];
      const amount = numberText === undefined ? undefined : parseScaledAmount(numberText, digits);
      if (numberText === undefined || amount === undefined) return [];
      return parseFrom(start + numberText.length + 2).map((rest) => [{ person, amount }, ...rest]);
    });
  };
  return parseFrom(0).find((amounts) => sumAmounts(amounts) === cost);
}

export function isExchangeRow({ category }: ParsedRow): boolean {
  return normalizeLabel(category) === normalizeLabel(entryCategories.exchange);
}

/** Reads the exchanges of a table. Each has two rows with the same id, one for each currency. */
export function parseExchanges(
  parsedRows: readonly ParsedRow[],
): readonly Result<ImportEntry, RowProblem>[] {
  const outcomes: Result<ImportEntry, RowProblem>[] = [];
  const unpaired: ParsedRow[] = [];
  for (const parsedRow of parsedRows) {
    const index = unpaired.findIndex((other) => isSameExchange(other, parsedRow));
    const [first] = index === -1 ? [] : unpaired.splice(index, 1);
    if (first === undefined) unpaired.push(parsedRow);
    else outcomes.push(parseExchangePair(first, parsedRow));
  }
  return [...outcomes, ...unpaired.map(parseLegacyExchange)];
}

function isSameExchange(one: ParsedRow, other: ParsedRow): boolean {
  if (one.currency === other.currency || one.id !== other.id) return false;
  return one.id !== undefined || (one.day === other.day && one.description === other.description);
}

function parseExchangePair(first: ParsedRow, second: ParsedRow): Result<ImportEntry, RowProblem> {
  const { row, id, day, description: title, currency } = first;
  const [outgoing, incoming] = [getSingleTransfer(first), getSingleTransfer(second)];
  if (outgoing === undefined || incoming?.from !== outgoing.to || incoming.to !== outgoing.from) {
    return failure({ row, code: "unpaired_exchange" });
  }
  const received = { into: second.currency, receivedAmount: incoming.amount };
  return success({ row, id, day, title, currency, kind: "exchange", ...outgoing, ...received });
}

/**
 * Parses an exchange in a table exported by release 0.2.0. Those tables have no ids and only one row per exchange,
 * whose title contains the received amount.
 */
function parseLegacyExchange(parsedRow: ParsedRow): Result<ImportEntry, RowProblem> {
  const { row, day, description: title, currency } = parsedRow;
  const transfer = getSingleTransfer(parsedRow);
  const [, number = "", into = ""] = / for (\d+(?:\.\d+)?) ([A-Z]{3})$/.exec(title) ?? [];
  const exponent = getCurrencyExponent(into);
  const receivedAmount = exponent === undefined ? undefined : parseScaledAmount(number, exponent);
  if (
    transfer === undefined ||
    receivedAmount === undefined ||
    into === currency ||
    parsedRow.id !== undefined
  ) {
    return failure({ row, code: "unpaired_exchange" });
  }
  return success({
    row,
    day,
    title,
    currency,
    kind: "exchange",
    ...transfer,
    into,
    receivedAmount,
  });
}

function getSingleTransfer(parsedRow: ParsedRow): ImportTransfer | undefined {
  return parsedRow.net.length === 2 && sumAmounts(parsedRow.net) === 0n
    ? deriveTransfers(parsedRow)[0]
    : undefined;
}
