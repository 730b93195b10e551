import type { Fn } from "../tree/value.ts";
import type { Operand, RunFn } from "./code.ts";
import { add, compare, equalInt, modulo, multiply, subtract } from "./int.ts";
import { readOperand } from "./operand.ts";

type SpecializedRunFactory = (left: Operand, right: Operand) => RunFn;

/**
 * Specialized call sites for the most frequent externals. Each names its function directly, so that the JavaScript
 * engine can inline it, which it would not do for a call through a variable.
 */
const specializedRunFactories: ReadonlyMap<Fn, SpecializedRunFactory> = new Map<
  Fn,
  SpecializedRunFactory
>([
  [
    add,
    (a, b) => (frame, captured) =>
      add(readOperand(a, frame, captured), readOperand(b, frame, captured)),
  ],
  [
    subtract,
    (a, b) => (frame, captured) =>
      subtract(readOperand(a, frame, captured), readOperand(b, frame, captured)),
  ],
  [
    multiply,
    (a, b) => (frame, captured) =>
      multiply(readOperand(a, frame, captured), readOperand(b, frame, captured)),
  ],
  [
    modulo,
    (a, b) => (frame, captured) =>
      modulo(readOperand(a, frame, captured), readOperand(b, frame, captured)),
  ],
  [
    compare,
    (a, b) => (frame, captured) =>
      compare(readOperand(a, frame, captured), readOperand(b, frame, captured)),
  ],
  [
    equalInt,
    (a, b) => (frame, captured) =>
      equalInt(readOperand(a, frame, captured), readOperand(b, frame, captured)),
  ],
]);

export function createSpecializedRun(fn: Fn, left: Operand, right: Operand): RunFn | undefined {
  return specializedRunFactories.get(fn)?.(left, right);
}
