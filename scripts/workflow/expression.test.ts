import { expect, test } from "vitest";
import { evaluateExpression, interpolate } from "./expression.ts";

const context = {
  lookUp: (name: string) => ({ "a.b": "x", empty: "", "vars.S-1": "[1]" })[name] ?? null,
  call: (name: string, args: readonly unknown[]) =>
    name === "fromJSON" ? JSON.parse(String(args[0])) : name === "always",
};

test.for([
  ["a.b", "x"],
  ["'it''s'", "it's"],
  ["a.b == 'x'", true],
  ["a.b != 'x' || empty == ''", true],
  ["!always()", false],
  ["!(a.b == 'x') && always()", false],
  ["empty || 'other'", "other"],
  ["a.b || 'other'", "x"],
  ["a.b && empty", ""],
  ["fromJSON(vars.S-1 || '[]')", [1]],
  ["a.b ==\n  'x' && always()", true],
  ["12", 12],
] as const)("evaluates the expression %s", ([text, value]) => {
  expect(evaluateExpression(text, context)).toEqual(value);
});

test.for(["a.b ==", "(a.b", "a.b 'x'", "a.b + 1", "'open"])(
  "throws on the invalid expression %s",
  (text) => {
    expect(() => evaluateExpression(text, context)).toThrow();
  },
);

test("each expression in a text is replaced with its value", () => {
  const wrap = (text: string) => ["$", `{{${text}}}`].join("");
  const text = `/${wrap(" a.b ")}/${wrap("empty")}/${wrap(" fromJSON('[2]') ")}`;
  expect(interpolate(text, context)).toBe("/x//[2]");
});
