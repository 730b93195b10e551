import type { CommittedTable } from "@receipts/formats/solver/race-walk.ts";
import { without } from "../explore/changes.ts";
import { rowWords } from "./words.ts";

/** With more tables, or more rows in a table, only the changed ones are shown. */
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
    const shown = rows.length > rowsMax ? added.slice(0, rowsMax) : rows;
    const hidden = rows.length - shown.length;
    const rest = hidden === 0 ? [] : [`${hidden} ${shown.length > 0 ? "more " : ""}rows`];
    const cells = [...shown.map((row) => rowWords(columns, row)), ...rest];
    return [`  ${name}: ${cells.join("; ") || "empty"}\n`];
  });
  const unchanged = final.length - lines.length;
  const rest =
    unchanged === 0 ? "" : `  (${unchanged} unchanged table${unchanged > 1 ? "s" : ""})\n`;
  return `${lines.join("")}${rest}`;
}
