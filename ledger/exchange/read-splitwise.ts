import type { TableRow } from "@receipts/formats/tables/find-table.ts";
import type { DayOrder } from "@receipts/formats/tables/plain-day.ts";
import { dayOrderOf, isUnclearDay, plainDay } from "@receipts/formats/tables/plain-day.ts";
import type { Point } from "@receipts/formats/tables/plain-number.ts";
import { plainNumber, pointOf } from "@receipts/formats/tables/plain-number.ts";
import { exponentOf } from "../money/currency.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { unguarded } from "./csv.ts";
import type { ImportProblem, RowProblem } from "./import-problem.ts";
import { ownEntryOf } from "./own-entry.ts";
import type { Entry, Line, Part } from "./splitwise-entry.ts";
import { entryOf, scaled } from "./splitwise-entry.ts";
import type { Layout } from "./splitwise-layout.ts";
import { findLayout } from "./splitwise-layout.ts";
import { paymentCategories } from "./splitwise-payments.ts";
import { plainWord, totalWords } from "./splitwise-words.ts";

/** The user's answers to ambiguities in a file. */
export type Hints = {
  /** What comes first in days such as 10/4/2026. */
  readonly dates?: DayOrder | undefined;
  /** The category of payments, in a language that is not known. */
  readonly payments?: string | undefined;
};

/** A parsed export: its people and entries. */
export type Export = {
  readonly people: readonly string[];
  /** The day of the first row, whatever it says. */
  readonly firstDay: string | undefined;
  readonly entries: readonly Entry[];
};

/**
 * Reads the CSV that Splitwise exports for a group or a friend, in any language and as a spreadsheet saves it
 * again. A row has the cost and, for each person, what they gave minus what they used. Rows that cannot be taken
 * refuse the file, and all of them are named.
 */
export function readSplitwise(text: string, hints: Hints = {}): Outcome<Export, ImportProblem> {
  const found = findLayout(text);
  if (!found.ok) return found;
  const layout = found.value;
  const days = layout.table.rows.map(({ cells }) => cells[layout.at.date] ?? "");
  const order = dayOrderOf(days);
  if (order === "both") return refused(dayOrders(days));
  const reading = { layout, hints: { ...hints, dates: order ?? hints.dates } };
  const entries = readRows(reading);
  if (!entries.ok) return refused({ code: "rows", rows: entries.problem });
  const firstDay = days.map((day) => plainDay(day, reading.hints.dates)).find((day) => day);
  const people = layout.people.map(({ name }) => name);
  return done({ people, firstDay, entries: entries.value });
}

function dayOrders(days: readonly string[]): ImportProblem {
  const first = (order: DayOrder) => days.find((day) => dayOrderOf([day]) === order) ?? "";
  return { code: "day_orders", day: first("day"), month: first("month") };
}

type Reading = { readonly layout: Layout; readonly hints: Hints };
type Rows = Outcome<readonly Entry[], readonly RowProblem[]>;

/** Parses the rows. If the decimal separator is ambiguous, the sums decide: misread rows rarely cancel out. */
function readRows(reading: Reading): Rows {
  const { table, at, people } = reading.layout;
  const places = [at.cost, ...people.map((person) => person.at)];
  const amounts = table.rows.flatMap(({ cells }) => places.map((place) => cells[place] ?? ""));
  const point = pointOf(amounts);
  const unclear = (cell: string) =>
    plainNumber(cell) === undefined && plainNumber(cell, ".") !== undefined;
  if (point === "." || point === "," || !amounts.some(unclear)) {
    return rowsWith(point === "," ? "," : ".", reading);
  }
  const read = ([".", ","] as const).map((each) => rowsWith(each, reading));
  const taken = read.filter((rows) => rows.ok);
  if (taken.length < 2) return taken[0] ?? read[0] ?? done([]);
  return refused(
    table.rows.flatMap(({ row, cells }) => {
      const text = places.map((place) => cells[place] ?? "").find(unclear);
      return text === undefined ? [] : [{ row, code: "amount_unclear", text }];
    }),
  );
}

