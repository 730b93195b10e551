import { expect, test } from "vitest";
import { distinguishValues, formatValue } from "../../common/abridge.ts";
import {
  distinguishStatements,
  formatStatement,
  omitSelectLists,
} from "../../sql/brief-statement.ts";
import { renderDiagnosis } from "./diagnosis-text.ts";
import { renderLanes } from "./lanes.ts";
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

const padding = "x".repeat(500);
const [paid = "", sent = ""] = ["paid", "sent"].map((word) => `${padding} ${word} ${padding}`);
const bothWords = /paid[\s\S]*sent/;

test("long values that differ in any one or two places, or in length, all look different and stay short", () => {
  const places = [0, 1, 40, 79, 80, 250, 498, 499];
  const mark = (text: string, index: number) => `${text.slice(0, index)}😀${text.slice(index + 1)}`;
  const marked = places.flatMap((one) => places.map((other) => mark(mark(padding, other), one)));
  const values = [...new Set([...marked, padding, `${padding}x`, "a b", "a\nb"])];
  const texts = values.map(distinguishValues(values));
  expect(new Set(texts).size).toBe(values.length);
  expect(texts.filter((text) => text.length > 250)).toEqual([]);
});

test.for([
  ["a parameter", (value: string) => ({ text: "update t set a = $1", parameters: [value] })],
  ["a string", (value: string) => ({ text: `update t set a = '${value}'`, parameters: [] })],
  ["a select list", (value: string) => ({ text: `select ${value} from t`, parameters: [] })],
] as const)("two statements that differ in the middle of %s keep that part", ([, create]) => {
  const statements = [paid, sent].map(create);
  expect(statements.map(distinguishStatements(statements, 80)).join()).toMatch(bothWords);
  const entries = statements.map((statement, number) => {
    const step = { participantIndex: 0, statement, responses: [], isWaiting: false, committed: [] };
    return { number, step: { ...step, nextNode: 0 } };
  });
  expect(renderLanes(entries, ["ana"], 1000)).toMatch(bothWords);
});

test("a stale read, a final state and a message keep the part that differs", () => {
  const toResponse = (value: string) => ({ done: "SELECT 1", columns: ["a"], rows: [[value]] });
  const role = { kind: "stale read", other: "ben", serialResponse: toResponse(sent) } as const;
  const read = { call: "ana", step: 1, text: "table t", parameters: [], occurrence: 0, role };
  const statements = [{ ...read, response: toResponse(paid) }];
  const conflict = { anomaly: undefined, tables: [], key: [], statements, staleReads: [] };
  const conclusions = { difference: undefined, window: undefined, failingSerialOrder: undefined };
  expect(renderDiagnosis({ ...conflict, ...conclusions }, 100)).toMatch(bothWords);
  const rows = ["paid", "sent"].map((last) => [...columns.slice(1), last]);
  expect(renderFinalState([], [{ name: "t", columns, rows }])).toMatch(bothWords);
  expect(renderFinalState([], [{ name: "t", columns: ["a"], rows: [[paid], [sent]] }])).toMatch(
    bothWords,
  );
  expect(omitSelectLists(`select ${paid} from t, not select ${sent} from t`)).toMatch(bothWords);
});
