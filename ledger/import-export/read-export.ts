import { failure, type Result, success } from "@receipts/formats/result.ts";
import {
  findTable,
  type ParsedTable,
  type TableProblem,
} from "@receipts/formats/tables/find-table.ts";
import { hasPlausibleYear } from "@receipts/formats/tables/normalize-date.ts";
import { splitRows } from "@receipts/formats/tables/split-rows.ts";
import { isCospendHeader, readCospend } from "./formats/read-cospend.ts";
import { isSettleUpHeader, readSettleUp } from "./formats/read-settle-up.ts";
import { readSplitwise } from "./formats/read-splitwise.ts";
import { isTricountHeader, readTricount } from "./formats/read-tricount.ts";
import type { ImportProblem } from "./import-problem.ts";
import { hasAmbiguousDate } from "./named-columns.ts";
import type { ImportHints, ParsedExport } from "./parsed-export.ts";
import { readSheet } from "./sheets/read-sheet.ts";
import {
  type DeclaredRoles,
  hasDeclaredHeader,
  hasSheetColumns,
  isSheetHeader,
  lacksOneSheetColumn,
  lacksOnlyDate,
} from "./sheets/sheet-columns.ts";
import { rejectStrayQuotes } from "./stray-quotes.ts";

/** The formats that have headers of their own. Any other file is read in Splitwise's layout. */
const readers = [
  { isHeader: isCospendHeader, read: readCospend },
  { isHeader: isSettleUpHeader, read: readSettleUp },
  { isHeader: isTricountHeader, read: readTricount },
  { isHeader: isSheetHeader, read: readSheet },
];

/** Detects the format of a file by its header, and parses it. */
export function readExport(
  text: string,
  hints: ImportHints = {},
): Result<ParsedExport, ImportProblem> {
  const row = findLongRow(text);
  if (row !== undefined) return failure({ code: "long_cell", row, max: cellLengthMax });
  const file =
    hints.commonDay === undefined ? readFile(text, hints) : readUndatedSheet(text, hints);
  if (!file.ok) return file;
  const { currency, today } = hints;
  const { entries, sums, sheet } = file.value;
  const rows = entries
    .filter(({ day }) => !hasPlausibleYear(day, today))
    .map(({ row, day }) => ({ row, code: "year", day }) as const);
  if (rows.length > 0) return failure({ code: "rows", rows });
  if (currency === undefined) return file;
  const isUsed = sums.length === 0 || sums.some((each) => each.currency === currency);
  return isUsed ? file : failure({ code: "other_currency", currency, ...sheet?.currencySource });
}

/** A file with a longer cell is rejected. Spreadsheets allow half as much, or less. */
const cellLengthMax = 100_000;

/** Returns the first row that has too long a cell with every separator that splits the text. */
function findLongRow(text: string): number | undefined {
  if (text.length <= cellLengthMax) return undefined;
  let row: number | undefined;
  for (const separator of [",", ";", "\t"] as const) {
    const rows = splitRows(text, separator);
    if (!rows.ok) continue;
    const index = rows.value.findIndex((cells) =>
      cells.some(({ length }) => length > cellLengthMax),
    );
    if (index === -1) return undefined;
    row ??= index + 1;
  }
  return row;
}

function readFile(text: string, hints: ImportHints): Result<ParsedExport, ImportProblem> {
  return hints.columns?.size
    ? readDeclaredSheet(text, hints.columns, hints)
    : readAnyFormat(text, hints);
}

/** Reads a plain sheet that has no date column, and rejects any other file. */
function readUndatedSheet(text: string, hints: ImportHints): Result<ParsedExport, ImportProblem> {
  // Tricount's export has the other columns of a sheet, and a header for the date that sheets do not use.
  const isExport = (cells: readonly string[]) =>
    !hints.columns?.size && findReader(cells) !== undefined;
  const table = findTable(text, (cells) => lacksOnlyDate(cells, hints.columns) && !isExport(cells));
  if (table.ok) return rejectStrayQuotes(readSheet(table.value, hints), table.value, text);
  if (table.error.code !== "heading") return table;
  const file = readFile(text, hints);
  const hasUnknownHeader =
    !file.ok && ["heading", "missing_role", "no_such_column"].includes(file.error.code);
  return hasUnknownHeader ? file : failure({ code: "has_dates" });
}

function findReader(cells: readonly string[]) {
  return readers.find(({ isHeader }) => isHeader(cells));
}

/** Reads a file as a sheet. If no row is a complete header, the likeliest one is read, so that the error says what it lacks. */
function readDeclaredSheet(
  text: string,
  roles: DeclaredRoles,
  hints: ImportHints,
): Result<ParsedExport, ImportProblem> {
  const complete = findTable(text, (cells) => hasSheetColumns(cells, roles));
  const table =
    complete.ok || complete.error.code !== "heading"
      ? complete
      : findTable(text, (cells) => hasDeclaredHeader(cells, roles) || hasSheetColumns(cells));
  return table.ok ? rejectStrayQuotes(readSheet(table.value, hints), table.value, text) : table;
}

function readAnyFormat(text: string, hints: ImportHints): Result<ParsedExport, ImportProblem> {
  const table = findTable(text, (cells) => findReader(cells) !== undefined);
  const reader = table.ok ? findReader(table.value.heading) : undefined;
  if (table.ok && reader !== undefined) {
    const read = rejectStrayQuotes(reader.read(table.value, hints), table.value, text);
    return markAmbiguousDates(read, table.value);
  }
  const file = readSplitwise(text, hints);
  if (file.ok || table.ok) return file;
  // A sheet with other columns is tried last, because they may be the people of Splitwise's layout.
  const sheet =
    file.error.code === "heading" ? readOtherSheet(text, table.error, hints) : undefined;
  if (sheet !== undefined) return sheet;
  // Several of the apps also export JSON, which is an unknown format and not a CSV file with a misplaced quote.
  if (file.error.code === "quote" && /^\s*[[{]/.test(text))
    return failure({ code: "heading", row: 1, found: [text.trim().slice(0, 20)] });
  // If one of the other headers was found, `table` has the reason that its rows cannot be read.
  return file.error.code === "heading" && table.error.code !== "heading" ? table : file;
}

/** Reads a sheet that has unknown columns, or lacks one. Returns undefined if no row resembles the header of a sheet. */
function readOtherSheet(
  text: string,
  known: TableProblem,
  hints: ImportHints,
): Result<ParsedExport, ImportProblem> | undefined {
  const complete = findTable(text, (cells) => hasSheetColumns(cells));
  const isAbsent = known.code === "heading" && !complete.ok && complete.error.code === "heading";
  // Reading an incomplete sheet gives an error that names the missing column.
  const sheet = isAbsent ? findTable(text, lacksOneSheetColumn) : complete;
  if (sheet.ok) return rejectStrayQuotes(readSheet(sheet.value, hints), sheet.value, text);
  return sheet.error.code === "heading" ? undefined : sheet;
}

/** Sets `hasAmbiguousDates` for an app's export, whose header for the date has that word in it. */
function markAmbiguousDates(
  file: Result<ParsedExport, ImportProblem>,
  table: ParsedTable,
): Result<ParsedExport, ImportProblem> {
  if (!file.ok || file.value.sheet !== undefined) return file;
  const index = table.heading.findIndex((header) => /date/i.test(header));
  return success({ ...file.value, hasAmbiguousDates: hasAmbiguousDate(table, index) });
}
