import { failure, type Result } from "@receipts/formats/result.ts";
import type { ParsedTable } from "@receipts/formats/tables/find-table.ts";
import { hasBareQuote, rowsMax } from "@receipts/formats/tables/split-rows.ts";
import type { ImportProblem } from "./import-problem.ts";
import { normalizeLabel } from "./normalize-label.ts";
import type { ParsedExport } from "./parsed-export.ts";
import { toNameKey } from "./sheets/sheet-rows.ts";

/**
 * Rejects a file in which a stray quote makes two people of one, such as `Ann"` and `Ann`. A properly quoted file may
 * have both names. `table` and `text` are those from which the file was read.
 */
export function rejectStrayQuotes(
  file: Result<ParsedExport, ImportProblem>,
  table: ParsedTable,
  text: string,
): Result<ParsedExport, ImportProblem> {
  if (!file.ok) return file;
  const namesByKey = Map.groupBy(file.value.people, (name) => toNameKey(name.replaceAll('"', "")));
  for (const names of namesByKey.values()) {
    const name = names.find((each) => each.includes('"'));
    const other = names.find((each) => each !== name);
    if (name === undefined || other === undefined) continue;
    if (!hasBareQuote(text, table.separator, rowsMax)) return file;
    return failure({ code: "stray_quote", row: findRow(name, file.value, table), name, other });
  }
  return file;
}

/** Returns the first row that names a person, or else the row of the header. */
function findRow(name: string, { sheet }: ParsedExport, table: ParsedTable): number {
  const bill = sheet?.bills.find(({ payers, sharers }) =>
    [...payers, ...sharers].some((part) => part.name === name),
  );
  const hasName = (cell: string) => normalizeLabel(cell).includes(normalizeLabel(name));
  return (bill ?? table.rows.find(({ cells }) => cells.some(hasName)) ?? table).row;
}
