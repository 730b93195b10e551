import { scaledNumber } from "@receipts/formats/tables/scaled-number.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import type { NumberStyle } from "../../program/cells.ts";
import { type FaultError, sourcesFault } from "../../program/fault.ts";
import { isBlank, type Rows } from "../layout/rows.ts";
import { isTotalLabel } from "../layout/total-row.ts";

type Columns = {
  readonly numeric: readonly number[];
  readonly textual: readonly number[];
  readonly style: Omit<NumberStyle, "scale">;
};

/** Enough decimal places to add the cells of any accepted scale exactly. */
const sumScale = 18;

/**
 * Detects a spreadsheet's row of sums, which would repeat the whole batch as one operation. The label alone
 * is no proof, because "total" can be an id or a key. Both checks throw a `FaultError`.
 */
export function totalRows(
  path: string,
  rows: Rows,
  { numeric, textual, style }: Columns,
): {
  /** Refuses a row whose only text is a label outside the input fields. */
  readonly check: (cells: readonly string[], row: number) => void;
  /** Refuses a labelled last row with the sum of the rows above it. */
  readonly checkLast: () => void;
} {
  let last: { readonly label: string; readonly row: number } | undefined;
  const refusal = (label: string, row: number): FaultError =>
    sourcesFault(
      `${path}: row ${row}: ${inMessage(label)} looks like a row of totals, not an operation.`,
      "Delete the row.",
    );
  const isSum = (column: number, lastRow: number): boolean => {
    const point = style.mark() ?? style.usualMark;
    let [above, own] = [0n, 0n];
    rows((cells, row) => {
      const read = scaledNumber(cells[column] ?? "", { scale: sumScale, point });
      if (read.ok && row < lastRow) above += read.units;
      else if (read.ok) own = read.units;
    });
    return own !== 0n && own === above;
  };
  return {
    check: (cells, row) => {
      const at = cells.findIndex((cell) => !isBlank(cell));
      const label = cells[at] ?? "";
      last = isTotalLabel(label) ? { label, row } : undefined;
      if (last === undefined) return;
      const isAlone = cells.every(
        (cell, column) => column === at || numeric.includes(column) || isBlank(cell),
      );
      if (isAlone && textual.length > 0 && !textual.includes(at)) throw refusal(label, row);
    },
    checkLast: () => {
      const row = last?.row;
      if (last === undefined || row === undefined) return;
      if (numeric.some((column) => isSum(column, row))) throw refusal(last.label, row);
    },
  };
}
