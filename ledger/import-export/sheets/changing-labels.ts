import type { ParsedTable } from "@receipts/formats/tables/find-table.ts";
import type { ChangingCells } from "../import-problem.ts";
import { isUnequalSplit } from "./changing-cells.ts";
import { toLine } from "./column-values.ts";
import type { SheetColumn } from "./sheet-columns.ts";
import type { SheetRow } from "./sheet-rows.ts";

// Categories and notes are not imported and need no flag, unless they say that a row is no equally shared expense.

/** Matches numbers such as the `60/40` of "split 60/40", with all their neighbors in a date or a reference. */
const ratioPattern = /(?<!\d[.,-]?)\d+(?:[.,-]\d+)*(?: ?%? ?[/:] ?\d+(?:[.,-]\d+)*)+/g;

/** Lists the categories and notes that would change their expenses, unless `--column` ignores them. */
export function listChangingLabels(
  table: ParsedTable,
  columns: readonly SheetColumn[],
  rows: readonly SheetRow[],
): readonly ChangingCells[] {
  const expenses = rows.filter(({ receiver }) => receiver === "");
  const cellsByRow = new Map(table.rows.map(({ row, cells }) => [row, cells]));
  return columns.flatMap(({ name, role, isDeclared }, index) => {
    const isCategory = role === "category";
    if (!isCategory && (role !== "ignore" || isDeclared)) return [];
    const getText = ({ row }: SheetRow) => toLine(cellsByRow.get(row)?.[index] ?? "");
    const found = isCategory
      ? expenses.filter(hasCreditCategory)
      : expenses.filter((each) => mentionsUnequalSplit(getText(each)));
    const [first] = found;
    if (first === undefined) return [];
    const code = isCategory ? "credit_category" : "share_note";
    const numbers = found.map(({ row }) => row);
    return [{ code, row: first.row, rows: numbers, column: name, example: getText(first) }];
  });
}

/** "Refund" or "Income" must be the whole category: "Income tax" is an expense. */
function hasCreditCategory({ category, total }: SheetRow): boolean {
  return /^(?:refund|income)$/i.test(category) && total > 0n;
}

/** Inside a sentence, a dash is a range, as in "rooms 45-55". */
function mentionsUnequalSplit(note: string): boolean {
  const text = note.normalize("NFKC");
  return isUnequalSplit(text) || (text.match(ratioPattern) ?? []).some(isUnequalSplit);
}
