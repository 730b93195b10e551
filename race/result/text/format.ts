import type { RaceResponse, RaceValue } from "@receipts/formats/solver/race.ts";
import { columnsMax, formatFullValue, formatValue } from "../../common/abridge.ts";
import type { ErrorCount } from "../verdict.ts";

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
  const constraintSuffix = constraint === undefined ? "" : ` (${constraint})`;
  return `failed: ${code}${meaning === undefined ? "" : `, ${meaning}`}${constraintSuffix}`;
}

/**
 * Formats the number of interleavings that end in an error, as in `10 deadlock` or `2 end in 23505 (unique
 * violation)`.
 */
export function formatErrorCount({ code, orders: interleavingCount }: ErrorCount): string {
  const formatCountWithVerb = (stem: string) =>
    `${interleavingCount} ${stem}${interleavingCount === "1" ? "s" : ""}`;
  if (code === "40P01") return formatCountWithVerb("deadlock");
  if (code === "40001") return `${formatCountWithVerb("need")} a retry (serialization failure)`;
  const meaning = sqlStateNames[code];
  return `${formatCountWithVerb("end")} in ${code}${meaning === undefined ? "" : ` (${meaning})`}`;
}

const rowsMax = 5;

/**
 * Formats a server response briefly: its rows, as in `stock 1`, its command tag, or its error (`refused` holds the
 * SQLSTATE).
 */
export function formatResponse(response: RaceResponse, formatCell = formatValue): string {
  if ("refused" in response) return formatSqlState(response.refused, response.constraint);
  const { done: commandTag, columns, rows } = response;
  if (columns === undefined || rows === undefined) return commandTag;
  if (rows.length === 0) return "no rows";
  const formattedRows = rows.slice(0, rowsMax).map((row) => formatRow(columns, row, formatCell));
  const hiddenCount = rows.length - rowsMax;
  return [...formattedRows, ...(hiddenCount > 0 ? [`${hiddenCount} more rows`] : [])].join("; ");
}

/** Formats a response like `formatResponse`, with nothing left out. */
export function formatFullResponse(response: RaceResponse): string {
  const { columns = [], rows = [] } = "done" in response ? response : {};
  return rows.map((row) => formatFullRow(columns, row)).join("; ") || formatResponse(response);
}

export function formatFullRow(columns: readonly string[], row: readonly RaceValue[]): string {
  return columns.map((name, index) => `${name} ${formatFullValue(row[index] ?? null)}`).join(", ");
}

/** Renders a row as `id 1, stock 0`. For a wide row, it shows only `preferredColumns`, or the first columns. */
export function formatRow(
  columns: readonly string[],
  row: readonly RaceValue[],
  formatCell: typeof formatValue,
  preferredColumns: readonly number[] = [...columns.keys()],
): string {
  const visibleColumns =
    columns.length > columnsMax ? preferredColumns.slice(0, columnsMax) : [...columns.keys()];
  const hiddenCount = columns.length - visibleColumns.length;
  const cells = visibleColumns.map(
    (index) => `${columns[index]} ${formatCell(row[index] ?? null)}`,
  );
  return [
    ...cells,
    ...(hiddenCount > 0 ? [`… ${hiddenCount} more column${hiddenCount > 1 ? "s" : ""}`] : []),
  ].join(", ");
}
