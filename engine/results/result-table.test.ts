import { expect, test } from "vitest";
import { fillMarkers } from "../markdown/fill-markers.ts";
import { findJsonStrings, readResultTable, type TableSelection } from "./result-table.ts";

const read = (name: string, text: string, selection?: TableSelection) =>
  readResultTable(name, Buffer.from(text), selection).map((row) => row.join("|"));

// biome-ignore format: one case per line
test.for([
  ["pads numbers to the same decimals", '[{"a": 1}, {"a": -2.25}, {"a": 1e-3}]', ["a", "1.000", "-2.250", "0.001"]],
  ["keeps every digit", '[{"a": 9007199254740993}, {"a": 0.5}]', ["a", "9007199254740993.0", "0.5"]],
  ["pads no string", '[{"a": "1.1"}, {"a": "1.10"}, {"a": 2}]', ["a", "1.1", "1.10", "2"]],
  ["keeps versions that are strings", '[{"a": "3.9"}, {"a": "3.25"}]', ["a", "3.9", "3.25"]],
  ["keeps extreme numbers as written", '[{"a": 1e300}, {"a": 1e-30}, {"a": NaN}]', ["a", "1e300", "1e-30", "NaN"]],
  ["leaves missing values empty", '[{"a": null}, {"b": true}]', ["a|b", "|", "|true"]],
  ["keeps the order of its keys", '[{"land": "\\"X", "2020": 1, "2019": 2}]', ["land|2020|2019", '"X|1|2']],
  ["pads no unrounded column", '[{"a": 0.0859106529209622}, {"a": 0.014058106841611996}]', ["a", "0.0859106529209622", "0.014058106841611996"]],
  ["pads no column of very different magnitudes", '[{"a": 1.10}, {"a": 2.5e-10}]', ["a", "1.10", "2.5e-10"]],
] as const)("a table from JSON %s", ([, json, rows]) => {
  expect(read("a.json", json)).toEqual(rows);
});

test("a table below a pointer keeps the order of its keys", () => {
  const json = '{"a/b": [{"7": [{"n": 1, "2": 3}]}]}';
  expect(read("a.json", json, { pointer: "/a~1b/0/7" })).toEqual(["n|2", "1|3"]);
});

test("a JSON string differs from the number with the same digits", () => {
  const bytes = Buffer.from('[{"v": "3.10"}, {"v": 3.10}, {}]');
  expect(findJsonStrings("a.json", bytes, "", "v")).toEqual([true, false, false]);
});

test("a table from CSV has the selected columns in order, with their numbers as written", () => {
  const columns = [
    ["c", "C"],
    ["a", "A"],
  ] as const;
  expect(read("a.csv", "a,b, c\n1,2,3.5\n4,5,6\n", { columns })).toEqual(["C|A", "3.5|1", "6|4"]);
});

// biome-ignore format: one case per line
test.for([
  ["a.json", '{"r": [{"a": 1}]}', {}, "no list of records at the top level. It has one at: /r"],
  ["a.json", '[{"a": 1, "b": 2}]', { columns: [["c", "C"]] }, "no column c. Available columns: a, b"],
  ["a.json", '[{"a": [1]}]', { columns: [["a", "A"]] }, "with a pointer, such as /a/0"],
  ["a.json", '[{"a": 1, "v": 1}, {"a": 2, "v": {"err": "x"}}]', {}, "column v of a.json has a list or an object in row 2"],
  ["a.csv", "│ c │ d │\n│ 1 │ 2 │\n", { columns: [["c", "C"]] }, "Write CSV with a header, or JSON"],
  ["a.csv", "a,b\n1,2\n", { columns: [["c", "C"]] }, "no column c. Available columns: a, b"],
  ["a.csv", "a,a\n1,2\n", { columns: [["a", "A"]] }, "several columns named a"],
  ["a.csv", "a\n1\n", { pointer: "/0" }, "Remove the pointer /0"],
] as const)("a table from %s with %j refuses %j", ([name, text, selection, message]) => {
  expect(() => read(name, text, selection)).toThrow(message);
});

test.for([
  ["a.json /p", "| n | s |\n| --- | ---: |\n| x | 1.0 |\n| y | 2.5 |"],
  [
    "a.json /r as table s=Steps taken, /t/0",
    "| Steps taken | /t/0 |\n| ---: | ---: |\n| 1.0 | 7 |",
  ],
  ["b.json as table", "| a |\n| ---: |\n| 1 |"],
  ["b.json", '```\n[{"a": 1}]\n```'],
] as const)("the marker %s is filled once, and is then current", async ([target, expected]) => {
  const files = new Map([
    [
      "a.json",
      Buffer.from(
        '{"r": [{"n": "x", "s": 1, "t": [7]}, {"n": "y", "s": 2.5}], "p": [{"n": "x", "s": 1}, {"n": "y", "s": 2.5}]}',
      ),
    ],
    ["b.json", Buffer.from('[{"a": 1}]')],
  ]);
  const fill = (page: string) => fillMarkers(page, async () => files);
  const { text } = await fill(`<!-- receipts a/b ${target} --><!-- /receipts -->\n`);
  expect(text).toContain(expected);
  expect(await fill(text)).toEqual({ text, stale: [], errors: [] });
});

test("a table that a page already has keeps its alignment, whether or not it is current", async () => {
  const page = (value: number) =>
    `<!-- receipts a/b t.csv -->\n\n| n |\n| --- |\n| ${value} |\n\n<!-- /receipts -->\n`;
  const files = new Map([["t.csv", Buffer.from("n\n1\n")]]);
  const fill = (text: string) => fillMarkers(text, async () => files);
  expect(await fill(page(1))).toEqual({ text: page(1), stale: [], errors: [] });
  expect((await fill(page(2))).text).toBe(page(1));
});

const fillFromCsv = (csv: string, target: string, shown: string) =>
  fillMarkers(
    `<!-- receipts a/b ${target} -->${shown}<!-- /receipts -->\n`,
    async () => new Map([["t.csv", Buffer.from(csv)]]),
  );

// biome-ignore format: one case per line
test.for([
  ["a,b\n\n1,2\n3,4,5\n", "t.csv", "t.csv: row 4 has 3 cells, but the header has 2"],
  ["a,b\n1,2\n3,4,5\n", "t.csv /1/b", "row 3 has 3 cells"],
  ["a,b\n1,2\n3,4,5\n", "t.csv as table a", "row 3 has 3 cells"],
  ["Report\na,b\n1,2\n", "t.csv /0/b", "a title above the header"],
  ["a,b\nr1,1,\nr2,3,4\n", "t.csv /0/a", undefined],
  ["a,b\n1,2\n3,4,5\n", "t.csv /0/b", undefined],
  ["a,b\n1,2,\n3,4, ,\n", "t.csv", undefined],
  [",a,b\nr1,1,2\nr2,3\n", "t.csv", undefined],
] as const)("for the CSV %j, the new marker %s has the error %s", async ([csv, target, error]) => {
  const { errors } = await fillFromCsv(csv, target, "");
  expect(errors.map(({ message }) => message)).toEqual(error ? [expect.stringContaining(error)] : []);
});

test("a filled marker on a row that is longer than the header is an error", async () => {
  const { errors } = await fillFromCsv("a,b\n1,2,note\n", "t.csv /0/b", "7");
  expect(errors).toEqual([{ line: 1, message: expect.stringContaining("row 2 has 3 cells") }]);
});
