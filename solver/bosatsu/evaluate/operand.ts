import type { Data, Value } from "../tree/value.ts";
import {
  type CapturedValues,
  type Code,
  type CodePart,
  type Comparison,
  type Condition,
  type Frame,
  type InlineLeaf,
  type Operand,
  type RunFn,
  requireFilled,
  type SlotSum,
  type StaticFacts,
} from "./code.ts";
import { compare, isSafe } from "./int.ts";

// Fast paths that read variables, constants, small sums and comparisons without an indirect call.

/** The kinds of operands. */
const fromRun = 0;
const fromSlot = 1;
const fromCaptured = 2;
const fromConstant = 3;
const fromCell = 4;
const fromSum = 5;

export function readOperand(operand: Operand, frame: Frame, captured: CapturedValues): Value {
  const { kind } = operand;
  if (kind === fromRun) return operand.run(frame, captured);
  let value: Value | undefined;
  if (kind === fromSlot) value = frame[operand.index];
  else if (kind === fromConstant) value = operand.value;
  else if (kind === fromCaptured) value = captured[operand.index];
  else if (kind === fromSum) value = evaluateSafeSum(operand.sum, frame);
  else if (kind === fromCell) value = operand.cell?.value;
  return value === undefined ? operand.run(frame, captured) : value;
}

/** Returns a sum if its operands and result are safe integers. */
function evaluateSafeSum(sum: SlotSum | undefined, frame: Frame): number | undefined {
  if (sum === undefined) return undefined;
  const left = frame[sum.slot];
  const right = sum.rightSlot === -1 ? sum.constant : frame[sum.rightSlot];
  if (typeof left !== "number" || typeof right !== "number") return undefined;
  const total = sum.sign === 1 ? left + right : left - right;
  return isSafe(total) ? total : undefined;
}

/** Recognizes an operand of the form slot plus constant. */
export function matchIncrement({
  sum,
}: Operand): { readonly slot: number; readonly delta: number } | undefined {
  if (sum === undefined || sum.rightSlot !== -1) return undefined;
  return { slot: sum.slot, delta: sum.sign * sum.constant };
}

/**
 * Creates an operand. All operands are created here so that they share one object shape, which keeps `readOperand`
 * fast.
 */
function createOperand(kind: Operand["kind"], run: RunFn, fields: Partial<Operand> = {}): Operand {
  const { index = 0, value = false, cell, sum } = fields;
  return { kind, index, value, cell, sum, run };
}

export function toOperand(code: Code): Operand {
  const { run } = code;
  const leaf = getLeaf(code);
  switch (leaf?.from) {
    case "slot":
      return createOperand(fromSlot, run, leaf);
    case "captured":
      return createOperand(fromCaptured, run, leaf);
    case "constant":
      return createOperand(fromConstant, run, leaf);
    case "cell":
      return createOperand(fromCell, run, leaf);
    case "sum":
      return createOperand(fromSum, run, leaf);
    default:
      return createRunOperand(run);
  }
}

export function toCodePart(code: Code): CodePart {
  return {
    code,
    operand: code.tag === "simple" ? toOperand(code) : undefined,
    cell: code.tag === "global" ? code.cell : undefined,
  };
}

export function getLeaf(code: Code): InlineLeaf | undefined {
  return code.tag === "simple" ? code.leaf : undefined;
}

export function getStaticFacts(code: Code): StaticFacts {
  return code.tag === "simple" || code.tag === "combine" || code.tag === "match" ? code : {};
}

export function getConstant({ kind, value }: Operand): Value | undefined {
  return kind === fromConstant ? value : undefined;
}

export function createRunOperand(run: RunFn): Operand {
  return createOperand(fromRun, run);
}

export function createSlotOperand(index: number): Operand {
  const run: RunFn = (frame) => requireFilled(frame[index], index);
  return createOperand(fromSlot, run, { index });
}

export function createComparison(left: Operand, right: Operand): Comparison {
  const isSlotAndConstant =
    left.kind === fromSlot && right.kind === fromConstant && typeof right.value === "number";
  return {
    left,
    right,
    slot: isSlotAndConstant ? left.index : -1,
    constant: isSlotAndConstant ? Number(right.value) : 0,
  };
}

/** Compares two Ints, and returns a negative number, zero or a positive number. */
export function evaluateComparison(
  comparison: Comparison,
  frame: Frame,
  captured: CapturedValues,
): number {
  const { left, right, slot } = comparison;
  if (slot !== -1) {
    const value = frame[slot];
    if (typeof value === "number") return value - comparison.constant;
  }
  const a = readOperand(left, frame, captured);
  const b = readOperand(right, frame, captured);
  // If both are numbers, they are safe integers, so a nonzero difference is never rounded to zero.
  return typeof a === "number" && typeof b === "number" ? a - b : compareExactly(a, b);
}

function compareExactly(left: Value, right: Value): number {
  const order: Data = compare(left, right);
  return order[0] - 1;
}

export function toCondition(code: Code): Condition {
  const { run } = code;
  return (
    getStaticFacts(code).test ?? {
      comparison: undefined,
      onLess: false,
      onEqual: false,
      onGreater: false,
      run,
    }
  );
}

export function evaluateCondition(
  test: Condition,
  frame: Frame,
  captured: CapturedValues,
): boolean {
  const { comparison } = test;
  if (comparison === undefined) return test.run(frame, captured) === true;
  const order = evaluateComparison(comparison, frame, captured);
  if (order < 0) return test.onLess;
  return order > 0 ? test.onGreater : test.onEqual;
}
