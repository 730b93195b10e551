import type { ParsedTable } from "@receipts/formats/tables/find-table.ts";
import type { Bill } from "../bill.ts";
import type { UnreadSharers } from "../import-problem.ts";
import type { Person } from "../matching/match-people.ts";
import type { UnknownColumn } from "../parsed-export.ts";
import { isComputedColumn } from "./computed-columns.ts";
import { agreesWithEqualSplit, canBeShares, createAmountListParser } from "./listed-amounts.ts";
import type { SheetColumn } from "./sheet-columns.ts";
import {
  containsName,
  createListTest,
  createMentionTest,
  createOpenListTest,
} from "./sheet-names.ts";

// If a sheet names its sharers under an unknown header, ignoring that column would charge every row to everyone.

/** A number with at most a currency or a percent sign beside it. */
const amountPattern = /^\D{0,4}\d[\d\s.,'’/]*\D{0,4}$/;

/** The words with which a cell names all members. */
const everyonePattern = /^(?:all|both|every(?:one|body)|alle|beide|tous|todos|tutti|全員)$/i;

type SheetColumns = {
  readonly hasSharersColumn: boolean;
  readonly unknownColumns: readonly UnknownColumn[];
  /** Each bill lists its sharers, and refers to people by id. */
  readonly bills: readonly Bill[];
};

/** `problem` rejects the sheet, and `notes` are warnings. */
type ColumnFindings = {
  readonly problem: UnreadSharers | undefined;
  readonly notes: readonly UnreadSharers[];
};

/** Lists the columns without a role. That includes the empty ones, such as that of a member who shares nothing. */
export function listUnknownColumns(
  { row, rows }: ParsedTable,
  columns: readonly SheetColumn[],
): readonly UnknownColumn[] {
  return columns.flatMap(({ header, role }, index) => {
    if (role !== undefined) return [];
    const cells = rows.map((each) => [each.row, (each.cells[index] ?? "").trim()] as const);
    return [{ row, header, number: index + 1, cells: new Map(cells.filter(([, text]) => text)) }];
  });
}

/**
 * Finds the unknown columns that seem to say who shares the rows. A single name, as in the header "Ann's remarks" or in
 * a cell under "Entered by", says nothing about sharing.
 */
export function findUnreadSharers(sheet: SheetColumns, people: readonly Person[]): ColumnFindings {
  const lists = sheet.hasSharersColumn
    ? []
    : [...findMemberLists(sheet.unknownColumns, people), ...findAmountLists(sheet, people)];
  return {
    problem: lists.find(({ isRare }) => !isRare)?.list ?? findMemberColumns(sheet, people),
    notes: lists.filter(({ isRare }) => isRare).map(({ list }) => list),
  };
}

/** Finds the columns with a list of members. It `isRare` if most cells name no member, as with one shop "Ben & Sons". */
function findMemberLists(columns: readonly UnknownColumn[], people: readonly Person[]) {
  const [isList, isOpenList] = [createListTest(people), createOpenListTest(people)];
  const names = people.flatMap(({ name }) => name.split(/\s+/));
  const namesMember = (text: string) =>
    everyonePattern.test(text) || names.some((name) => containsName(text, name));
  return columns.flatMap(({ row, header, cells }) => {
    const values = [...new Set(cells.values())];
    const example = values.find(isList) ?? values.find(isOpenList);
    if (example === undefined) return [];
    const naming = new Set(values.filter(namesMember));
    const isRare = 2 * [...cells.values()].filter((text) => naming.has(text)).length < cells.size;
    return [{ list: { code: "member_lists", row, column: header, example } as const, isRare }];
  });
}

/**
 * Finds the columns in which a list of people with amounts differs from the equal split. It `isRare` unless most cells
 * are such lists, with only members.
 */
function findAmountLists({ unknownColumns, bills }: SheetColumns, people: readonly Person[]) {
  const parse = createAmountListParser(people);
  return unknownColumns.flatMap(({ row, header, cells }) => {
    const lists = new Map([...cells].map(([number, text]) => [number, parse(text)]));
    const memberLists = [...lists.values()].filter(
      (list) => list.length > 0 && list.every(({ member }) => member !== undefined),
    );
    const isRare = 2 * memberLists.length <= cells.size;
    const unequal = bills.find((bill) => {
      const list = lists.get(bill.row) ?? [];
      if (bill.isPayment || list.every(({ member }) => member === undefined)) return false;
      const cell = cells.get(bill.row) ?? "";
      return (
        (isRare ? list.length > 1 : canBeShares(list, bill, cell)) &&
        !agreesWithEqualSplit(list, bill, cell)
      );
    });
    const example = unequal && cells.get(unequal.row);
    if (example === undefined) return [];
    return [{ list: { code: "amount_lists", row, column: header, example } as const, isRare }];
  });
}

/** Finds the columns whose headers name members, unless their amounts agree with the equal split. */
function findMemberColumns(
  { hasSharersColumn, unknownColumns, bills }: SheetColumns,
  people: readonly Person[],
): UnreadSharers | undefined {
  const findOwners = ({ header }: UnknownColumn) =>
    people.filter(({ name }) => createMentionTest([name])({ title: header }, ""));
  const personal = unknownColumns.filter((column) => findOwners(column).length > 0);
  const unexplained = personal.filter(
    (column) =>
      column.cells.size > 0 &&
      !findOwners(column).some(({ id }) => isComputedColumn(column.cells, id, bills)),
  );
  if (hasSharersColumn) {
    const amounts = unexplained.filter(({ cells }) =>
      [...cells.values()].some((text) => amountPattern.test(text)),
    );
    const columns = amounts.map(({ header }) => header);
    return amounts[0] && { code: "member_amounts", row: amounts[0].row, columns };
  }
  if (personal.length < 2 || unexplained[0] === undefined) return undefined;
  const columns = personal.map(({ header }) => header);
  return { code: "member_headers", row: unexplained[0].row, columns };
}
