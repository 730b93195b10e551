import { expect, test } from "vitest";
import { type ColumnFormats, findSourceRow, getCellClasses, parseTableView } from "./table.ts";

const bytes = Buffer.from("year, share\n2023, 0.2733050847457627\n2024,\n2025,1e-2\n");
const file = { name: "a.csv", bytes, sha256: "" };
const view = (format: object) =>
  parseTableView(file, { run: "a", language: "en", rowsMax: 3, format: format as ColumnFormats });

test("a table formats only the named columns, and leaves an empty cell empty", () => {
  const { rows } = view({ share: { style: "percent", maximumFractionDigits: 1 } });
  expect(rows.map((cells) => cells.join("|"))).toEqual(["2023|27.3%", "2024|", "2025|1%"]);
});

test.each([
  [{ shares: {} }, "unknown column shares. Available columns: year, share"],
  [{ maximumFractionDigits: 1 }, 'by column, as in format={{ "share": {'],
])("a table refuses the format %j", (format, message) => {
  expect(() => view(format)).toThrow(message);
});

test("a table refuses a format that it can apply to no cell of the column", () => {
  const commas = { ...file, bytes: Buffer.from("year;share\n2023;0,27\n") };
  const request = { run: "a", language: "en", rowsMax: 1, format: { share: {} } };
  expect(() => parseTableView(commas, request)).toThrow('its first value is "0,27"');
});

test("findSourceRow names a cell's row and gives its exact value", () => {
  expect(findSourceRow(file, "/2/share")).toBe("year: 2025\nshare: 1e-2");
});

test("a table refuses to show a row that has more cells than the header", () => {
  const show = (text: string, rowsMax: number) => () =>
    parseTableView({ ...file, bytes: Buffer.from(text) }, { run: "a", language: "en", rowsMax });
  expect(show("year,share\n2023,1\n2024,0,27\n", 2)).toThrow("a.csv: row 3 has 3 cells");
  expect(show("year,share\n2023,1\n2024,0,27\n", 1)).not.toThrow();
});

test.for([
  ["2012-06-25", "date"],
  ["2012-06-25 09:30:00.000+09:00", "date"],
  ["2012-06-25 was the first day of the survey", "long"],
  ["well-known", ""],
] as const)("the cell %s wraps by the class %j", ([cell, name]) => {
  expect(getCellClasses(cell)).toEqual({ date: name === "date", long: name === "long" });
});
