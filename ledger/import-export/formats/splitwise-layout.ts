import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { ParsedTable, TableProblem } from "@receipts/formats/tables/find-table.ts";
import { findTable } from "@receipts/formats/tables/find-table.ts";
import { normalizeNumber } from "@receipts/formats/tables/normalize-number.ts";
import { getCurrencyExponent } from "../../money/currency.ts";
import { unescapeFormula } from "../csv.ts";
import { isDateInAnyOrder } from "../date-order.ts";
import { normalizeLabel } from "../normalize-label.ts";
import { entryIdHeader, payersHeader } from "./evenly-table.ts";
import type { SplitwiseColumn } from "./splitwise-labels.ts";
import { headerLabels, splitwiseColumns } from "./splitwise-labels.ts";

/** The column positions of a file. */
export type ColumnLayout = {
  readonly table: ParsedTable;
  readonly positions: Readonly<Record<SplitwiseColumn, number>>;
  readonly people: readonly { readonly name: string; readonly index: number }[];
  /** The position of the payers column in evenly's tables. */
  readonly payersIndex: number | undefined;
  /** The position of the id column in evenly's tables. */
  readonly idIndex: number | undefined;
  /** The positions of the columns that only Spliit has. */
  readonly spliit:
    | {
        readonly reimbursementIndex: number;
        readonly splitModeIndex: number;
        /** Spliit Cloud exports net amounts, and Spliit exports shares. */
        readonly hasNetAmounts: boolean;
      }
    | undefined;
  /** Whether the columns were recognized by their header text, and not only by position. */
  readonly isInKnownLanguage: boolean;
};

/**
 * Finds the columns of an export by their headers, in any order. In an unknown language, falls back to their
 * positions.
 */
export function findLayout(text: string): Result<ColumnLayout, TableProblem> {
  const tableResult = findTable(text, (cells, next) => {
    return findColumnsByName(cells) !== undefined || isPositionalHeader(cells, next);
  });
  if (!tableResult.ok) return failure(tableResult.error);
  const table = tableResult.value;
  const { heading, row } = table;
  const byName = findColumnsByName(heading);
  const positions = byName ?? defaultPositions;
  const normalized = heading.map(normalizeLabel);
  const payers = normalized.indexOf(normalizeLabel(payersHeader));
  const id = payers === -1 ? -1 : normalized.lastIndexOf(normalizeLabel(entryIdHeader));
  const spliit = findSpliitColumns(normalized);
  const spliitColumns =
    spliit === undefined ? [] : spliitHeaders.map((it) => normalized.indexOf(it));
  const reservedColumns = new Set([...Object.values(positions), payers, id, ...spliitColumns]);
  const people = heading
    .map((name, index) => ({ name, index }))
    .filter((person) => !reservedColumns.has(person.index) && isPersonColumn(person.index, table));
  if (people.length < 2) return failure({ code: "heading", row, found: heading });
  const formats = { payersIndex: payers === -1 ? undefined : payers, spliit };
  return success({
    table,
    positions,
    people: people.map((each) => ({ ...each, name: unescapeCell(each.name, formats) })),
    idIndex: id === -1 ? undefined : id,
    ...formats,
    isInKnownLanguage: byName !== undefined,
  });
}

/** Removes the apostrophe with which evenly and Spliit keep a spreadsheet from reading text as a formula. */
export function unescapeCell(
  cell: string,
  { payersIndex, spliit }: Pick<ColumnLayout, "payersIndex" | "spliit">,
): string {
  if (spliit !== undefined) return cell.replace(/^'(?=[=+\-@])/, "");
  return payersIndex === undefined ? cell : unescapeFormula(cell);
}

/** The columns that only Spliit Cloud has. */
const spliitCloudHeaders = ["is settlement", "conversion source"];

/** Spliit's own columns. The cost and the people's columns are in the group's currency, whatever the original one. */
const spliitHeaders = [
  "is reimbursement",
  "split mode",
  "original cost",
  "original currency",
  "conversion rate",
  ...spliitCloudHeaders,
];

function findSpliitColumns(labels: readonly string[]): ColumnLayout["spliit"] {
  const reimbursementIndex = labels.findIndex((it) => /^is (reimbursement|settlement)$/.test(it));
  const splitModeIndex = labels.indexOf("split mode");
  if (reimbursementIndex === -1 || splitModeIndex === -1) return undefined;
  const hasNetAmounts = spliitCloudHeaders.some((header) => labels.includes(header));
  return { reimbursementIndex, splitModeIndex, hasNetAmounts };
}

const defaultPositions = { date: 0, description: 1, category: 2, cost: 3, currency: 4 } as const;

function findColumnsByName(cells: readonly string[]): ColumnLayout["positions"] | undefined {
  const normalized = cells.map(normalizeLabel);
  const [date, description, category, cost, currency] = splitwiseColumns.map((column) =>
    normalized.findIndex((word) => headerLabels[column].has(word)),
  );
  const positions = { date, description, category, cost, currency };
  return hasAllColumns(positions) ? positions : undefined;
}

function hasAllColumns(
  positions: Readonly<Record<SplitwiseColumn, number | undefined>>,
): positions is ColumnLayout["positions"] {
  return splitwiseColumns.every(
    (column) => positions[column] !== undefined && positions[column] !== -1,
  );
}

/** Recognizes a header in an unknown language by the date, currency and amounts in the next row. */
function isPositionalHeader(cells: readonly string[], next: readonly string[]): boolean {
  const [day = "", , , , currency = "", ...amounts] = next;
  return (
    cells.length > splitwiseColumns.length + 1 &&
    !isDateInAnyOrder(cells[0] ?? "") &&
    isDateInAnyOrder(day) &&
    getCurrencyExponent(currency) !== undefined &&
    amounts.length > 1 &&
    amounts.every((amount) => normalizeNumber(amount, ".") !== undefined)
  );
}

/** Returns whether a column holds a person's amounts, as opposed to notes that a user added. */
function isPersonColumn(index: number, { heading, rows }: ParsedTable): boolean {
  const cells = rows.map((row) => (row.cells[index] ?? "").trim()).filter((cell) => cell !== "");
  if (cells.length === 0) return heading[index] !== "" || rows.length === 0;
  return cells.some((cell) => normalizeNumber(cell, ".") !== undefined);
}
