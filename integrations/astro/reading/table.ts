import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { tableOf } from "receipts/results/result-value.ts";
import { failBuild } from "./fail-build.ts";
import type { LoadedFile } from "./results.ts";

export type TableView = {
  readonly heading: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** For each column, whether it holds nothing but numbers. */
  readonly isNumeric: readonly boolean[];
};

/** Parses the table in an output. If it is unreadable, fails the build and names the row. */
export function parseTableView({ name, bytes }: LoadedFile, usage?: string): TableView {
  const [heading = [], ...rows] = readCells(name, bytes, usage);
  const isNumeric = heading.map(
    (_, column) =>
      rows.length > 0 && rows.every((cells) => /^[-+]?[\d.,]*\d%?$|^$/.test(cells[column] ?? "")),
  );
  return { heading, rows, isNumeric };
}

function readCells(name: string, bytes: Uint8Array, usage: string | undefined) {
  try {
    return tableOf(name, bytes);
  } catch (error) {
    return failBuild(usage, getErrorMessage(error));
  }
}
