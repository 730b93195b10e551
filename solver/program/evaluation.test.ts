import { expect, test } from "vitest";
import { compile } from "../bosatsu/compile.ts";
import { createEvaluation } from "./evaluation.ts";

function evaluateValueX(text: string) {
  const { packages } = compile([{ path: "a.bosatsu", text }], { lints: "warn" });
  return createEvaluation(packages).value("A", "x");
}

test("the external functions of library packages have JavaScript implementations", () => {
  const imports = "from Bosatsu/Collection/Array import range_Array, foldl_Array\n";
  expect(evaluateValueX(`package A\n${imports}x = foldl_Array(range_Array(4), 0, add)`)).toBe(6);
});

test("an external function without a JavaScript implementation is reported as an error", () => {
  const text = "package A\nexternal def ask(n: Int) -> Int\nx = ask(1)";
  expect(() => evaluateValueX(text)).toThrow("No host implementation is available for A::ask.");
});

test("an external function whose declared type differs from that of its JavaScript implementation is reported as an error", () => {
  const text =
    "package Bosatsu/Lazy\nexternal struct Lazy[a]\nexternal def lazy(n: Int) -> Int\nx = 1";
  expect(() => evaluateValueX(text)).toThrow(
    "The host implementation has a different type for Bosatsu/Lazy::lazy.",
  );
});
