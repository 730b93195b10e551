import { expect, test } from "vitest";
import { formatValue } from "../../common/abridge.ts";
import { formatStatement } from "../../sql/brief-statement.ts";
import { renderFinalState } from "./state.ts";

const columns = Array.from({ length: 30 }, (_, index) => `c${index}`);
const list = columns.map((name) => `"t"."${name}"`).join(",\n  ");

test.for([
  [
    "a long select list is replaced with an ellipsis",
    `begin; SELECT ${list} FROM t WHERE id = 1`,
    "begin; SELECT … FROM t WHERE id = 1",
  ],
  ["a short select list is kept", "select a,\n  b from t", "select a, b from t"],
  [
    "a select list with a function call is kept",
    `select f(1), ${columns.join(", ")} from t`,
    `select f(1), ${columns.join(", ")} from t`,
  ],
])("when a statement is formatted for the text report, %s", ([, text = "", expected]) => {
  expect(formatStatement(text)).toBe(expected);
});

test("truncating a long statement keeps its WHERE clause, and a long multi-line value is cut to one line", () => {
  const formatted = formatStatement(`update t set ${"a = 1, ".repeat(200)}b = 2 where id = 7`);
  expect([formatted.length, formatted.endsWith("b = 2 where id = 7")]).toEqual([600, true]);
  expect(formatValue(`---\n  key: ${"x".repeat(200)}`)).toBe(`--- key: ${"x".repeat(70)}…`);
});

test("the final state of a wide table shows the key and the changed columns of the changed rows", () => {
  const row = (key: string, last: string) => [key, ...columns.slice(2), last];
  const table = (last: string) => [{ name: "t", columns, rows: [row("1", "a"), row("2", last)] }];
  expect(renderFinalState(table("a"), table("b"))).toBe(
    "  t: c0 2, c29 b, … 28 more columns; 1 more rows\n",
  );
});
