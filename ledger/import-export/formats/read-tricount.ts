import { failure, type Result } from "@receipts/formats/result.ts";
import type { ParsedTable } from "@receipts/formats/tables/find-table.ts";
import type { Bill } from "../bill.ts";
import { amountsToParts, billsToExport } from "../bills.ts";
import type { ImportProblem } from "../import-problem.ts";
import { parseRows, type RowCells } from "../named-columns.ts";
import { normalizeLabel } from "../normalize-label.ts";
import type { ImportHints, ParsedExport } from "../parsed-export.ts";

// Tricount does not document its export. This layout is the one that public scripts and importers read from real
// files: each person has a positive "Paid by" column and a negative "Impacted to" column, both in the group's default
// currency. Income reverses all signs.

const sharePattern = /^impacted to (.+)$/i;
const totalPattern = /^amount in default currency \((.+)\)$/i;
const footerPattern = /^tricount .* - exported on /i;
const transactionTypes = ["Normal", "Expense", "Income", "Money transfer"];

type Layout = {
  readonly people: readonly string[];
  readonly totalColumn: string;
  readonly currency: string;
};

export function isTricountHeader(cells: readonly string[]): boolean {
  return cells.some(isShareHeader);
}

/** Reads a Tricount export in English. */
export function readTricount(
  table: ParsedTable,
  { dates }: ImportHints,
): Result<ParsedExport, ImportProblem> {
  const heading = table.heading.map((cell) => unescapeAmpersands(cell).normalize());
  const people = heading.flatMap((cell) => sharePattern.exec(cell)?.[1]?.trim() ?? []);
  const totalColumn = heading.find((cell) => totalPattern.test(cell));
  if (totalColumn === undefined) {
    const column = "Amount in default currency (CODE)";
    return failure({ code: "missing_column", app: "Tricount", row: table.row, column });
  }
  const currency = totalPattern.exec(totalColumn)?.[1]?.toUpperCase() ?? "";
  const columns = {
    app: "Tricount",
    date: "Date & time",
    numbers: [totalColumn, ...people.flatMap((name) => [`Paid by ${name}`, `Impacted to ${name}`])],
    required: ["Title"],
    optional: [
      ...["Amount", "Currency", "Exchange rate", "Transaction type"],
      ...["Category", "Paid by", "Attachment URL"],
    ],
  };
  const secondHeader = table.rows.find(({ cells }) => cells.filter(isShareHeader).length > 1);
  if (secondHeader !== undefined)
    return failure({ code: "rows", rows: [{ row: secondHeader.row, code: "second_group" }] });
  const rows = table.rows.filter(({ cells }) => !isFooter(cells));
  const bills = parseRows({ ...table, heading, rows }, { columns, dates }, (cells) =>
    parseBill(cells, { people, totalColumn, currency }),
  );
  return bills.ok ? billsToExport(bills.value, people) : bills;
}

function isShareHeader(cell: string): boolean {
  return sharePattern.test(cell);
}

function isFooter(cells: readonly string[]): boolean {
  const [text = "", ...others] = cells.map((cell) => cell.trim()).filter((cell) => cell !== "");
  return others.length === 0 && footerPattern.test(text);
}

function parseBill(
  { row, day, getText, parseNumber, reject, unwrap }: RowCells,
  layout: Layout,
): Bill {
  const total = parseNumber(getText(layout.totalColumn));
  const text = getText("Transaction type");
  const type = normalizeLabel(text);
  if (type !== "" && !transactionTypes.map(normalizeLabel).includes(type))
    reject({ row, code: "cell_value", column: "Transaction type", text, known: transactionTypes });
  if (type === "income" && total > 0n) reject({ row, code: "income_sign" });
  if (type !== "income" && total < 0n) reject({ row, code: "negative_expense" });
  const common = { row, total, currency: layout.currency };
  const parseParts = (prefix: string, sign: bigint) => {
    const amounts = layout.people.map((name) => ({
      name,
      amount: sign * parseNumber(getText(`${prefix} ${name}`) || "0"),
    }));
    return unwrap(amountsToParts(amounts, common, prefix));
  };
  return {
    ...common,
    day,
    title: unescapeAmpersands(getText("Title") || getText("Category")),
    isPayment: type === "money transfer",
    payers: parseParts("Paid by", 1n),
    sharers: parseParts("Impacted to", -1n),
  };
}

/** Some exports write `&` as an HTML entity, even in the header. */
function unescapeAmpersands(text: string): string {
  return text.replaceAll(/&amp;/gi, "&");
}
