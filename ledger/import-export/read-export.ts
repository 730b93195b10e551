import { failure, type Result } from "@receipts/formats/result.ts";
import { findTable } from "@receipts/formats/tables/find-table.ts";
import { isCospendHeader, readCospend } from "./formats/read-cospend.ts";
import { isSettleUpHeader, readSettleUp } from "./formats/read-settle-up.ts";
import { readSplitwise } from "./formats/read-splitwise.ts";
import { isTricountHeader, readTricount } from "./formats/read-tricount.ts";
import type { ImportProblem } from "./import-problem.ts";
import type { ImportHints, ParsedExport } from "./parsed-export.ts";
import { readSheet } from "./sheets/read-sheet.ts";
import {
  type DeclaredRoles,
  hasDeclaredHeader,
  hasSheetColumns,
  isSheetHeader,
} from "./sheets/sheet-columns.ts";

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
  const file = hints.columns?.size
    ? readDeclaredSheet(text, hints.columns, hints)
    : readAnyFormat(text, hints);
  const { currency } = hints;
  if (!file.ok || currency === undefined) return file;
  const { sums } = file.value;
  const isUsed = sums.length === 0 || sums.some((each) => each.currency === currency);
  return isUsed ? file : failure({ code: "other_currency", currency });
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
  return table.ok ? readSheet(table.value, hints) : table;
}

function readAnyFormat(text: string, hints: ImportHints): Result<ParsedExport, ImportProblem> {
  const findReader = (cells: readonly string[]) => readers.find(({ isHeader }) => isHeader(cells));
  const table = findTable(text, (cells) => findReader(cells) !== undefined);
  const reader = table.ok ? findReader(table.value.heading) : undefined;
  if (table.ok && reader !== undefined) return reader.read(table.value, hints);
  const file = readSplitwise(text, hints);
  if (file.ok || table.ok) return file;
  // A sheet with other columns is tried last, because they may be the people of Splitwise's layout.
  const sheet =
    file.error.code === "heading" ? findTable(text, (cells) => hasSheetColumns(cells)) : undefined;
  if (sheet?.ok) return readSheet(sheet.value, hints);
  // Several of the apps also export JSON, which is an unknown format and not a CSV file with a misplaced quote.
  if (file.error.code === "quote" && /^\s*[[{]/.test(text))
    return failure({ code: "heading", row: 1, found: [text.trim().slice(0, 20)] });
  // If one of the other headers was found, `table` has the reason that its rows cannot be read.
  return file.error.code === "heading" && table.error.code !== "heading" ? table : file;
}
