import { isInstant } from "@receipts/formats/ledger/ledger-values.ts";

/** Returns whether a value is a timestamp. `Date.parse` alone would accept February 30 and move it to March. */
export function isTimestamp(value: unknown): boolean {
  if (typeof value !== "string" || Number.isNaN(Date.parse(value))) return false;
  const [day] = /^\d{4}-\d\d-\d\d/.exec(value) ?? [];
  return day === undefined || isInstant(`${day}T00:00:00.000Z`);
}

/** Converts an ISO 8601 timestamp with `Z` or an offset to UTC. Returns undefined for any other text. */
export function toInstant(text: string): string | undefined {
  const hasZone = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*(Z|[+-]\d\d:?\d\d)$/.test(text);
  return hasZone && isTimestamp(text) ? new Date(text).toISOString() : undefined;
}
