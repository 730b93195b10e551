import { parseScaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { isTotalLabel } from "@receipts/formats/tables/total-label.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { createInputError, type InputError } from "../../program/input-error.ts";
import type { NumberStyle } from "../../program/table-cells.ts";
import { isBlank, type RowIterator } from "../layout/rows.ts";

type ColumnKinds = {
  readonly numeric: readonly number[];
  readonly textual: readonly number[];
  readonly idColumn: number;
  readonly operationColumn: number;
  readonly style: Omit<NumberStyle, "scale">;
};

/**
 * The number of decimal places used for summing. It is large enough that the sum is exact for every supported
 * `--scale`.
 */
const sumScale = 18;

/**
 * Detects a spreadsheet's totals row, which would otherwise be read as one operation that repeats the whole batch. A
 * label such as "total" is not enough to identify that row, because it can also be an id or a key. Both checks throw
 * an `InputError`.
 */
export function createTotalRowDetector(
  path: string,
  forEachRow: RowIterator,
  { numeric, textual, idColumn, operationColumn, style }: ColumnKinds,
): {
  /** Rejects a row whose only non-numeric cell is a totals label, in a column that is not a text field of the input. */
  readonly checkRow: (cells: readonly string[], row: number) => void;
  /** Rejects the last row if it has a totals label and contains the sum of the rows above it. */
  readonly checkLastRow: () => void;
} {
  // A row of totals names no key and no operation, so a row that does is an operation whatever its id is.
  const naming = [...textual, operationColumn];
  let lastTotalRow: { readonly label: string; readonly row: number } | undefined;
  const createTotalRowError = (label: string, row: number): InputError =>
    createInputError(
      `${path}: row ${row}: ${quoteInput(label)} looks like a row of totals, not an operation.`,
      "Delete the row. If it is an operation, pass the batch as JSON.",
    );
  const isSumOfRowsAbove = (column: number, lastRow: number): boolean => {
    const decimalMark = style.mark() ?? style.defaultMark;
    let [sumAbove, lastRowValue] = [0n, 0n];
    forEachRow((cells, row) => {
      const parsed = parseScaledNumber(cells[column] ?? "", {
        scale: sumScale,
        point: decimalMark,
      });
      if (parsed.ok && row < lastRow) sumAbove += parsed.value;
      else if (parsed.ok) lastRowValue = parsed.value;
    });
    return lastRowValue !== 0n && lastRowValue === sumAbove;
  };
  return {
    checkRow: (cells, row) => {
      const labelColumn = cells.findIndex((cell) => !isBlank(cell));
      const label = cells[labelColumn] ?? "";
      const isOperation =
        labelColumn === idColumn &&
        naming.some((column) => /[\p{L}\p{N}]/u.test(cells[column] ?? ""));
      lastTotalRow = isTotalLabel(label) && !isOperation ? { label, row } : undefined;
      if (lastTotalRow === undefined) return;
      const isLabelTheOnlyText = cells.every(
        (cell, column) => column === labelColumn || numeric.includes(column) || isBlank(cell),
      );
      if (isLabelTheOnlyText && textual.length > 0 && !textual.includes(labelColumn))
        throw createTotalRowError(label, row);
    },
    checkLastRow: () => {
      const row = lastTotalRow?.row;
      if (lastTotalRow === undefined || row === undefined) return;
      if (numeric.some((column) => isSumOfRowsAbove(column, row)))
        throw createTotalRowError(lastTotalRow.label, row);
    },
  };
}