function rowsWith(point: Point, { layout, hints }: Reading): Rows {
  const problems: RowProblem[] = [];
  const lines: Line[] = [];
  const sums = new Map<string, bigint>();
  const people = layout.people.map(({ name }) => name);
  for (const row of layout.table.rows) {
    if (totalWords.has(plainWord(row.cells[layout.at.description] ?? ""))) continue;
    const line = readLine(row, { layout, dates: hints.dates, point });
    if (!line.ok) problems.push(line.problem);
    else if (!hasNoWords(line.value)) {
      lines.push(line.value);
      addTo(sums, line.value);
    } else if (!isTotal(line.value, sums)) {
      problems.push({ row: row.row, code: "total_unclear" });
    }
  }
  const payments = paymentCategories(lines, layout, hints.payments);
  const entries = lines.flatMap((line) => {
    const isPayment = payments.has(line);
    if (isPayment === undefined && line.paidBy === "") {
      problems.push({ row: line.row, code: "payment_unclear", category: line.category });
      return [];
    }
    const entry = line.paidBy === "" ? entryOf(line, isPayment === true) : ownEntryOf(line, people);
    if (!entry.ok) problems.push(entry.problem);
    return entry.ok && entry.value !== undefined ? [entry.value] : [];
  });
  return problems.length === 0 ? done(entries) : refused(problems.sort((a, b) => a.row - b.row));
}

/** Rows of totals have neither a category nor a cost. */
function hasNoWords({ category, cost }: Line): boolean {
  return category === "" && cost === undefined;
}

/** Returns whether a row is the sum of the rows above, to detect totals in an unknown language. */
function isTotal({ currency, net }: Line, sums: ReadonlyMap<string, bigint>): boolean {
  const above = [...sums].filter(([key, sum]) => key.startsWith(currency) && sum !== 0n);
  return (
    above.length === net.length &&
    net.every(({ person, amount }) => sums.get(`${currency} ${person}`) === amount)
  );
}

function addTo(sums: Map<string, bigint>, { currency, net }: Line): void {
  for (const { person, amount } of net) {
    const key = `${currency} ${person}`;
    sums.set(key, (sums.get(key) ?? 0n) + amount);
  }
}

function readLine(
  { row, cells }: TableRow,
  {
    layout: { table, at, people, payers },
    dates,
    point,
  }: Pick<Reading, "layout"> & { readonly dates: DayOrder | undefined; readonly point: Point },
): Outcome<Line, RowProblem> {
  const expected = table.heading.length;
  if (cells.length !== expected)
    return refused({ row, code: "cells", found: cells.length, expected });
  const text = (place: number) => (cells[place] ?? "").trim();
  const day = plainDay(text(at.date), dates);
  if (day === undefined) {
    const code = isUnclearDay(text(at.date)) ? "date_unclear" : "date";
    return refused({ row, code, text: text(at.date) });
  }
  const currency = text(at.currency).normalize("NFKC").toUpperCase();
  const exponent = exponentOf(currency);
  if (exponent === undefined) return refused({ row, code: "currency", text: text(at.currency) });
  const digits = exponent > 2n ? exponent : 2n;
  const amountAt = (place: number) => {
    const plain = text(place) === "" ? "0" : plainNumber(text(place), point);
    return plain === undefined ? undefined : scaled(plain, digits);
  };
  const net: Part[] = [];
  for (const place of [at.cost, ...people.map((person) => person.at)]) {
    const amount = amountAt(place);
    if (amount === undefined) return refused({ row, code: "amount", text: text(place) });
    const person = people.findIndex((each) => each.at === place);
    if (person !== -1 && amount !== 0n) net.push({ person, amount });
  }
  const cost = text(at.cost) === "" ? undefined : amountAt(at.cost);
  const words = (place: number) => (payers === undefined ? text(place) : unguarded(text(place)));
  return done({
    row,
    day,
    description: words(at.description),
    category: text(at.category),
    paidBy: payers === undefined ? "" : words(payers),
    currency,
    exponent,
    digits,
    cost,
    net,
  });
}
