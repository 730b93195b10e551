import { eachRow } from "@receipts/formats/tables/each-row.ts";
import type { FoundTable } from "@receipts/formats/tables/find-table.ts";
import { type Point, pointOf } from "@receipts/formats/tables/plain-number.ts";
import { splitRows } from "@receipts/formats/tables/split-rows.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import type { NumberStyle } from "../../program/cells.ts";
import { type FaultError, sourcesFault } from "../../program/fault.ts";
import type { Layout } from "./layout.ts";

export type Header = Pick<FoundTable, "separator" | "heading" | "row">;

/** Passes each non-empty row below the header to `take`. Throws a `FaultError` for a malformed row. */
export type Rows = (take: (cells: readonly string[], row: number) => void) => void;

/** Returns a table's rows. Cells keep their spaces, unless the header shows that they are padding. */
export function rowsOf({ path, text }: Source, header: Header): Rows {
  const width = header.heading.length;
  const isPadded = hasPadding(text, header);
  return (take) => {
    const takeRow = (cells: readonly string[], row: number): void => {
      if (row <= header.row || cells.every(isBlank)) return;
      const extra = cells.length > width ? cells.slice(width).find(isFilled) : undefined;
      if (extra !== undefined) {
        throw sourcesFault(
          `${path}: row ${row}: ${inMessage(extra)} is beyond the header's ${width} columns.`,
          `Put quotes around a value that contains ${inMessage(header.separator)}.`,
        );
      }
      take(cells, row);
    };
    const unclosed = eachRow(text, header.separator, takeRow, isPadded);
    if (unclosed !== undefined) throw misplacedQuote(path, unclosed);
  };
}

export function misplacedQuote(path: string, row: number): FaultError {
  return sourcesFault(`${path}: row ${row}: unclosed quote, or a quote inside an unquoted field.`);
}

export function isBlank(cell: string): boolean {
  return cell.trim() === "";
}

/** Returns the style of the numbers in these columns. The table is scanned only if a number needs it. */
export function numberStyle(
  rows: Rows,
  columns: readonly number[],
  { separator, decimalMark }: Pick<Header, "separator"> & Pick<Layout, "decimalMark">,
): Omit<NumberStyle, "scale"> {
  let found: { readonly mark: Point | undefined } | undefined;
  const infer = (): Point | undefined => {
    // Numbers that differ only in their digits are the same evidence.
    const forms = new Set<string>();
    rows((cells) => {
      for (const at of columns) forms.add((cells[at] ?? "").replaceAll(/[2-9]/g, "1"));
    });
    const point = pointOf(forms);
    return point === "both" ? undefined : point;
  };
  return {
    // Spreadsheets separate cells with semicolons where the comma is the decimal mark.
    usualMark: separator === ";" ? "," : ".",
    mark: () => {
      found ??= { mark: decimalMark ?? infer() };
      return found.mark;
    },
  };
}

function isFilled(cell: string): boolean {
  return !isBlank(cell);
}

/** Returns whether a space follows every separator of the header, as in `key, balance`. */
function hasPadding(text: string, { separator, row, heading }: Header): boolean {
  const split = splitRows(text, separator, row);
  const [, ...others] = (split.ok ? split.value.at(-1) : undefined) ?? [];
  const named = others.slice(0, heading.length - 1);
  return named.length > 0 && named.every((cell) => cell.startsWith(" "));
}
