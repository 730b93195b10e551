import { splitPointer } from "@receipts/formats/json/json-pointer.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { isNumeric as isPlainNumber } from "receipts/results/figure-format.ts";
import { type MarkAttributes, markTable } from "receipts/results/marks.ts";
import { isTableName, parseTableResult } from "receipts/results/result-value.ts";
import { failBuild } from "./fail-build.ts";
import type { LoadedFile } from "./results.ts";

/** `Intl.NumberFormat` options by column heading. */
export type ColumnFormats = Readonly<Record<string, Intl.NumberFormatOptions>>;

export type TableView = {
  readonly headers: readonly string[];
  /** The formatted cells of the rows to show. */
  readonly rows: readonly (readonly string[])[];
  /** The number of rows in the file. */
  readonly rowCount: number;
  /** For each column, whether all of its cells are numbers or empty. */
  readonly isNumeric: readonly boolean[];
  /** The mark that lets an audit check the table. */
  readonly attributes: MarkAttributes;
};

type TableRequest = {
  readonly run: string;
  readonly language: string;
  readonly rowsMax: number;
  readonly format?: ColumnFormats;
};

/** Parses and formats a table. Fails the build if the file is malformed, or if `format` does not fit its columns. */
export function parseTableView(
  { name, bytes }: LoadedFile,
  { run, language, rowsMax, format = {} }: TableRequest,
  usage?: string,
): TableView {
  const [headers = [], ...rows] = readCells(name, bytes, usage);
  const isNumeric = headers.map(
    (_, column) =>
      rows.length > 0 &&
      rows.every((cells) => /^[-+]?[\d.,]*\d(%|e[-+]?\d+)?$|^$/i.test(cells[column] ?? "")),
  );
  const formats = listColumnFormats(headers, format, usage);
  for (const [column, options] of formats.entries()) {
    const cells = options ? rows.map((row) => row[column]?.trim() ?? "").filter(Boolean) : [];
    if (cells.length > 0 && !cells.some(isPlainNumber))
      failBuild(
        usage,
        `the column ${headers[column]} has no number to format: its first value is "${cells[0]}". Write numbers like 1234.5, or remove its format`,
      );
  }
  const shownRows = rows.slice(0, rowsMax);
  const marked = markTable({
    run,
    output: name,
    headers,
    rows: shownRows,
    rowCount: rows.length,
    language,
    formats,
  });
  return { ...marked, headers, rowCount: rows.length, isNumeric };
}

/** Describes the cell at a pointer by the first cell of its row and its own value, each after its heading. */
export function findSourceRow({ name, bytes }: LoadedFile, pointer: string): string | undefined {
  const [row, column] = splitPointer(pointer);
  if (!isTableName(name) || column === undefined) return undefined;
  const [headers = [], ...rows] = parseTableResult(name, bytes);
  const indexes = new Set([0, headers.findIndex((header) => header.trim() === column.trim())]);
  return [...indexes]
    .map((index) => `${headers[index]?.trim()}: ${rows[Number(row)]?.[index] ?? ""}`)
    .join("\n");
}

function listColumnFormats(headers: readonly string[], format: ColumnFormats, usage?: string) {
  const columns = headers.map((header) => header.trim());
  const byColumn = new Map(
    Object.entries(format).map(([column, options]) => [column.trim(), options]),
  );
  for (const [column, options] of byColumn) {
    if (typeof options !== "object") {
      const example = `format={{ ${JSON.stringify(columns.at(-1))}: { maximumFractionDigits: 2 } }}`;
      failBuild(usage, `format takes Intl.NumberFormat options by column, as in ${example}`);
    }
    if (!columns.includes(column))
      failBuild(
        usage,
        `format names the unknown column ${column}. Available columns: ${columns.join(", ")}`,
      );
  }
  return columns.map((column) => byColumn.get(column));
}

function readCells(name: string, bytes: Uint8Array, usage: string | undefined) {
  try {
    return parseTableResult(name, bytes);
  } catch (error) {
    return failBuild(usage, getErrorMessage(error));
  }
}
