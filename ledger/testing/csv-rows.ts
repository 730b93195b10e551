import { splitRows } from "@receipts/formats/tables/split-rows.ts";

/** Parses CSV, and throws if it is invalid. */
export function parseCsvRows(text: string): readonly (readonly string[])[] {
  const parsed = splitRows(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return parsed.value;
}
