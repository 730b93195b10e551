import { describe, expect, test } from "vitest";
import { parseNumeric, toExactRow } from "./exact-row.ts";

describe("toExactRow", () => {
  test("returns a row of supported values unchanged", () => {
    const row = { a: "1", b: 1n, c: 1, d: true, e: null, f: new Uint8Array([1]) };
    expect(toExactRow(row)).toBe(row);
  });

  test.each([
    ["an array", [1]],
    ["a Date", new Date(0)],
    ["undefined", undefined],
    ["an object", { amount: 1 }],
  ])("rejects a column that contains %s, and names the column", (_name, value) => {
    expect(() => toExactRow({ first: 1n, second: value })).toThrow(
      "column second has a type that the ledger does not read",
    );
  });
});

test.each([
  ["-12", -12n],
  ["1.50", "1.50"],
  ["NaN", "NaN"],
])(
  "parseNumeric reads %s as a bigint if it is an integer, and otherwise keeps the text",
  (text, value) => {
    expect(parseNumeric(text)).toBe(value);
  },
);
