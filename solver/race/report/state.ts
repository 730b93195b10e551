import type { RaceValue } from "@receipts/formats/solver/race.ts";
import type { CommittedTable } from "@receipts/formats/solver/race-walk.ts";
import { subtractRows } from "../explore/row-diff.ts";
import { columnsMax } from "./abridge.ts";
import { formatRow } from "./format.ts";

/** Above these numbers of tables and rows, or with too many columns, only the changed ones are shown. */
const tablesMax = 8;
const rowsMax = 12;

/** Renders the tables at the end of an interleaving. */
export function renderFinalState(
  initial: readonly CommittedTable[],
  final: readonly CommittedTable[],
): string {
  const lines = final.flatMap(({ name, columns, rows }, index) => {
    const before = initial[index]?.rows ?? [];
    const added = subtractRows(rows, before);
    const isChanged = added.length > 0 || rows.length !== before.length;
    if (final.length > tablesMax && !isChanged) return [];
    const isLarge = rows.length > rowsMax || columns.length > columnsMax;
    const visibleRows = isLarge ? added.slice(0, rowsMax) : rows;
    const hiddenCount = rows.length - visibleRows.length;
    const rest =
      hiddenCount === 0 ? [] : [`${hiddenCount} ${visibleRows.length > 0 ? "more " : ""}rows`];
    const cells = [
      ...visibleRows.map((row) => formatRow(columns, row, findChangedColumns(row, before))),
      ...rest,
    ];
    return [`  ${name}: ${cells.join("; ") || "empty"}\n`];
  });
  const unchanged = final.length - lines.length;
  const rest =
    unchanged === 0 ? "" : `  (${unchanged} unchanged table${unchanged > 1 ? "s" : ""})\n`;
  return `${lines.join("")}${rest}`;
}

/** Returns the first column, which is usually the key, and those that differ from the earlier row with that key. */
function findChangedColumns(
  row: readonly RaceValue[],
  before: CommittedTable["rows"],
): readonly number[] {
  const earlier = typeof row[0] === "string" ? before.find(([key]) => key === row[0]) : undefined;
  return [...row.keys()].filter(
    (index) => index === 0 || JSON.stringify(row[index]) !== JSON.stringify(earlier?.[index]),
  );
}
