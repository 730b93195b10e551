import { splitRows } from "@receipts/formats/tables/split-rows.ts";

/** Parses CSV, and throws if it is invalid. */
export function rowsOf(text: string): readonly (readonly string[])[] {
  const read = splitRows(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}
