import { formatDecimal } from "@receipts/formats/ledger/minor.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { type CurrencySums, matchesStatedTotal } from "../exchange/column-sums.ts";
import type { EntryContent } from "../exchange/entry-content.ts";
import type { ImportProblem, RowProblem } from "../exchange/import-problem.ts";
import type { ParsedExport } from "../exchange/read-splitwise.ts";
import { getCurrencyExponent } from "../money/currency.ts";
import { formatMoney } from "./problem-messages.ts";

/** Explains why a file was not imported, with one line per invalid row. */
export function formatImportProblem(file: string, problem: ImportProblem): string {
  switch (problem.code) {
    case "empty":
      return `${file} is not valid CSV: the file is empty`;
    case "quote":
      return `${file} is not valid CSV: in row ${problem.row} a quote is unclosed or appears in an unquoted cell`;
    case "length":
      return `${file}: row ${problem.row} exceeds the row limit: split the file`;
    case "heading":
      return `${file}:${problem.row}: expected Date,Description,Category,Cost,Currency followed by at least two people, found ${quoteInput(problem.found.join(","))}`;
    case "name":
      return problem.owner === "group"
        ? `${quoteInput(problem.name)} is not a valid group name: pass --group with one line of 1 to 200 characters without leading or trailing spaces`
        : `${file}:1: ${quoteInput(problem.name)} is not a valid name for a person: expected one line of 1 to 200 characters without leading or trailing spaces`;
    case "duplicate_name":
      return `${file}:1: two people are called ${quoteInput(problem.name)}: rename one of them`;
    case "mixed_date_formats":
      return `${file}: ${quoteInput(problem.day)} is day-first but ${quoteInput(problem.month)} is month-first: use the format 2026-10-03 for all dates`;
    case "rows":
      return formatRowProblems(file, problem.rows);
  }
}

/**
 * Reports the currencies in which fractional amounts were rounded, and the extra entries that cancel out the rounding
 * errors.
 */
export function formatRoundingNotes(
  { sums }: ParsedExport,
  roundingEntries: readonly EntryContent[],
): readonly string[] {
  return sums.flatMap(({ currency, fractionalRows: { length } }) => {
    if (length === 0) return [];
    const rows = formatCount(length, "row has", "rows have");
    const rounded = `${rows} fractions of ${formatMoney(1n, currency)}, which were rounded`;
    const roundingEntry = roundingEntries.find((each) => each.currency === currency);
    if (roundingEntry === undefined) return [rounded];
    const entry = `“${roundingEntry.title}” (${formatMoney(roundingEntry.cost, currency)})`;
    return [`${rounded}; added ${entry} to match the file's balances`];
  });
}

/** Reports each `Total balance` row that cannot be read, or is not the sum of the file's rows. */
export function formatTotalWarnings(
  file: string,
  { people, sums, unreadableTotals }: ParsedExport,
): readonly string[] {
  const unreadableWarnings = unreadableTotals.map(
    (each) => `${file}: row ${each.row}: the total was not checked: ${formatRowProblem(each)}`,
  );
  const mismatchWarnings = sums.flatMap((each) => {
    const { statedTotal, columnTotals } = each;
    if (statedTotal === undefined || matchesStatedTotal(each)) return [];
    const differences = statedTotal.amounts.flatMap((amount, index) => {
      const sum = columnTotals[index] ?? 0n;
      if (sum === amount) return [];
      return [
        `  ${people[index]}: ${formatFileAmount(sum, each)} in the rows, ${formatFileAmount(amount, each)} in the total`,
      ];
    });
    return [
      `${file}: row ${statedTotal.row}: the total is not the sum of the rows, so a row is missing or was edited: export the file again`,
      ...differences,
    ];
  });
  return [...unreadableWarnings, ...mismatchWarnings];
}

/** Formats an amount from a file, which may have more decimals than its currency. */
export function formatFileAmount(
  amount: bigint,
  { currency, digits }: Pick<CurrencySums, "currency" | "digits">,
): string {
  const unit = 10n ** (digits - (getCurrencyExponent(currency) ?? 0n));
  if (amount % unit === 0n) return formatMoney(amount / unit, currency);
  return `${formatDecimal(amount, digits)} ${currency}`;
}

/** The maximum number of invalid rows that one message lists. */
const listedRowsMax = 100;

function formatRowProblems(file: string, rows: readonly RowProblem[]): string {
  const omittedCount = rows.length - listedRowsMax;
  return [
    `${file}: ${formatCount(rows.length, "row")} cannot be imported, so nothing was written`,
    ...rows
      .slice(0, listedRowsMax)
      .map((each) => `${file}: row ${each.row}: ${formatRowProblem(each)}`),
    ...(omittedCount > 0 ? [`${file}: and ${omittedCount} more`] : []),
  ].join("\n");
}

function formatRowProblem(problem: RowProblem): string {
  switch (problem.code) {
    case "cells":
      return `${problem.found} cells, but the header has ${problem.expected}`;
    case "date":
      return `${quoteInput(problem.text)} is not a date: use the format 2026-10-03`;
    case "date_unclear":
      return `${quoteInput(problem.text)} is an ambiguous date: pass --dates day-first or --dates month-first`;
    case "currency":
      return `${quoteInput(problem.text)} is not an ISO 4217 currency: use a code such as EUR`;
    case "former_currency":
      return `${problem.currency} was withdrawn in ${problem.withdrawnOn}, before that date: correct the date or the currency`;
    case "amount":
      return `${quoteInput(problem.text)} is not a valid amount in its currency`;
    case "amount_unclear":
      return `${quoteInput(problem.text)} is ambiguous (thousands or decimal separator): remove any thousands separator`;
    case "title":
      return "the description is empty, longer than 200 characters, or not valid text";
    case "not_zero":
      return `the member columns add up to ${problem.sum} ${problem.currency} instead of 0`;
    case "cost":
      return `the cost is ${formatMoney(problem.cost, problem.currency)}, but members lent ${formatMoney(problem.lent, problem.currency)}`;
    case "payers":
      return `${quoteInput(problem.text)} does not say who paid the full cost: use a name, or "Ann 5.00, Bea 7.00"`;
    case "unpaired_exchange":
      return "an exchange needs two rows with the same id, one per currency, between the same two members";
    case "spliit_shares":
      return `the shares in this Spliit export add up to ${problem.sum} ${problem.currency} instead of the cost, ${problem.total}: correct the row`;
    case "spliit_payer":
      return problem.candidates.length === 0
        ? "a Spliit export marks the one payer by the sign of their share, but this row does not: correct the signs"
        : `this Spliit export does not say who paid: add a column "Paid by" and enter ${problem.candidates.join(" or ")} in this row`;
    case "total_unclear":
      return "the row has no category and no cost: add the cost, or remove the row if it is a total";
    case "payment_unclear":
      return `the row could be a payment or an expense: pass the file's payment category, such as --payments ${quoteInput(problem.category)}, or --payments none`;
  }
}
