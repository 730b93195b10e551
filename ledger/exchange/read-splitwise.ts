import type { TableRow } from "@receipts/formats/tables/find-table.ts";
import type { DayOrder } from "@receipts/formats/tables/plain-day.ts";
import { dayOrderOf, isUnclearDay, plainDay } from "@receipts/formats/tables/plain-day.ts";
import type { Point } from "@receipts/formats/tables/plain-number.ts";
import { plainNumber, pointOf } from "@receipts/formats/tables/plain-number.ts";
import { exponentOf } from "../money/currency.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { ImportProblem, RowProblem } from "./import-problem.ts";
import { exchangesOf, isExchange, ownEntryOf } from "./own-entry.ts";
import { withNetAmounts } from "./spliit-entry.ts";
import type { Entry, Line, Part } from "./splitwise-entry.ts";
import { entryOf, scaled } from "./splitwise-entry.ts";
import type { Layout } from "./splitwise-layout.ts";
import { cellText, findLayout } from "./splitwise-layout.ts";
import { paymentCategories } from "./splitwise-payments.ts";
import { plainWord, totalWords } from "./splitwise-words.ts";
import { type Sums, sumsOf } from "./sums.ts";

/** The user's answers to ambiguities in a file. */
export type Hints = {
  /** What comes first in days such as 10/4/2026. */
  readonly dates?: DayOrder | undefined;
  /** The category of payments, in a language that is not known. */
  readonly payments?: string | undefined;
};

/** A parsed export: its people and entries. */
export type Export = {
  /** `table` for a table that evenly exported, and `app` for Splitwise and Spliit. */
  readonly source: "table" | "app";
  /** Whether the file is a group's whole history, as an export of Spliit or one with totals is. */
  readonly isComplete: boolean;
  readonly people: readonly string[];
  /** The day of the first row, whatever it says. */
  readonly firstDay: string | undefined;
  readonly entries: readonly Entry[];
  readonly sums: readonly Sums[];
  /** Rows of totals that cannot be read. They move no money, so they do not prevent the import. */
  readonly unreadTotals: readonly RowProblem[];
};

/**
 * Reads the CSV that Splitwise exports for a group or a friend, in any language and as a spreadsheet saves it
 * again. A row has the cost and, for each person, what they gave minus what they used. Rows that cannot be taken
 * refuse the file, and all of them are named. Spliit's exports and evenly's tables are variants of this layout.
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
  const source = layout.payers === undefined || layout.spliit !== undefined ? "app" : "table";
  const hasTotals = entries.value.sums.some(({ stated }) => stated !== undefined);
  const isComplete = hasTotals || layout.spliit !== undefined;
  return done({ source, isComplete, people, firstDay, ...entries.value });
}

function dayOrders(days: readonly string[]): ImportProblem {
  const first = (order: DayOrder) => days.find((day) => dayOrderOf([day]) === order) ?? "";
  return { code: "day_orders", day: first("day"), month: first("month") };
}

type Reading = { readonly layout: Layout; readonly hints: Hints };
type Rows = Outcome<Pick<Export, "entries" | "sums" | "unreadTotals">, readonly RowProblem[]>;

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
  if (taken.length < 2)
    return taken[0] ?? read[0] ?? done({ entries: [], sums: [], unreadTotals: [] });
  return refused(
    table.rows.flatMap(({ row, cells }) => {
      const text = places.map((place) => cells[place] ?? "").find(unclear);
      return text === undefined ? [] : [{ row, code: "amount_unclear", text }];
    }),
  );
}

function rowsWith(point: Point, reading: Reading): Rows {
  const { layout } = reading;
  const { lines, totals, problems, unreadTotals } = linesWith(point, reading);
  const outcomes = entriesOf(lines, reading);
  const refusals = [...problems, ...outcomes.flatMap((each) => (each.ok ? [] : [each.problem]))];
  if (refusals.length > 0) return refused(refusals.sort((a, b) => a.row - b.row));
  const entries = outcomes.flatMap((each) => (each.ok ? (each.value ?? []) : []));
  const sums = sumsOf(lines, totals, layout.people.length);
  return done({ entries: entries.sort((a, b) => a.row - b.row), sums, unreadTotals });
}

/** Parses the cells of each row, and separates the rows of totals from the others. */
function linesWith(point: Point, { layout, hints }: Reading) {
  const problems: RowProblem[] = [];
  const lines: Line[] = [];
  const totals: Line[] = [];
  const unreadTotals: RowProblem[] = [];
  const sums = new Map<string, bigint>();
  for (const row of layout.table.rows) {
    const isNamedTotal = isCalledTotal(row, layout);
    const failures = isNamedTotal ? unreadTotals : problems;
    const line = readLine(row, { layout, dates: hints.dates, point, isDated: !isNamedTotal });
    const net = line.ok ? netLine(line.value, row, layout) : line;
    if (!net.ok) failures.push(net.problem);
    else if (!isNamedTotal && !hasNoWords(net.value)) {
      lines.push(net.value);
      addTo(sums, net.value);
    } else if (isNamedTotal || isTotal(net.value, sums)) totals.push(net.value);
    else problems.push({ row: row.row, code: "total_unclear" });
  }
  return { lines, totals, problems, unreadTotals };
}

