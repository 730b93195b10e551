import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { assertProperty } from "../../property.testing.ts";
import { librarySources } from "../library/sources.ts";
import { format } from "./format.ts";

function formatText(text: string): string {
  const result = format({ path: "a.bosatsu", text });
  if (!result.ok) throw new Error(result.error.map(({ code }) => code).join());
  return result.value;
}

const texts = `x = 'a  =b \${ f( 1 ) }  # no'\ny = "\n   z"`;

describe("formatting rules", () => {
  const rows: readonly (readonly [title: string, written: string, styled: string])[] = [
    ["spaces around signs", "x=1\nf  =  y->y", "x = 1\nf = y -> y"],
    [
      "spaces after commas and colons",
      "def f( a:Int ,b : Int )->Int:a",
      "def f(a: Int, b: Int) -> Int: a",
    ],
    [
      "room in records only",
      "a = P{x:1}\nb = { 'k':1 }\nc = {}",
      "a = P { x: 1 }\nb = {'k': 1}\nc = {}",
    ],
    [
      "two spaces a level",
      "def f(x):\n\tmatch x:\n\t\tcase _: 1",
      "def f(x):\n  match x:\n    case _: 1",
    ],
    ["brackets over lines", "x = f(\n      1,\n      2,\n      )", "x = f(\n  1,\n  2,\n)"],
    ["no two blank lines, none at the ends", "\n\nx = 1\n\n\n\ny = 2\n\n", "x = 1\n\ny = 2"],
    ["no space at the end of a line", "x = 1  \n# a  \ny = 2", "x = 1\n# a\ny = 2"],
    [
      "comments go with what they stand above",
      "def f(x):\n    # why\n    x\n# next\ny = 1",
      "def f(x):\n  # why\n  x\n# next\ny = 1",
    ],
    [
      "a comment may end a block",
      "def f(x):\n    x\n    # done\ny = 1",
      "def f(x):\n  x\n  # done\ny = 1",
    ],
    ["texts stay as they are", texts, texts],
  ];
  test.each(rows)("%s", (_, input, expected) => {
    expect(formatText(`package A\n\n${input}`)).toBe(`package A\n\n${expected}\n`);
  });
});

test("a library source formats to the same text regardless of its spacing", () => {
  const spacing = fc.record({
    source: fc.constantFrom(...librarySources),
    indent: fc.constantFrom(" ", "   ", "    ", "\t"),
    blank: fc.integer({ min: 0, max: 2 }),
    end: fc.constantFrom("\n", "\r\n", "  \n"),
  });
  assertProperty(
    fc.property(spacing, ({ source, indent, blank, end }) => {
      const expected = formatText(source.text);
      expect(formatText(expected)).toBe(expected);
      const respaced = expected
        .replaceAll(/^(?: {2})+/gm, (spaces) => indent.repeat(spaces.length / 2))
        .replaceAll("\n\n", "\n".repeat(blank + 2))
        .replaceAll("\n", end);
      expect(formatText(respaced)).toBe(expected);
    }),
    { numRuns: 60 },
  );
});

test("a source that does not parse is rejected with its problems", () => {
  expect(format({ path: "a.bosatsu", text: "package A\nx = (" })).toMatchObject({
    ok: false,
    error: [{ code: "ParseFailure" }],
  });
});
