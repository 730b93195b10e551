import { parseJsonForDisplay } from "@receipts/formats/json/display-json.ts";
import { expect, test } from "vitest";
import { type FigureKind, formatFigure } from "./figure.ts";

const document = {
  count: 3,
  amount: "-1250",
  rate: "0.58",
  word: "verified",
  list: ["t1", "t2"],
  nothing: null,
  deep: { "a/b": 1 },
};

const cases: readonly (readonly [string, FigureKind, string])[] = [
  ["/count", "number", "3"],
  ["/amount", "number", "\u22121250"],
  ["/rate", "number", "0.58"],
  ["/deep/a~1b", "number", "1"],
  ["/list", "count", "2"],
  ["/word", "word", "verified"],
  ["/word", "number", 'error: /word is the string "verified", not a number'],
  ["/list", "number", "error: /list is a list, not a number"],
  ["/count", "count", "error: /count is the number 3, not a count"],
  ["/count", "word", "error: /count is the number 3, not a word"],
  ["/nothing", "number", "error: /nothing is null, not a number"],
  ["/deep", "number", "error: /deep is an object, not a number"],
  ["/lost", "number", "error: nothing is at /lost"],
  ["/list/2", "word", "error: nothing is at /list/2"],
];

test.each(cases)("formats the value at %s as a %s, giving %s", (pointer, kind, expected) => {
  const figure = formatFigure(document, pointer, kind);
  expect(figure.ok ? figure.value : `error: ${figure.error}`).toBe(expected);
});

test.each(["9007199254740993", "2.50"])(
  "formats the JSON number %s with exactly its original digits",
  (text) => {
    const figure = formatFigure(JSON.parse(text), "", "number", () => parseJsonForDisplay(text));
    expect(figure).toEqual({ ok: true, value: text });
  },
);
