import { success } from "@receipts/formats/result.ts";
import { expect, test } from "vitest";
import { formatFigureValue } from "../results/figure-format.ts";
import { findFigure } from "./figure.ts";
import { type FigureKind, getKindFormat } from "./figure-kind.ts";

function formatFigure(
  file: Parameters<typeof findFigure>[0],
  at: string,
  kind: FigureKind,
  language = "en",
) {
  const figure = findFigure(file, { at }, kind === "count" ? "count" : "value");
  if (!figure.ok) return figure;
  const format = getKindFormat(figure.value, kind, "value", language);
  return format.ok
    ? success(formatFigureValue(figure.value.value, language, format.value))
    : format;
}

const files: Readonly<Record<string, string>> = {
  "a.json": `{ "count": 3, "amount": "-1250", "big": 9007199254740993, "price": 2.50, "word": "verified",
    "list": ["t1", "t2"], "nothing": null, "deep": { "a/b": 1 },
    "paid": 115999.99999, "orderIDs": [10482], "startYear": 2026, "zip": "01234" }`,
  "a.csv": "city,people,Census year\r\nOslo,709037,2023\r\n",
  "stdout.txt": "total\n42\n",
};

test.each<[string, string, FigureKind, string | RegExp]>([
  ["a.json", "/count", "number", "3"],
  ["a.json", "/amount", "number", "\u22121,250"],
  ["a.json", "/big", "number", "9,007,199,254,740,993"],
  ["a.json", "/price", "number", "2.50"],
  ["a.json", "/deep/a~1b", "number", "1"],
  ["a.json", "/list", "count", "2"],
  ["a.json", "/word", "word", "verified"],
  ["a.csv", "/0/people", "number", "709,037"],
  ["a.csv", "/0/people", "word", "709037"],
  ["a.csv", "/0/Census year", "number", "2023"],
  ["a.json", "/paid", "number", "115,999.99999"],
  ["a.json", "/orderIDs/0", "number", "10482"],
  ["a.json", "/startYear", "number", "2026"],
  ["a.json", "/zip", "number", "01234"],
  ["stdout.txt", "/1", "number", "42"],
  ["a.json", "/word", "number", /is "verified", not a number. To show it, pass kind="word"/],
  ["a.json", "/list", "number", /has 2 entries/],
  ["a.json", "/count", "count", /needs a list/],
  ["a.json", "/deep", "count", /needs a list at \/deep: a.json at \/deep has a\/b/],
  ["a.json", "/nothing", "number", /only the value null/],
  ["a.json", "/deep", "number", /at \/deep has a\/b/],
  ["a.json", "/lost", "number", /no value to show at \/lost/],
  ["a.json", "/list/2", "word", /no value to show at \/list\/2/],
])("formats the value of %s at %s as a %s, giving %s", (name, pointer, kind, expected) => {
  expect(formatFigure({ name, bytes: Buffer.from(files[name] ?? "") }, pointer, kind)).toEqual(
    typeof expected === "string"
      ? { ok: true, value: expected }
      : { ok: false, error: expect.stringMatching(expected) },
  );
});

test.for([
  ["de", "/paid", "115.999,99999"],
  ["de", "/price", "2,50"],
  ["de", "/big", "9.007.199.254.740.993"],
  ["de", "/zip", "01234"],
  ["ja", "/paid", "115,999.99999"],
] as const)("a page in %s shows the number at %s as %s", ([language, pointer, expected]) => {
  const file = { name: "a.json", bytes: Buffer.from(files["a.json"] ?? "") };
  expect(formatFigure(file, pointer, "number", language)).toEqual(success(expected));
});
