import { expect, test } from "vitest";
import { capturedCode, constantCode, slotCode } from "./code.ts";
import { getLeaf } from "./operand.ts";
import { bind, bindTo, createFunctionScope, enterInlined, localCode } from "./scope.ts";

/**
 * Returns a nested scope. Locals 0 and 1 belong to the enclosing function, where 1 is a constant. Local 2 belongs to
 * the inner function.
 */
function createNestedScope() {
  const outer = createFunctionScope(undefined, 1);
  bind(outer, 0);
  bindTo(outer, 1, constantCode("outer"));
  const inner = createFunctionScope(outer, 1);
  bind(inner, 2);
  return inner;
}

test("a variable resolves to a slot, a constant, or a capture from the enclosing function", () => {
  const scope = createNestedScope();
  expect(getLeaf(localCode(scope, 2))).toEqual(getLeaf(slotCode(0)));
  expect(getLeaf(localCode(scope, 1))).toEqual({ from: "constant", value: "outer" });
  expect(getLeaf(localCode(scope, 0))).toEqual(getLeaf(capturedCode(0)));
});

test("an inlined body's local ids do not collide with the caller's, and are dropped afterwards", () => {
  const scope = createNestedScope();
  const leave = enterInlined(scope);
  bindTo(scope, 0, constantCode("inlined"));
  bindTo(scope, 1, slotCode(7));
  expect(getLeaf(localCode(scope, 0))).toEqual({ from: "constant", value: "inlined" });
  expect(getLeaf(localCode(scope, 1))).toEqual(getLeaf(slotCode(7)));
  leave();
  expect(getLeaf(localCode(scope, 0))).toEqual(getLeaf(capturedCode(0)));
  expect(getLeaf(localCode(scope, 1))).toEqual({ from: "constant", value: "outer" });
  expect(getLeaf(localCode(scope, 2))).toEqual(getLeaf(slotCode(0)));
});
