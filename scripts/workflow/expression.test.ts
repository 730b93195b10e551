import { expect, test } from "vitest";
import { evaluateExpression, interpolate } from "./expression.ts";

const context = {
  lookUp: (name: string) => ({ "env.b": "x", "env.empty": "", "vars.S-1": "[1]" })[name] ?? null,
  call: (name: string) => name === "always",
};

test.for([
  ["env.b", "x"],
  ["'it''s'", "it's"],
  ["env.b == 'x'", true],
  ["env.b != 'x' || env.empty == ''", true],
  ["!always()", false],
  ["!(env.b == 'x') && always()", false],
  ["env.empty || 'other'", "other"],
  ["env.b || 'other'", "x"],
  ["env.b && env.empty", ""],
  ["fromJSON(vars.S-1 || '[]')", [1]],
  ["env.b ==\n  'x' && always()", true],
  ["12", 12],
] as const)("evaluates the expression %s", ([text, value]) => {
  expect(evaluateExpression(text, context)).toEqual(value);
});

test.for([
  "env.b ==",
  "(env.b",
  "env.b 'x'",
  "env.b + 1",
  "'open",
  "other.b",
  "other()",
  "needs.*.result",
])("throws on the invalid expression %s", (text) => {
  expect(() => evaluateExpression(text, context)).toThrow();
});

test("each expression in a text is replaced with its value", () => {
  const wrap = (text: string) => ["$", `{{${text}}}`].join("");
  const text = `/${wrap(" env.b ")}/${wrap("env.empty")}/${wrap(" fromJSON('[2]') ")}`;
  expect(interpolate(text, context)).toBe("/x//[2]");
});
