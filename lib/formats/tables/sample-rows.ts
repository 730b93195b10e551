import { hasOnlyPaddingTabs, sampledRowsMax } from "./choose-separator.ts";
import { type CellSeparator, splitRows } from "./split-rows.ts";

/** Returns the header and the leading rows that have text, or none if the character cannot be their separator. */
export function sampleRows(
  text: string,
  separator: CellSeparator,
  headerIndex: number,
): readonly (readonly string[])[] {
  const split = splitRows(text, separator, headerIndex + sampledRowsMax);
  const rows = (split.ok ? split.value : []).slice(headerIndex);
  if (separator === "\t" && rows.every(hasOnlyPaddingTabs)) return [];
  return rows.filter((row) => row.join("").trim() !== "");
}
