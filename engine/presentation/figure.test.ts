import { expect, test } from "vitest";
import { formatFigureValue } from "../results/figure-format.ts";
import { type FigureKind, type FigureSelector, findFigure, findFigureOnce } from "./figure.ts";

const files = {
  "summary.json": '{"people": 1818353, "cities": ["Kyoto", "Osaka"], "by/name": {"Kyoto": -2.5}}',
  "cities.csv": "city,people,in %\nKyoto,1463723,80.5\nSakai,,19.5\nSakai,7,1\n",
  "digits.json": '{"id": 9007199254740993, "price": 2.50, "means": [NaN]}',
  "broken.json": "{",
  "broken.csv": 'a,b\n1,"2\n',
  "long.csv": "a,b\n1,2\n3,4,5\n",
  "sizes.json": `{"all": [{"name": "ash", "bytes": 120}, {"bytes": 3.10, "name": "elm", "times": [5, 6]}, {"name": "oak"}, {"name": "oak"}],
    "years": [{"city": "Kyoto", "2020": 7}], "gaps": [{"gap": 4, "pairs": 8}, {"gap": 6, "pairs": 9}], "none": []}`,
  "counts.json": '{"oak": 3, "a/b": 4, "2020": 5, "Zu\u0308rich": 6}',
  "stdout.txt": '{"oak": 3,\n"1": 4}\n',
  "log.txt": "one\ntwo\n",
} as const;

/**
 * Each case has a file, a selector (`at` is a JSON pointer), a kind, and either the expected pointer and value or a
 * pattern for the expected error.
 */
