import type { RaceAnswer, RaceValue } from "@receipts/formats/solver/race.ts";
import type { ErrorCount } from "../result/errors.ts";
import { columnsMax, valueWords } from "./abridge.ts";

/** The meanings of the SQLSTATEs that are common in races. */
const refusals: Readonly<Record<string, string>> = {
  "23505": "unique violation",
  "23503": "foreign key violation",
  "23514": "check violation",
  "23P01": "exclusion violation",
  "40001": "serialization failure",
  "40P01": "deadlock",
  "55P03": "lock not available",
};

/** Renders a SQLSTATE with its meaning: `failed: 40P01, deadlock`. */
export function refusalWords(code: string, constraint?: string): string {
  const meaning = refusals[code];
  const where = constraint === undefined ? "" : ` (${constraint})`;
  return `failed: ${code}${meaning === undefined ? "" : `, ${meaning}`}${where}`;
}

/** Renders the orders that end in an error: `10 deadlock`, `2 end in 23505 (unique violation)`. */
export function errorWords({ code, orders }: ErrorCount): string {
  const verb = (stem: string) => `${orders} ${stem}${orders === "1" ? "s" : ""}`;
  if (code === "40P01") return verb("deadlock");
  if (code === "40001") return `${verb("need")} a retry (serialization failure)`;
  const meaning = refusals[code];
  return `${verb("end")} in ${code}${meaning === undefined ? "" : ` (${meaning})`}`;
}

const rowsMax = 5;

/** Renders an answer briefly: rows as `stock 1`, or the server's command tag. */
export function answerWords(answer: RaceAnswer): string {
  if ("refused" in answer) return refusalWords(answer.refused, answer.constraint);
  const { done, columns, rows } = answer;
  if (columns === undefined || rows === undefined) return done;
  if (rows.length === 0) return "no rows";
  const told = rows.slice(0, rowsMax).map((row) => rowWords(columns, row));
  const more = rows.length - rowsMax;
  return [...told, ...(more > 0 ? [`${more} more rows`] : [])].join("; ");
}

/** Renders a row as `id 1, stock 0`. Of a wide row, it shows the columns at `wanted`, or the first ones. */
export function rowWords(
  columns: readonly string[],
  row: readonly RaceValue[],
  wanted: readonly number[] = [...columns.keys()],
): string {
  const shown = columns.length > columnsMax ? wanted.slice(0, columnsMax) : [...columns.keys()];
  const hidden = columns.length - shown.length;
  const cells = shown.map((at) => `${columns[at]} ${valueWords(row[at] ?? null)}`);
  return [
    ...cells,
    ...(hidden > 0 ? [`… ${hidden} more column${hidden > 1 ? "s" : ""}`] : []),
  ].join(", ");
}
