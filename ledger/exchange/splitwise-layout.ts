import type { FoundTable, TableProblem } from "@receipts/formats/tables/find-table.ts";
import { findTable } from "@receipts/formats/tables/find-table.ts";
import { plainDay } from "@receipts/formats/tables/plain-day.ts";
import { plainNumber } from "@receipts/formats/tables/plain-number.ts";
import { exponentOf } from "../money/currency.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { unguarded } from "./csv.ts";
import { idHeading, payersHeading } from "./own-entry.ts";
import type { Column } from "./splitwise-words.ts";
import { columns, headings, plainWord } from "./splitwise-words.ts";

/** The column positions of a file. */
export type Layout = {
  readonly table: FoundTable;
  readonly at: Readonly<Record<Column, number>>;
  readonly people: readonly { readonly name: string; readonly at: number }[];
  /** The position of the payers column in evenly's tables. */
  readonly payers: number | undefined;
  /** The position of the id column in evenly's tables. */
  readonly id: number | undefined;
  /** The positions of the columns that only Spliit has. */
  readonly spliit: { readonly isPayment: number; readonly mode: number } | undefined;
  /** Whether the words of the headings are known, and not only their places. */
  readonly isInKnownLanguage: boolean;
};

/** Finds the columns of an export by their headings, in any order; in a language without known words by place. */
export function findLayout(text: string): Outcome<Layout, TableProblem> {
  const found = findTable(text, (cells, next) => {
    return placesByName(cells) !== undefined || isHeadingByPlace(cells, next);
  });
  if (!found.ok) return refused(found.problem);
  const table = found.value;
  const { heading, row } = table;
  const byName = placesByName(heading);
  const at = byName ?? byPlace;
  const words = heading.map(plainWord);
  const payers = words.indexOf(plainWord(payersHeading));
  const id = payers === -1 ? -1 : words.lastIndexOf(plainWord(idHeading));
  const [isPayment = -1, mode = -1, ...converted] = spliitHeadings.map((it) => words.indexOf(it));
  const spliit = isPayment === -1 || mode === -1 ? undefined : { isPayment, mode };
  const others = spliit === undefined ? [] : [isPayment, mode, ...converted];
  const taken = new Set([...Object.values(at), payers, id, ...others]);
  const people = heading
    .map((name, index) => ({ name, at: index }))
    .filter((person) => !taken.has(person.at) && isOfAPerson(person.at, table));
  if (people.length < 2) return refused({ code: "heading", row, found: heading });
  const formats = { payers: payers === -1 ? undefined : payers, spliit };
  return done({
    table,
    at,
    people: people.map((each) => ({ ...each, name: cellText(each.name, formats) })),
    id: id === -1 ? undefined : id,
    ...formats,
    isInKnownLanguage: byName !== undefined,
  });
}

/** Removes the apostrophe with which evenly and Spliit keep a spreadsheet from reading text as a formula. */
export function cellText(
  cell: string,
  { payers, spliit }: Pick<Layout, "payers" | "spliit">,
): string {
  if (spliit !== undefined) return cell.replace(/^'(?=[=+\-@])/, "");
  return payers === undefined ? cell : unguarded(cell);
}

/** Spliit's own columns. The last three are absent from older exports. */
const spliitHeadings = [
  "is reimbursement",
  "split mode",
  "original cost",
  "original currency",
  "conversion rate",
];

const byPlace = { date: 0, description: 1, category: 2, cost: 3, currency: 4 } as const;

function placesByName(cells: readonly string[]): Layout["at"] | undefined {
  const words = cells.map(plainWord);
  const [date, description, category, cost, currency] = columns.map((column) =>
    words.findIndex((word) => headings[column].has(word)),
  );
  const at = { date, description, category, cost, currency };
  return isComplete(at) ? at : undefined;
}

function isComplete(at: Readonly<Record<Column, number | undefined>>): at is Layout["at"] {
  return columns.every((column) => at[column] !== undefined && at[column] !== -1);
}

/** Recognises a heading in an unknown language by the date, currency and amounts in the next row. */
function isHeadingByPlace(cells: readonly string[], next: readonly string[]): boolean {
  const [day = "", , , , currency = "", ...amounts] = next;
  return (
    cells.length > columns.length + 1 &&
    plainDay(cells[0] ?? "", "day") === undefined &&
    plainDay(day, "month") !== undefined &&
    exponentOf(currency) !== undefined &&
    amounts.length > 1 &&
    amounts.every((amount) => plainNumber(amount, ".") !== undefined)
  );
}

/** Returns whether a column holds a person's amounts rather than added notes. */
function isOfAPerson(at: number, { heading, rows }: FoundTable): boolean {
  const cells = rows.map((row) => (row.cells[at] ?? "").trim()).filter((cell) => cell !== "");
  if (cells.length === 0) return heading[at] !== "" || rows.length === 0;
  return cells.some((cell) => plainNumber(cell, ".") !== undefined);
}
