import { emptyList, type Fn, type Value } from "../tree/value.ts";
import {
  type Code,
  createConstantCode,
  getSimpleDepth,
  type Lambda,
  type Operand,
  type RunFn,
  type SlotSum,
  tailCallSentinel,
} from "./code.ts";
import type { RuntimeConstructor } from "./constructors.ts";
import { asData, listToArray, toList } from "./data.ts";
import { add, compare, equalInt, subtract } from "./int.ts";
import { createComparison, getLeaf, readOperand, toCodePart, toOperand } from "./operand.ts";
import { createSpecializedRun } from "./specialized-calls.ts";

/** Returns code that calls an external, which is a function implemented in JavaScript. */
export function createExternalCallCode(fn: Fn, args: readonly Code[]): Code {
  const operands = args.map(toOperand);
  const code = createCombineCode(args, (values) => fn(...values), createExternalRun(fn, operands));
  const sum = matchSum(fn, args);
  if (sum !== undefined) return { tag: "simple", run: code.run, leaf: { from: "sum", sum } };
  const [left, right] = operands;
  if (left === undefined || right === undefined) return code;
  const comparison = createComparison(left, right);
  if (fn === compare) return { ...code, comparison };
  if (fn !== equalInt) return code;
  const resultByOutcome = { onLess: false, onEqual: true, onGreater: false };
  return { ...code, test: { comparison, ...resultByOutcome, run: code.run } };
}

function matchSum(fn: Fn, [left, right]: readonly Code[]): SlotSum | undefined {
  if (left === undefined || right === undefined || (fn !== add && fn !== subtract))
    return undefined;
  const [leftLeaf, rightLeaf] = [getLeaf(left), getLeaf(right)];
  const sign = fn === add ? 1 : -1;
  if (leftLeaf?.from !== "slot") return undefined;
  if (rightLeaf?.from === "slot")
    return { slot: leftLeaf.index, rightSlot: rightLeaf.index, constant: 0, sign };
  if (rightLeaf?.from !== "constant" || typeof rightLeaf.value !== "number") return undefined;
  return { slot: leftLeaf.index, rightSlot: -1, constant: rightLeaf.value, sign };
}

function createExternalRun(fn: Fn, args: readonly Operand[]): RunFn {
  const [a, b] = args;
  if (a !== undefined && args.length === 1) {
    return (frame, captured) => fn(readOperand(a, frame, captured));
  }
  if (a !== undefined && b !== undefined && args.length === 2) {
    const fused = createSpecializedRun(fn, a, b);
    return (
      fused ??
      ((frame, captured) => fn(readOperand(a, frame, captured), readOperand(b, frame, captured)))
    );
  }
  return (frame, captured) => fn(...args.map((arg) => readOperand(arg, frame, captured)));
}

/** Returns code that applies a constructor to its fields. */
export function createConstructorCode(
  { index, constructorCount }: Pick<RuntimeConstructor, "index" | "constructorCount">,
  args: readonly Code[],
): Code {
  const run = createConstructRun(index, args.map(toOperand));
  const code = createCombineCode(args, (values) => createData(index, values), run);
  return constructorCount === 1 ? { ...code, fields: args } : code;
}

/** Builds a data value. One or two fields get an array literal, because a spread is slow and over-allocates. */
function createData(index: number, fields: readonly Value[]): Value {
  const a = fields[0];
  const b = fields[1];
  if (a === undefined || fields.length > 2) return [index, ...fields];
  return b === undefined ? [index, a] : [index, a, b];
}

function createConstructRun(index: number, fields: readonly Operand[]): RunFn {
  const [a, b, c, d, e] = fields;
  if (a === undefined) throw new Error("a constructor without fields is a constant");
  if (b === undefined) return (frame, captured) => [index, readOperand(a, frame, captured)];
  if (c === undefined) {
    return (frame, captured) => [
      index,
      readOperand(a, frame, captured),
      readOperand(b, frame, captured),
    ];
  }
  if (d === undefined) {
    return (frame, captured) => [
      index,
      readOperand(a, frame, captured),
      readOperand(b, frame, captured),
      readOperand(c, frame, captured),
    ];
  }
  if (e !== undefined && fields.length === 5) {
    return (frame, captured) => [
      index,
      readOperand(a, frame, captured),
      readOperand(b, frame, captured),
      readOperand(c, frame, captured),
      readOperand(d, frame, captured),
      readOperand(e, frame, captured),
    ];
  }
  return (frame, captured) => [
    index,
    ...fields.map((field) => readOperand(field, frame, captured)),
  ];
}

