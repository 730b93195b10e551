import { parseScaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { createInputError, type InputError } from "../../program/input-error.ts";
import type { NumberStyle } from "../../program/table-cells.ts";
import { isBlank, type RowIterator } from "../layout/rows.ts";
import { isTotalLabel } from "../layout/total-label.ts";

type ColumnKinds = {
  readonly numeric: readonly number[];
  readonly textual: readonly number[];
  readonly style: Omit<NumberStyle, "scale">;
};

/** Enough decimal places to add the cells of any accepted scale exactly. */
const sumScale = 18;

/**
 * Detects a spreadsheet's row of sums, which would repeat the whole batch as one operation. The label alone
 * is no proof, because "total" can be an id or a key. Both checks throw an `InputError`.
 */
export function createTotalRowDetector(
  path: string,
  rows: RowIterator,
  { numeric, textual, style }: ColumnKinds,
): {
  /** Rejects a row whose only text is a label outside the input fields. */
  readonly check: (cells: readonly string[], row: number) => void;
  /** Rejects a labelled last row that contains the sum of the rows above it. */
  readonly checkLast: () => void;
} {
  let lastTotalRow: { readonly label: string; readonly row: number } | undefined;
  const createTotalRowError = (label: string, row: number): InputError =>
    createInputError(
      `${path}: row ${row}: ${quoteInput(label)} looks like a row of totals, not an operation.`,
      "Delete the row.",
    );
  const isSum = (column: number, lastRow: number): boolean => {
    const decimalMark = style.mark() ?? style.usualMark;
    let [sumAbove, lastRowValue] = [0n, 0n];
    rows((cells, row) => {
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
    check: (cells, row) => {
      const labelColumn = cells.findIndex((cell) => !isBlank(cell));
      const label = cells[labelColumn] ?? "";
      lastTotalRow = isTotalLabel(label) ? { label, row } : undefined;
      if (lastTotalRow === undefined) return;
      const isOnlyText = cells.every(
        (cell, column) => column === labelColumn || numeric.includes(column) || isBlank(cell),
      );
      if (isOnlyText && textual.length > 0 && !textual.includes(labelColumn))
        throw createTotalRowError(label, row);
    },
    checkLast: () => {
      const row = lastTotalRow?.row;
      if (lastTotalRow === undefined || row === undefined) return;
      if (numeric.some((column) => isSum(column, row)))
        throw createTotalRowError(lastTotalRow.label, row);
    },
  };
}
