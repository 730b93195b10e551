import type { ParsedTable } from "@receipts/formats/tables/find-table.ts";
import type { UnreadSharers } from "../import-problem.ts";
import type { Person } from "../matching/match-people.ts";
import type { SheetColumn } from "./sheet-columns.ts";
import { createListTest, createMentionTest, createOpenListTest } from "./sheet-names.ts";

// If a sheet names its sharers under an unknown header, ignoring that column would charge every row to everyone.

/** A number with at most a currency or a percent sign beside it. */
const amountPattern = /^\D{0,4}\d[\d\s.,'’/]*\D{0,4}$/;

/** A column that has no role. `row` is the row of its header, and `values` has its distinct, non-empty cells. */
export type UnknownColumn = {
  readonly row: number;
  readonly header: string;
  /** The position of the column, from 1. */
  readonly number: number;
  readonly values: readonly string[];
};

/** Lists the columns without a role. That includes the empty ones, such as that of a member who shares nothing. */
export function listUnknownColumns(
  { row, rows }: ParsedTable,
  columns: readonly SheetColumn[],
): readonly UnknownColumn[] {
  return columns.flatMap(({ header, role }, index) => {
    if (role !== undefined) return [];
    const values = new Set(rows.map(({ cells }) => (cells[index] ?? "").trim()));
    return [
      { row, header, number: index + 1, values: [...values].filter((value) => value !== "") },
    ];
  });
}

/**
 * Finds the unknown columns that seem to say who shares the rows. A single name, as in the header "Ann's remarks" or in
 * a cell under "Entered by", says nothing about sharing.
 */
export function findUnreadSharers(
  sheet: { readonly hasSharersColumn: boolean; readonly unknownColumns: readonly UnknownColumn[] },
  people: readonly Person[],
): UnreadSharers | undefined {
  const mentionsMember = createMentionTest(people.map(({ name }) => name));
  const personal = sheet.unknownColumns.filter(({ header }) =>
    mentionsMember({ title: header }, ""),
  );
  if (sheet.hasSharersColumn) {
    const amounts = personal.filter(({ values }) => values.some((it) => amountPattern.test(it)));
    const columns = amounts.map(({ header }) => header);
    return amounts[0] && { code: "member_amounts", row: amounts[0].row, columns };
  }
  const [isList, isOpenList] = [createListTest(people), createOpenListTest(people)];
  for (const { row, header, values } of sheet.unknownColumns) {
    const example = values.find(isList) ?? values.find(isOpenList);
    if (example !== undefined) return { code: "member_lists", row, column: header, example };
  }
  const filled = personal.find(({ values }) => values.length > 0);
  if (personal.length < 2 || filled === undefined) return undefined;
  return { code: "member_headers", row: filled.row, columns: personal.map(({ header }) => header) };
}
