import type { RaceResponse, RaceValue } from "@receipts/formats/solver/race.ts";
import type { ErrorCount } from "../result/errors.ts";
import { columnsMax, formatValue } from "./abridge.ts";

/** The meanings of the SQLSTATEs that are common in races. */
const sqlStateNames: Readonly<Record<string, string>> = {
  "23505": "unique violation",
  "23503": "foreign key violation",
  "23514": "check violation",
  "23P01": "exclusion violation",
  "40001": "serialization failure",
  "40P01": "deadlock",
  "55P03": "lock not available",
};

/** Renders a SQLSTATE with its meaning: `failed: 40P01, deadlock`. */
export function formatSqlState(code: string, constraint?: string): string {
  const meaning = sqlStateNames[code];
  const where = constraint === undefined ? "" : ` (${constraint})`;
  return `failed: ${code}${meaning === undefined ? "" : `, ${meaning}`}${where}`;
}

/** Renders the interleavings that end in an error: `10 deadlock`, `2 end in 23505 (unique violation)`. */
export function formatErrorCount({ code, orders }: ErrorCount): string {
  const verb = (stem: string) => `${orders} ${stem}${orders === "1" ? "s" : ""}`;
  if (code === "40P01") return verb("deadlock");
  if (code === "40001") return `${verb("need")} a retry (serialization failure)`;
  const meaning = sqlStateNames[code];
  return `${verb("end")} in ${code}${meaning === undefined ? "" : ` (${meaning})`}`;
}

const rowsMax = 5;

/** Renders a response briefly: rows as `stock 1`, or the server's command tag. */
export function formatAnswer(answer: RaceResponse): string {
  if ("refused" in answer) return formatSqlState(answer.refused, answer.constraint);
  const { done, columns, rows } = answer;
  if (columns === undefined || rows === undefined) return done;
  if (rows.length === 0) return "no rows";
  const formattedRows = rows.slice(0, rowsMax).map((row) => formatRow(columns, row));
  const hiddenCount = rows.length - rowsMax;
  return [...formattedRows, ...(hiddenCount > 0 ? [`${hiddenCount} more rows`] : [])].join("; ");
}

/** Renders a row as `id 1, stock 0`. For a wide row, it shows only `preferredColumns`, or the first columns. */
export function formatRow(
  columns: readonly string[],
  row: readonly RaceValue[],
  preferredColumns: readonly number[] = [...columns.keys()],
): string {
  const visibleColumns =
    columns.length > columnsMax ? preferredColumns.slice(0, columnsMax) : [...columns.keys()];
  const hiddenCount = columns.length - visibleColumns.length;
  const cells = visibleColumns.map(
    (index) => `${columns[index]} ${formatValue(row[index] ?? null)}`,
  );
  return [
    ...cells,
    ...(hiddenCount > 0 ? [`… ${hiddenCount} more column${hiddenCount > 1 ? "s" : ""}`] : []),
  ].join(", ");
}
