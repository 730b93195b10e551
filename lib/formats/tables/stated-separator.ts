import { sampleRows } from "./sample-rows.ts";
import type { CellSeparator } from "./split-rows.ts";

/** Returns the separator that a file states, in Excel's `sep=` line or by a name that ends in `.tsv`. */
export function getStatedSeparator(name: string, text: string): CellSeparator | undefined {
  const line = /^\ufeff?"?sep=([,;\t])"?[\r\n]/i.exec(text)?.[1] as CellSeparator | undefined;
  return line ?? (/\.tsv$/i.test(name) ? "\t" : undefined);
}

/** Returns whether a separator gives several headings. A stated one counts only then, because some `.tsv` files have commas. */
export function splitsHeader(text: string, separator: CellSeparator, headerIndex = 0): boolean {
  const [header = []] = sampleRows(text, separator, headerIndex);
  return header.slice(1).some((cell) => cell.trim() !== "");
}
