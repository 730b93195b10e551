import { expect, test } from "vitest";
import { createCapturedCode, createConstantCode, createSlotCode } from "./code.ts";
import { getLeaf } from "./operand.ts";
import {
  bindLocal,
  createFunctionScope,
  createLocalCode,
  enterInlined,
  tryBindAlias,
} from "./scope.ts";

/**
 * Returns a nested scope. Locals 0 and 1 belong to the enclosing function, where 1 is a constant. Local 2 belongs to
 * the inner function.
 */
function createNestedScope() {
  const outer = createFunctionScope(undefined, 1);
  bindLocal(outer, 0);
  tryBindAlias(outer, 1, createConstantCode("outer"));
  const inner = createFunctionScope(outer, 1);
  bindLocal(inner, 2);
  return inner;
}

test("a variable resolves to a slot, a constant, or a capture from the enclosing function", () => {
  const scope = createNestedScope();
  expect(getLeaf(createLocalCode(scope, 2))).toEqual(getLeaf(createSlotCode(0)));
  expect(getLeaf(createLocalCode(scope, 1))).toEqual({ from: "constant", value: "outer" });
  expect(getLeaf(createLocalCode(scope, 0))).toEqual(getLeaf(createCapturedCode(0)));
});

test("an inlined body's local ids do not collide with the caller's, and are dropped afterwards", () => {
  const scope = createNestedScope();
  const leave = enterInlined(scope);
  tryBindAlias(scope, 0, createConstantCode("inlined"));
  tryBindAlias(scope, 1, createSlotCode(7));
  expect(getLeaf(createLocalCode(scope, 0))).toEqual({ from: "constant", value: "inlined" });
  expect(getLeaf(createLocalCode(scope, 1))).toEqual(getLeaf(createSlotCode(7)));
  leave();
  expect(getLeaf(createLocalCode(scope, 0))).toEqual(getLeaf(createCapturedCode(0)));
  expect(getLeaf(createLocalCode(scope, 1))).toEqual({ from: "constant", value: "outer" });
  expect(getLeaf(createLocalCode(scope, 2))).toEqual(getLeaf(createSlotCode(0)));
});