/** Returns a constructor as a value: a constant if it has no fields, otherwise a function of its fields. */
export function createConstructorValue(index: number, arity: number): Value {
  if (arity === 0) return [index];
  return (...fields) => createData(index, fields);
}

export type ListItemCode = { readonly splice: boolean; readonly code: Code };

/** Returns code for a list literal. A list that is spliced in at the end (`[a, *rest]`) is shared instead of copied. */
export function createListCode(items: readonly ListItemCode[]): Code {
  if (items.length === 0) return createConstantCode(emptyList);
  const parts = items.map(({ code }) => code);
  const splices = items.map(({ splice }) => splice);
  const combine = (values: readonly Value[]) => joinItems(splices, values);
  return createCombineCode(parts, combine, createListRun(splices, parts));
}

function createListRun(splices: readonly boolean[], parts: readonly Code[]): RunFn {
  const operands = parts.map(toOperand);
  const [first, second] = operands;
  if (operands.length === 2 && first && second && splices[0] === false && splices[1] === true) {
    return (frame, captured) => [
      1,
      readOperand(first, frame, captured),
      readOperand(second, frame, captured),
    ];
  }
  return (frame, captured) =>
    joinItems(
      splices,
      operands.map((operand) => readOperand(operand, frame, captured)),
    );
}

function joinItems(splices: readonly boolean[], values: readonly Value[]): Value {
  let list: Value = emptyList;
  for (let index = values.length - 1; index >= 0; index -= 1) {
    const value = values[index];
    if (value === undefined) throw new Error(`item ${index} of a list is missing`);
    if (splices[index] !== true) list = [1, value, list];
    else if (asData(list)[0] === 0) list = value;
    else list = toList(listToArray(value), list);
  }
  return list;
}

/** Returns code for a self tail call, which overwrites the parameters and loops. */
export function createTailCallCode(
  lambda: Lambda,
  slots: readonly number[],
  parts: readonly Code[],
): Code {
  // A parameter that is passed on unchanged needs no store.
  const changed = parts.flatMap((part, index) => {
    const slot = slots[index];
    if (slot === undefined || isSlot(part, slot)) return [];
    return [{ slot, operand: toOperand(part) }];
  });
  const depth = getSimpleDepth(parts);
  const loopBody = depth === undefined ? undefined : { lambda, depth };
  return {
    tag: "tailCall",
    parts: parts.map(toCodePart),
    slots,
    lambda,
    loopBody,
    run: createTailCallRun(changed),
  };
}

function isSlot(code: Code, slot: number): boolean {
  const leaf = code.tag === "simple" ? code.leaf : undefined;
  return leaf?.from === "slot" && leaf.index === slot;
}

type ParameterUpdate = { readonly slot: number; readonly operand: Operand };

function createTailCallRun(changed: readonly ParameterUpdate[]): RunFn {
  const [a, b, c] = changed;
  if (a === undefined) return () => tailCallSentinel;
  if (b === undefined) {
    return (frame, captured) => {
      frame[a.slot] = readOperand(a.operand, frame, captured);
      return tailCallSentinel;
    };
  }
  if (c === undefined) {
    return (frame, captured) => {
      const first = readOperand(a.operand, frame, captured);
      frame[b.slot] = readOperand(b.operand, frame, captured);
      frame[a.slot] = first;
      return tailCallSentinel;
    };
  }
  if (changed.length === 3) {
    return (frame, captured) => {
      const first = readOperand(a.operand, frame, captured);
      const second = readOperand(b.operand, frame, captured);
      frame[c.slot] = readOperand(c.operand, frame, captured);
      frame[b.slot] = second;
      frame[a.slot] = first;
      return tailCallSentinel;
    };
  }
  return (frame, captured) => {
    const values = changed.map(({ operand }) => readOperand(operand, frame, captured));
    for (const [index, { slot }] of changed.entries()) frame[slot] = values[index];
    return tailCallSentinel;
  };
}

function createCombineCode(
  parts: readonly Code[],
  combine: (values: readonly Value[]) => Value,
  run: RunFn,
): Extract<Code, { tag: "simple" | "combine" }> {
  const depth = getSimpleDepth(parts);
  if (depth !== undefined) return { tag: "simple", run, depth };
  return { tag: "combine", parts: parts.map(toCodePart), combine, run };
}
