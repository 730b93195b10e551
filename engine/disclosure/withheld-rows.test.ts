import { expect, test } from "vitest";
import { createRowSearch } from "./withheld-rows.ts";

type Row = readonly [name: string, team: string, pay: number];

const createRows = (length: number) =>
  Array.from({ length }, (_, at): Row => [`Zoë Example${at}`, "R&D", 40_000 + at * 137]);
const rows = createRows(300);
const toCsv = (all: readonly Row[], end = "\n") => all.map((row) => row.join() + end).join("");
const toRecords = (all: readonly Row[]) => all.map(([name, team, pay]) => ({ name, team, pay }));
const toCells = (row: Row) => row.map((it) => `\n<td class="c">${it}</td>`).join("");

function search(
  texts: readonly string[],
  table = Buffer.from(toCsv(rows)),
  open = "",
  name = "a.csv",
) {
  const found = createRowSearch(new Map([[name, table]]), [Buffer.from(open)]);
  for (const [at, text] of texts.entries()) found.add(`${at}.html`, text);
  return found.finish()?.table;
}

// biome-ignore format: one case per line
test.for<[string, (some: readonly Row[]) => readonly string[]]>([
  ["lines in reverse", (some) => [toCsv(some.toReversed(), "\r\n")]],
  ["a listing", (some) => [`<pre>${toCsv(some)}</pre>`]],
  ["a script's string", (some) => [JSON.stringify(toCsv(some))]],
  ["an HTML table", (some) => [`<table>${some.map((row) => `<tr>${toCells(row)}`).join("").replaceAll("&", "&amp;")}</table>`]],
  ["JSON records", (some) => [JSON.stringify(toRecords(some), null, 2)]],
  ["JSON arrays", (some) => [JSON.stringify(some)]],
  ["one page each", (some) => some.map((row) => `<p>${row.join(" ")}</p>`)],
])("ten of a table's last rows are found as %s, and nine are not", ([, render]) => {
  expect([10, 9].map((count) => search(render(rows.slice(-count))))).toEqual(["a.csv", undefined]);
});

// biome-ignore format: one case per line
test.for([
  ["a.csv", Buffer.from(`\ufeff${toCsv(rows, "\r\n")}`, "utf16le")],
  ["a.CSV", Buffer.from(toCsv(rows, "\r"), "latin1")],
  ["a.json", Buffer.from(JSON.stringify(toRecords(rows), null, 2))],
  ["stdout.txt of staff/list", Buffer.from(toCsv(rows))],
  ["large.csv", Buffer.from(toCsv(rows) + `${" ".repeat(1000)}\n`.repeat(5000))],
] as const)("the rows of %s are found", ([name, table]) => {
  expect(search([toCsv(rows.slice(-10))], table, "", name)).toBe(name);
});

test("rows that a public file has, a repeated row and short values are no evidence", () => {
  const last = toCsv(rows.slice(-10));
  const dates = Array.from({ length: 20 }, (_, at) => `2026-03-${at + 10}\n`).join("");
  expect(search([last], undefined, JSON.stringify(toRecords(rows.slice(-1))))).toBeUndefined();
  expect(search([toCsv(rows.slice(-1)).repeat(20)])).toBeUndefined();
  expect(search([dates], Buffer.from(dates))).toBeUndefined();
});

const lastRows = rows.slice(-10);

// biome-ignore format: one case per line
test.for([
  ["records with a further column", JSON.stringify(toRecords(lastRows).map((it) => ({ ...it, town: "Ashby" }))), undefined],
  ["lines with another order of columns", lastRows.map((row) => row.toReversed().join()).join("\n"), undefined],
  ["records without a column", JSON.stringify(lastRows.map((row) => row.slice(0, 2))), "a.csv"],
  ["a separate list for each column", JSON.stringify([0, 1, 2].map((at) => lastRows.map((row) => row[at]))), "a.csv"],
] as const)("rows are evidence only if no public row has all their values: %s", ([, open, expected]) => {
  expect(search([toCsv(lastRows)], undefined, open)).toBe(expected);
});

test("one public line with the values of many rows excuses none of them", () => {
  expect(search([toCsv(lastRows)], undefined, lastRows.flat().toSorted().join(" "))).toBe("a.csv");
});
