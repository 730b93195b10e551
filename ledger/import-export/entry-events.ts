import type { Event } from "@receipts/formats/ledger/events.ts";
import { eventSchema } from "@receipts/formats/ledger/events.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { convertAmount } from "../money/convert.ts";
import { getCurrencyExponent } from "../money/currency.ts";
import type { ImportEntry, ImportTransfer, PersonAmount } from "./import-entry.ts";
import type { RowProblem } from "./import-problem.ts";

/** The group, members and id source for the events of an imported file. */
export type ImportEventContext = {
  readonly group: string;
  /** The group's members, in the order of the file's columns. */
  readonly members: readonly { readonly id: string }[];
  readonly newId: () => string;
  /**
   * Whether the minor units left over by a split rotate among the members. Version 1 of the events format cannot
   * express this.
   */
  readonly rotatesRemainders?: boolean;
};

/**
 * Converts an imported entry to events. An entry with several transfers produces one event for each, and any other
 * entry produces one.
 */
export function entryToEvents(
  entry: ImportEntry,
  context: ImportEventContext,
): Result<readonly Event[], RowProblem> {
  const events: Event[] = [];
  for (const rawEvent of buildRawEvents(entry, context)) {
    // Parse with the schema, so that an imported event is validated as strictly as one from an events file.
    const decoded = eventSchema.safeParse(rawEvent);
    if (!decoded.success) return failure({ row: entry.row, code: "title" });
    events.push(decoded.data);
  }
  return success(events);
}

function buildRawEvents(entry: ImportEntry, context: ImportEventContext): readonly unknown[] {
  const { day: date, currency } = entry;
  const { group, members, newId } = context;
  const getMemberId = (person: number) => members[person]?.id;
  const createHeader = () => ({ id: newId(), at: `${date}T00:00:00.000Z`, group });
  const toAmountFields = ({ amount }: Pick<ImportTransfer, "amount">) => {
    return { date, amount: { currency, minor: amount.toString() } };
  };
  switch (entry.kind) {
    case "payment":
      return entry.transfers.map((transfer) => ({
        type: "settlement.recorded",
        ...createHeader(),
        settlement: newId(),
        from: getMemberId(transfer.from),
        to: getMemberId(transfer.to),
        ...toAmountFields(transfer),
      }));
    case "forgiven":
      return entry.transfers.map((transfer) => ({
        type: "write_off.recorded",
        ...createHeader(),
        writeOff: newId(),
        debtor: getMemberId(transfer.from),
        creditor: getMemberId(transfer.to),
        ...toAmountFields(transfer),
      }));
    case "exchange":
      return [
        {
          type: "exchange.recorded",
          ...createHeader(),
          exchange: newId(),
          from: getMemberId(entry.from),
          to: getMemberId(entry.to),
          ...toAmountFields(entry),
          into: entry.into,
          rate: findExchangeRate(entry),
        },
      ];
    case "expense":
      return [buildRawExpense(entry, { ...context, createHeader, date })];
  }
}

function buildRawExpense(
  { title, currency, cost, paid, owed, shares }: Extract<ImportEntry, { readonly kind: "expense" }>,
  {
    members,
    newId,
    rotatesRemainders = false,
    createHeader,
    date,
  }: ImportEventContext & { readonly createHeader: () => object; readonly date: string },
) {
  const toMemberAmounts = (amounts: readonly PersonAmount[], field: "minor" | "weight") =>
    amounts.map(({ person, amount }) => ({
      member: members[person]?.id,
      [field]: amount.toString(),
    }));
  return {
    type: "expense.created",
    ...createHeader(),
    expense: newId(),
    version: 1,
    date,
    // A cell may span lines, but a title may not.
    title: title.replaceAll(/[\t\r\n]+/g, " "),
    total: { currency, minor: cost.toString() },
    paidBy: toMemberAmounts(paid, "minor"),
    split:
      rotatesRemainders && shares !== undefined
        ? { mode: "shares", shares: toMemberAmounts(shares, "weight"), remainder: "in_turns" }
        : { mode: "exact", amounts: toMemberAmounts(owed, "minor") },
  };
}

/** Returns the shortest decimal rate that converts `amount` to exactly `receivedAmount`. */
function findExchangeRate({
  currency,
  amount,
  into,
  receivedAmount,
}: Extract<ImportEntry, { readonly kind: "exchange" }>): string | undefined {
  const [sourceExponent = 0n, targetExponent = 0n] = [
    getCurrencyExponent(currency),
    getCurrencyExponent(into),
  ];
  for (let decimals = 0n; decimals <= 30n; decimals += 1n) {
    const scale = 10n ** decimals;
    const denominator = amount * 10n ** targetExponent;
    const rate = (receivedAmount * 10n ** sourceExponent * scale + denominator / 2n) / denominator;
    const digits = rate.toString().padStart(Number(decimals) + 1, "0");
    const pointIndex = digits.length - Number(decimals);
    const text =
      decimals === 0n ? digits : `${digits.slice(0, pointIndex)}.${digits.slice(pointIndex)}`;
    const converted = convertAmount({ currency, minor: toMinor(amount) }, into, text);
    if (converted.ok && converted.value.minor === receivedAmount) return text;
  }
  return undefined;
}
