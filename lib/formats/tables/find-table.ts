import type { Result } from "../result.ts";
import { type CellSeparator, splitRows } from "./split-rows.ts";

/** A table parsed from a file. */
export type ParsedTable = {
  readonly separator: CellSeparator;
  /** The header cells, trimmed and without trailing empty columns. */
  readonly heading: readonly string[];
  /** The header's row number, counted from 1. */
  readonly row: number;
  /** The non-empty rows below the header. Empty cells beyond the header's width are dropped. */
  readonly rows: readonly TableRow[];
};

export type TableRow = { readonly row: number; readonly cells: readonly string[] };

export type TableProblem =
  | { readonly code: "empty" }
  /** No header was recognized. `found` holds the cells of the row that was probably meant to be the header. */
  | { readonly code: "heading"; readonly row: number; readonly found: readonly string[] }
  /** A quote is not closed, or appears in an unquoted cell. */
  | { readonly code: "quote"; readonly row: number }
  /** This row exceeds the row limit. */
  | { readonly code: "length"; readonly row: number };

/** The maximum number of rows above a header: titles, notes, or the line that tells a spreadsheet the separator. */
const rowsAboveHeaderMax = 20;

const separators = [",", ";", "\t"] as const satisfies readonly CellSeparator[];

/**
 * Finds the table in a text whose cells are separated by commas, semicolons or tabs. Titles may precede the header,
 * which `isHeader` recognizes by its cells or by the next row.
 */
export function findTable(
  text: string,
  isHeader: (cells: readonly string[], next: readonly string[]) => boolean,
): Result<ParsedTable, TableProblem> {
  const header = findHeader(text, isHeader);
  return "heading" in header
    ? readTable(text, header.separator, header.row - 1)
    : { ok: false, error: header };
}

/** Finds only the header, for callers that read the rows one by one. */
export function findHeader(
  text: string,
  isHeader: (cells: readonly string[], next: readonly string[]) => boolean,
): Pick<ParsedTable, "separator" | "heading" | "row"> | TableProblem {
  for (const separator of separators) {
    const leadingRows = splitRows(text, separator, rowsAboveHeaderMax + 1);
    const rows = (leadingRows.ok ? leadingRows.value : []).map(trimHeader);
    const headerIndex = rows.findIndex((cells, index) => {
      const next = rows.slice(index + 1).find((below) => below.length > 0);
      return isHeader(cells, next ?? []);
    });
    if (headerIndex !== -1)
      return { separator, heading: rows[headerIndex] ?? [], row: headerIndex + 1 };
  }
  return diagnoseMissingHeader(text);
}

function readTable(
  text: string,
  separator: CellSeparator,
  headerIndex: number,
): ReturnType<typeof findTable> {
  const split = splitRows(text, separator);
  if (!split.ok) return split;
  const heading = trimHeader(split.value[headerIndex] ?? []);
  const rows = split.value.flatMap((cells, index) => {
    if (index <= headerIndex || cells.every((cell) => cell.trim() === "")) return [];
    return [{ row: index + 1, cells: dropTrailingEmptyCells(cells, heading.length) }];
  });
  return { ok: true, value: { separator, heading, row: headerIndex + 1, rows } };
}

function trimHeader(cells: readonly string[]): readonly string[] {
  return dropTrailingEmptyCells(
    cells.map((cell) => cell.trim()),
    0,
  );
}

/** Drops empty trailing cells: spreadsheets write a separator for each column that was ever used. */
function dropTrailingEmptyCells(cells: readonly string[], minLength: number): readonly string[] {
  const last = cells.findLastIndex((cell) => cell.trim() !== "");
  return cells.slice(0, Math.max(last + 1, minLength));
}

/** Reports the row that is most likely meant as the header: the first with several cells, if any. */
function diagnoseMissingHeader(text: string): TableProblem {
  const candidates = separators.flatMap((separator) => {
    const split = splitRows(text, separator, rowsAboveHeaderMax + 1);
    const rows = split.ok ? split.value : [];
    const headerIndex = rows.findIndex((cells) => trimHeader(cells).length > 1);
    return headerIndex === -1
      ? []
      : [{ row: headerIndex + 1, found: trimHeader(rows[headerIndex] ?? []) }];
  });
  const [best] = candidates.sort((a, b) => a.row - b.row || b.found.length - a.found.length);
  if (best !== undefined) return { code: "heading", ...best };
  const split = splitRows(text, ",", rowsAboveHeaderMax + 1);
  if (!split.ok) return split.error;
  const headerIndex = split.value.findIndex((cells) => trimHeader(cells).length > 0);
  const found = split.value[headerIndex];
  return found === undefined ? { code: "empty" } : { code: "heading", row: headerIndex + 1, found };
}
