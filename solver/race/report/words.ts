import type { RaceAnswer, RaceValue } from "@receipts/formats/solver/race.ts";

/** The meanings of the SQLSTATEs that are common in races. */
const refusals: Readonly<Record<string, string>> = {
  "23505": "the key is there already",
  "23503": "a foreign key has no match",
  "23514": "a check fails",
  "23P01": "an exclusion constraint fails",
  "40001": "it can't be serialized",
  "40P01": "a deadlock",
  "55P03": "the lock is taken",
};

/** Renders a SQLSTATE with its meaning: `refused: 40P01, a deadlock`. */
export function refusalWords(code: string, constraint?: string): string {
  const meaning = refusals[code];
  const where = constraint === undefined ? "" : ` (${constraint})`;
  return `refused: ${code}${meaning === undefined ? "" : `, ${meaning}`}${where}`;
}

const rowsMax = 5;

/** Renders an answer briefly: rows as `stock 1`, or the server's command tag. */
export function answerWords(answer: RaceAnswer): string {
  if ("refused" in answer) return refusalWords(answer.refused, answer.constraint);
  const { done, columns, rows } = answer;
  if (columns === undefined || rows === undefined) return done;
  if (rows.length === 0) return "no row";
  const told = rows.slice(0, rowsMax).map((row) => rowWords(columns, row));
  const more = rows.length - rowsMax;
  return [...told, ...(more > 0 ? [`${more} more rows`] : [])].join("; ");
}

/** Renders a row as `id 1, stock 0`. */
export function rowWords(columns: readonly string[], row: readonly RaceValue[]): string {
  return columns.map((column, at) => `${column} ${valueWords(row[at] ?? null)}`).join(", ");
}

function valueWords(value: RaceValue): string {
  if (value === null) return "null";
  return typeof value === "string" ? value : "(varies)";
}
