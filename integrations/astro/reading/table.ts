import { tableOf } from "receipts/results/result-value.ts";
import { fault } from "./fault.ts";
import type { ShownFile } from "./results.ts";

export type ShownTable = {
  readonly heading: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** For each column, whether it holds nothing but numbers. */
  readonly isNumeric: readonly boolean[];
};

/** Returns the table in a result. Stops the build, naming the row, where it cannot be read. */
export function tableIn({ name, bytes }: ShownFile, where?: string): ShownTable {
  const [heading = [], ...rows] = cellsOf(name, bytes, where);
  const isNumeric = heading.map(
    (_, column) =>
      rows.length > 0 && rows.every((cells) => /^[-+]?[\d.,]*\d%?$|^$/.test(cells[column] ?? "")),
  );
  return { heading, rows, isNumeric };
}

function cellsOf(name: string, bytes: Uint8Array, where: string | undefined) {
  try {
    return tableOf(name, bytes);
  } catch (error) {
    return fault(where, error instanceof Error ? error.message : String(error));
  }
}
