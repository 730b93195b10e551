import type { RaceValue } from "@receipts/formats/solver/race.ts";
import type { CommittedTable } from "@receipts/formats/solver/race-walk.ts";
import { without } from "../explore/changes.ts";
import { columnsMax } from "./abridge.ts";
import { rowWords } from "./words.ts";

/** With more tables, or more rows or columns in a table, only the changed ones are shown. */
const tablesMax = 8;
const rowsMax = 12;

/** Renders the tables at the end of an order. */
export function stateText(
  initial: readonly CommittedTable[],
  final: readonly CommittedTable[],
): string {
  const lines = final.flatMap(({ name, columns, rows }, at) => {
    const before = initial[at]?.rows ?? [];
    const added = without(rows, before);
    const isChanged = added.length > 0 || rows.length !== before.length;
    if (final.length > tablesMax && !isChanged) return [];
    const isLarge = rows.length > rowsMax || columns.length > columnsMax;
    const shown = isLarge ? added.slice(0, rowsMax) : rows;
    const hidden = rows.length - shown.length;
    const rest = hidden === 0 ? [] : [`${hidden} ${shown.length > 0 ? "more " : ""}rows`];
    const cells = [
      ...shown.map((row) => rowWords(columns, row, changedColumns(row, before))),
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
function changedColumns(
  row: readonly RaceValue[],
  before: CommittedTable["rows"],
): readonly number[] {
  const earlier = typeof row[0] === "string" ? before.find(([key]) => key === row[0]) : undefined;
  return [...row.keys()].filter(
    (at) => at === 0 || JSON.stringify(row[at]) !== JSON.stringify(earlier?.[at]),
  );
}
