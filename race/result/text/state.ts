import { isDeepStrictEqual } from "node:util";
import type { RaceValue } from "@receipts/formats/solver/race.ts";
import type { CommittedTable } from "@receipts/formats/solver/race-graph.ts";
import { columnsMax, distinguish, distinguishValues } from "../../common/abridge.ts";
import { subtractRows } from "../../common/row-diff.ts";
import type { RaceResult } from "../race-result.ts";
import { formatFullRow, formatRow } from "./format.ts";

/**
 * If there are more than `tablesMax` tables, only the changed tables are shown. If a table has more than `rowsMax`
 * rows or too many columns, only its changed rows are shown.
 */
const tablesMax = 8;
const rowsMax = 12;

/** Renders the tables at the end of an interleaving, apart from the unchanged ones that `tables` marks as untouched. */
export function renderFinalState(
  initial: readonly CommittedTable[],
  final: readonly CommittedTable[],
  tables: RaceResult["tables"] = [],
): string {
  const lines = final.flatMap(({ name, columns, rows }, index) => {
    const initialRows = initial[index]?.rows ?? [];
    const added = subtractRows(rows, initialRows);
    const isChanged = added.length > 0 || rows.length !== initialRows.length;
    if (!isChanged && (final.length > tablesMax || tables[index]?.isUntouched)) return [];
    const isLarge = rows.length > rowsMax || columns.length > columnsMax;
    const visibleRows = isLarge ? added.slice(0, rowsMax) : rows;
    const hiddenCount = rows.length - visibleRows.length;
    const hiddenRowsNote =
      hiddenCount === 0 ? [] : [`${hiddenCount} ${visibleRows.length > 0 ? "more " : ""}rows`];
    const formatCell = distinguishValues(visibleRows.flat());
    const format = distinguish(
      visibleRows,
      (row) => formatRow(columns, row, formatCell, findChangedColumns(row, initialRows)),
      (row) => formatFullRow(columns, row),
    );
    const cells = [...visibleRows.map(format), ...hiddenRowsNote];
    return [`  ${name}: ${cells.join("; ") || "empty"}\n`];
  });
  const unchangedCount = final.length - lines.length;
  const unchangedTablesNote =
    unchangedCount === 0
      ? ""
      : `  (${unchangedCount} unchanged table${unchangedCount > 1 ? "s" : ""})\n`;
  return `${lines.join("")}${unchangedTablesNote}`;
}

/**
 * Returns the indexes of the columns to show for a row: the first column, which is usually the key, and the columns
 * that differ from the initial row with the same key.
 */
function findChangedColumns(
  row: readonly RaceValue[],
  initialRows: CommittedTable["rows"],
): readonly number[] {
  const initialRow =
    typeof row[0] === "string" ? initialRows.find(([key]) => key === row[0]) : undefined;
  return [...row.keys()].filter(
    (index) => index === 0 || !isDeepStrictEqual(row[index], initialRow?.[index]),
  );
}
