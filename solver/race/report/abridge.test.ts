import { expect, test } from "vitest";
import { statementWords, valueWords } from "./abridge.ts";
import { stateText } from "./state.ts";

const columns = Array.from({ length: 30 }, (_, at) => `c${at}`);
const list = columns.map((name) => `"t"."${name}"`).join(",\n  ");

test.for([
  [
    "a long select list is left out",
    `begin; SELECT ${list} FROM t WHERE id = 1`,
    "begin; SELECT … FROM t WHERE id = 1",
  ],
  ["a short one stays", "select a,\n  b from t", "select a, b from t"],
  [
    "a list with a function call stays",
    `select f(1), ${columns.join(", ")} from t`,
    `select f(1), ${columns.join(", ")} from t`,
  ],
])("in a trace, %s", ([, text = "", expected]) => {
  expect(statementWords(text)).toBe(expected);
});

test("a long statement keeps its conditions, and a long value stays on one line", () => {
  const shown = statementWords(`update t set ${"a = 1, ".repeat(200)}b = 2 where id = 7`);
  expect([shown.length, shown.endsWith("b = 2 where id = 7")]).toEqual([600, true]);
  expect(valueWords(`---\n  key: ${"x".repeat(200)}`)).toBe(`--- key: ${"x".repeat(70)}…`);
});

test("the final state of a wide table shows the key and the changed columns of the changed rows", () => {
  const row = (key: string, last: string) => [key, ...columns.slice(2), last];
  const table = (last: string) => [{ name: "t", columns, rows: [row("1", "a"), row("2", last)] }];
  expect(stateText(table("a"), table("b"))).toBe(
    "  t: c0 2, c29 b, … 28 more columns; 1 more rows\n",
  );
});