/** An expense may have the title of a total, but then it has a category and a cost. */
function isCalledTotal({ cells }: TableRow, { at }: Layout): boolean {
  const text = (place: number) => plainWord(cells[place] ?? "");
  return totalWords.has(text(at.description)) && (text(at.cost) === "" || text(at.category) === "");
}

function netLine(line: Line, { cells }: TableRow, layout: Layout): Outcome<Line, RowProblem> {
  const { spliit } = layout;
  if (spliit === undefined || hasNoWords(line)) return done(line);
  const people = layout.people.map(({ name }) => name);
  return withNetAmounts(line, { people, isEven: plainWord(cells[spliit.mode] ?? "") === "evenly" });
}

function entriesOf(
  lines: readonly Line[],
  { layout, hints }: Reading,
): readonly Outcome<Entry | undefined, RowProblem>[] {
  const { spliit, table } = layout;
  if (spliit !== undefined) {
    const marked = table.rows.filter(
      ({ cells }) => plainWord(cells[spliit.isPayment] ?? "") === "yes",
    );
    const payments = new Set(marked.map(({ row }) => row));
    return lines.map((line) => entryOf(line, payments.has(line.row)));
  }
  const people = layout.people.map(({ name }) => name);
  const payments = paymentCategories(lines, layout, hints.payments);
  const isOwnExchange = (line: Line) => line.paidBy !== "" && isExchange(line);
  const others = lines
    .filter((line) => !isOwnExchange(line))
    .map((line): Outcome<Entry | undefined, RowProblem> => {
      if (line.paidBy !== "") return ownEntryOf(line, people);
      const isPayment = payments.has(line);
      if (isPayment !== undefined) return entryOf(line, isPayment);
      return refused({ row: line.row, code: "payment_unclear", category: line.category });
    });
  return [...others, ...exchangesOf(lines.filter(isOwnExchange))];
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

type LineReading = {
  readonly layout: Layout;
  readonly dates: DayOrder | undefined;
  readonly point: Point;
  /** The date of a total is not used. */
  readonly isDated: boolean;
};

function readLine(
  { row, cells }: TableRow,
  { layout, dates, point, isDated }: LineReading,
): Outcome<Line, RowProblem> {
  const { table, at, people, payers, id } = layout;
  const expected = table.heading.length;
  if (cells.length !== expected)
    return refused({ row, code: "cells", found: cells.length, expected });
  const text = (place: number) => (cells[place] ?? "").trim();
  const day = isDated ? plainDay(text(at.date), dates) : "";
  if (day === undefined) {
    const code = isUnclearDay(text(at.date)) ? "date_unclear" : "date";
    return refused({ row, code, text: text(at.date) });
  }
  const currency = text(at.currency).normalize("NFKC").toUpperCase();
  const exponent = exponentOf(currency);
  if (exponent === undefined) return refused({ row, code: "currency", text: text(at.currency) });
  const digits = exponent > 2n ? exponent : 2n;
  const amountAt = (place: number) => scaled(text(place) || "0", digits, point);
  const net: Part[] = [];
  for (const place of [at.cost, ...people.map((person) => person.at)]) {
    const amount = amountAt(place);
    if (amount === undefined) return refused({ row, code: "amount", text: text(place) });
    const person = people.findIndex((each) => each.at === place);
    if (person !== -1 && amount !== 0n) net.push({ person, amount });
  }
  const cost = text(at.cost) === "" ? undefined : amountAt(at.cost);
  const words = (place: number | undefined) => cellText(text(place ?? -1), layout);
  return done({
    row,
    day,
    description: words(at.description),
    category: text(at.category),
    paidBy: words(payers),
    id: words(id).toLowerCase() || undefined,
    currency,
    exponent,
    digits,
    cost,
    net,
  });
}