const cases: readonly (readonly [
  keyof typeof files,
  FigureSelector,
  FigureKind,
  string | RegExp,
])[] = [
  ["summary.json", { at: "/people" }, "value", "/people 1818353"],
  ["summary.json", { at: "/cities/1" }, "value", "/cities/1 Osaka"],
  ["summary.json", { at: "/by~1name/Kyoto" }, "value", "/by~1name/Kyoto -2.5"],
  ["summary.json", { at: "/cities" }, "count", "/cities 2"],
  ["summary.json", { at: "/lost" }, "value", /at \/lost: .*people, cities, by\/name/],
  ["summary.json", { at: "/cities/2" }, "value", /\/cities has 2 entries/],
  ["summary.json", { at: "/people" }, "count", /is a single value/],
  ["summary.json", { at: "people" }, "value", /Start it with a slash/],
  ["summary.json", {}, "value", /at the top level: .*people/],
  ["summary.json", { row: "Kyoto", column: "people" }, "value", /not a table.*#reshaping/],
  ["cities.csv", { at: "/0/people" }, "value", "/0/people 1463723"],
  ["cities.csv", { at: "" }, "count", " 3"],
  ["cities.csv", { row: "Kyoto", column: "in %" }, "value", "/0/in % 80.5"],
  [
    "cities.csv",
    { row: "Nara", column: "people" },
    "value",
    /starts with Nara. Available rows: Kyoto/,
  ],
  [
    "cities.csv",
    { row: "Kyoto", column: "area" },
    "value",
    /no column area. Available columns: city, people/,
  ],
  ["cities.csv", { row: "Kyoto" }, "value", /both `row` and `column`/],
  ["cities.csv", { at: "/0/people", row: "Kyoto", column: "people" }, "value", /either `at`, or/],
  ["sizes.json", { at: "/all", row: "elm", column: "bytes" }, "value", "/all/1/bytes 3.10"],
  ["sizes.json", { at: "/all", row: "elm", column: "/times/1" }, "value", "/all/1/times/1 6"],
  ["sizes.json", { at: "/all", row: "elm", column: "times" }, "count", "/all/1/times 2"],
  ["sizes.json", { at: "/years", row: "Kyoto", column: "2020" }, "value", "/years/0/2020 7"],
  ["sizes.json", { at: "/gaps", row: 6, column: "pairs" }, "value", "/gaps/1/pairs 9"],
  ["sizes.json", { at: "/all", row: "fir", column: "bytes" }, "value", /rows: ash, elm, oak/],
  ["sizes.json", { at: "/all", row: "oak", column: "name" }, "value", /2 rows.*#reshaping-data/],
  ["sizes.json", { at: "/all", row: "ash", column: "size" }, "value", /columns: name, bytes/],
  ["sizes.json", { at: "/all", row: "ash", column: "times" }, "value", /no value to show/],
  ["sizes.json", { at: "/none", row: "ash", column: "bytes" }, "value", /not a table with rows/],
  ["sizes.json", { row: "ash", column: "bytes" }, "value", /one at: \/all, \/years, \/gaps/],
  ["counts.json", { row: "oak", column: "value" }, "value", "/oak 3"],
  ["counts.json", { row: "a/b", column: "value" }, "value", "/a~1b 4"],
  ["counts.json", { row: 2020, column: "value" }, "value", "/2020 5"],
  ["counts.json", { row: "Z\u00fcrich", column: "value" }, "value", "/Zu\u0308rich 6"],
  ["counts.json", { row: "oak", column: "count" }, "value", /Available columns: value/],
  ["stdout.txt", { row: "oak", column: "value" }, "value", "/oak 3"],
  ["stdout.txt", { row: 1, column: "value" }, "value", /would select a line/],
  ["digits.json", { at: "/id" }, "value", "/id 9007199254740993"],
  ["digits.json", { at: "/price" }, "value", "/price 2.50"],
  ["digits.json", { at: "/means" }, "count", "/means 1"],
  ["long.csv", { at: "/0/b" }, "value", "/0/b 2"],
  ["long.csv", { at: "" }, "count", " 2"],
  ["long.csv", { at: "/1/b" }, "value", /^long\.csv: row 3 has 3 cells/],
  ["long.csv", { row: 3, column: "b" }, "value", /^long\.csv: row 3 has 3 cells/],
  ["log.txt", { at: "/1" }, "value", "/1 two"],
  ["broken.json", { at: "/a" }, "value", /^broken\.json cannot be read/],
  ["broken.csv", { at: "/0/b" }, "value", /^broken\.csv cannot be read: .*row 2/],
];

test.each(cases)(
  "findFigure returns the expected value or error for the file %s, the selector %j and the kind %s",
  (name, selector, kind, expected) => {
    const result = findFigure(
      { name, bytes: new TextEncoder().encode(files[name]) },
      selector,
      kind,
    );
    const actual = result.ok ? `${result.value.pointer} ${result.value.value}` : result.error;
    if (typeof expected === "string") expect([result.ok, actual]).toEqual([true, expected]);
    else expect([result.ok, actual]).toEqual([false, expect.stringMatching(expected)]);
  },
);

test.each([
  [-1250, "en", undefined, "\u22121250"],
  ["0.50", "en", undefined, "0.50"],
  [1818353, "en", {}, "1,818,353"],
  [1818353.25, "de", { maximumFractionDigits: 1 }, "1.818.353,3"],
  ["12345678901234567890.125", "en", { maximumFractionDigits: 2 }, "12,345,678,901,234,567,890.13"],
  ["2026-10-03", "en", {}, "2026-10-03"],
  [true, "en", {}, "true"],
] as const)(
  "formats %s in the language %s with the options %j as %s",
  (value, language, format, expected) => {
    expect(formatFigureValue(value, language, format)).toBe(expected);
  },
);

test.for<[FigureSelector, FigureSelector]>([
  [{ at: "/0/a" }, { at: "/1/a" }],
  [
    { row: "x", column: "a" },
    { row: "y", column: "a" },
  ],
  [
    { row: "x", column: "a" },
    { row: "x", column: "b" },
  ],
  [
    { row: { a: 1 }, column: "b" },
    { row: { a: 3 }, column: "b" },
  ],
  [{ at: "/0/b" }, { at: "/0/b", headerLine: 2 }],
  [
    { at: "/0/b", decimalMark: "." },
    { at: "/0/b", decimalMark: "," },
  ],
])("the cache gives the selectors %j and %j their own values", (selectors) => {
  const file = { name: "t.csv", bytes: Buffer.from("name;a;b\nx;1;2.500\ny;3;4\n") };
  const [first, second] = selectors.map((selector) => findFigureOnce(file, selector, "value"));
  expect(first).not.toEqual(second);
  expect([first, second]).toEqual(selectors.map((selector) => findFigure(file, selector)));
});
