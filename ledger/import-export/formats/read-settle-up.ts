import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { ParsedTable } from "@receipts/formats/tables/find-table.ts";
import type { Bill } from "../bill.ts";
import { amountsToParts, billsToExport } from "../bills.ts";
import type { ImportProblem, RowProblem } from "../import-problem.ts";
import { hasHeaders, parseRows, type RowCells } from "../named-columns.ts";
import { normalizeLabel } from "../normalize-label.ts";
import type { ImportHints, ParsedExport } from "../parsed-export.ts";

// Settle Up exports two pairs of parallel lists, separated by semicolons: the payers with their amounts, and the
// sharers with theirs. Its API documentation (api.settleup.io/entities) defines the types: a transaction is an expense
// or a transfer, and income is an expense with negative amounts. Balances are kept in the group's currency, which the
// export does not name.

const columns = {
  app: "Settle Up",
  date: "Date & time",
  numbers: ["Amount", "Split amounts", "Converted amount"],
  writesDecimalPoint: true,
  required: ["Who paid", "For whom", "Currency", "Purpose", "Type"],
  optional: ["Category", "Timezone", "Exchange rate", "Receipt"],
};

const types = ["expense", "transfer"];

/** A bill in its own currency, with its total in the group's currency if the file has it. */
type UnconvertedBill = Bill & { readonly converted: bigint | undefined };

export function isSettleUpHeader(cells: readonly string[]): boolean {
  return hasHeaders(cells, ["Who paid", "For whom"]);
}

/** Reads a Settle Up export in English. */
export function readSettleUp(
  table: ParsedTable,
  hints: ImportHints,
): Result<ParsedExport, ImportProblem> {
  const rows = parseRows(table, { columns, dates: hints.dates }, parseBill);
  if (!rows.ok) return rows;
  const bills = rows.value.flatMap((row) => (row.ok ? [row.value] : []));
  const currency = hints.currency ?? inferGroupCurrency(bills);
  if (currency !== undefined)
    return billsToExport(rows.value.map((row) => (row.ok ? convert(row.value, currency) : row)));
  const hasInvalidRows = bills.length < rows.value.length;
  return hasInvalidRows || bills.length === 0
    ? billsToExport(rows.value)
    : failure({ code: "no_currency" });
}

function parseBill({ row, day, getText, parseNumber, reject, unwrap }: RowCells): UnconvertedBill {
  const text = getText("Type");
  const type = normalizeLabel(text);
  if (!types.includes(type))
    reject({ row, code: "cell_value", column: "Type", text, known: types });
  const getList = (column: string) =>
    getText(column)
      .split(";")
      .map((item) => item.trim());
  // A list is text to a spreadsheet, so it keeps the app's decimal point.
  const parseNumbers = (column: string) =>
    getList(column).map((item, _, list) => parseNumber(item, list.length > 1 ? "." : undefined));
  const sum = (column: string) => parseNumbers(column).reduce((all, amount) => all + amount, 0n);
  const common = { row, total: sum("Amount"), currency: getText("Currency").toUpperCase() };
  const parseParts = (namesColumn: string, column: string) => {
    const [names, amounts] = [getList(namesColumn), parseNumbers(column)];
    if (names.length !== amounts.length) reject({ row, code: "lists", namesColumn, column });
    const pairs = names.map((name, index) => ({ name, amount: amounts[index] ?? 0n }));
    return unwrap(amountsToParts(pairs, common, column));
  };
  return {
    ...common,
    day,
    title: getText("Purpose") || getText("Category"),
    isPayment: type === "transfer",
    payers: parseParts("Who paid", "Amount"),
    sharers: parseParts("For whom", "Split amounts"),
    converted: getText("Converted amount") === "" ? undefined : sum("Converted amount"),
  };
}

/** Returns the currency of the rows that were not converted, if they all have the same one. */
function inferGroupCurrency(bills: readonly UnconvertedBill[]): string | undefined {
  const unconverted = bills.filter((bill) => bill.total !== 0n && !isConverted(bill));
  const [currency, ...others] = new Set(unconverted.map((bill) => bill.currency));
  return others.length === 0 ? currency : undefined;
}

function isConverted({ total, converted = total }: UnconvertedBill): boolean {
  return converted !== total;
}

function convert(bill: UnconvertedBill, currency: string): Result<Bill, RowProblem> {
  const { row, total, converted = 0n } = bill;
  if (total === 0n || (bill.currency === currency && !isConverted(bill)))
    return success({ ...bill, currency });
  return bill.currency !== currency && converted * total > 0n
    ? success({ ...bill, currency, total: converted })
    : failure({ row, code: "conversion", from: bill.currency, into: currency });
}
