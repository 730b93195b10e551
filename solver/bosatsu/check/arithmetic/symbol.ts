import type { ConstructorRef } from "../../tree/core.ts";
import type { Literal } from "../../tree/syntax.ts";
import { predef } from "../../tree/type.ts";
import type { Formula } from "./formula.ts";
import { always, and, atLeast, equal, lessThan, never } from "./formula.ts";
import type { LinearSum } from "./linear.ts";
import { linearConstant, linearVariable } from "./linear.ts";

/**
 * The result of evaluating an expression symbolically. Nothing is known about an `opaque` value except its identity:
 * two with the same key are equal.
 */
export type SymbolicValue =
  | { readonly tag: "int"; readonly value: LinearSum }
  | { readonly tag: "bool"; readonly holds: Formula }
  /** A value of the Comparison type (LT, EQ or GT). Exactly one of the three formulas holds. */
  | {
      readonly tag: "comparison";
      readonly less: Formula;
      readonly equal: Formula;
      readonly greater: Formula;
    }
  | { readonly tag: "data"; readonly ref: ConstructorRef; readonly args: readonly SymbolicValue[] }
  | { readonly tag: "opaque"; readonly key: string };

/** The variables that represent opaque values, and the axioms about them. */
export type SymbolicVariables = {
  /** The bounds and definitions of the variables, keyed by variable. They hold on every path through the program. */
  readonly axioms: Map<string, Formula>;
  /** The source name of each Int variable. */
  readonly names: Map<string, string>;
  readonly count: { opaqueValues: number };
};

type OpaqueValue = Extract<SymbolicValue, { readonly tag: "opaque" }>;

export function createVariables(): SymbolicVariables {
  return { axioms: new Map(), names: new Map(), count: { opaqueValues: 0 } };
}

export function createOpaque(key: string): OpaqueValue {
  return { tag: "opaque", key };
}

/** Returns a new opaque value, unrelated to any other. */
export function createFreshOpaque({ count }: SymbolicVariables): OpaqueValue {
  count.opaqueValues += 1;
  return createOpaque(`some ${count.opaqueValues}`);
}

/** Returns the value if it is opaque, and otherwise a fresh opaque one. */
export function toOpaque(variables: SymbolicVariables, symbolic: SymbolicValue): OpaqueValue {
  return symbolic.tag === "opaque" ? symbolic : createFreshOpaque(variables);
}

/** Returns a part of an opaque value, such as a field or an item. */
export function getOpaquePart({ key }: OpaqueValue, selector: string): OpaqueValue {
  return createOpaque(`${key} ${selector}`);
}

export function asInt(symbolic: SymbolicValue): LinearSum | undefined {
  if (symbolic.tag === "int") return symbolic.value;
  return symbolic.tag === "opaque" ? linearVariable(symbolic.key) : undefined;
}

/** Returns the condition under which a value is True; `undefined` if it cannot be a Bool. */
export function asBool(variables: SymbolicVariables, symbolic: SymbolicValue): Formula | undefined {
  if (symbolic.tag === "bool") return symbolic.holds;
  if (symbolic.tag === "data") return symbolic.ref.name === "True" ? always : never;
  if (symbolic.tag !== "opaque") return undefined;
  return createConstructorTest(variables, symbolic, { index: 1, count: 2 });
}

type SymbolicComparison = Extract<SymbolicValue, { readonly tag: "comparison" }>;

const comparisonNames = ["LT", "EQ", "GT"];

export function asComparison(
  variables: SymbolicVariables,
  symbolic: SymbolicValue,
): SymbolicComparison | undefined {
  if (symbolic.tag === "comparison") return symbolic;
  if (symbolic.tag !== "data" && symbolic.tag !== "opaque") return undefined;
  const [less = never, same = never, greater = never] = comparisonNames.map((name, index) => {
    if (symbolic.tag === "data") return symbolic.ref.name === name ? always : never;
    return createConstructorTest(variables, symbolic, { index, count: 3 });
  });
  return { tag: "comparison", less, equal: same, greater };
}

/** Returns the formula "this value was built by constructor `index` of `count`". */
export function createConstructorTest(
  { axioms }: SymbolicVariables,
  { key }: OpaqueValue,
  { index, count }: { readonly index: number; readonly count: number },
): Formula {
  if (count === 1) return always;
  const name = `${key} case`;
  const variable = linearVariable(name);
  const last = linearConstant(BigInt(count - 1));
  axioms.set(name, and(atLeast(variable, linearConstant(0n)), atLeast(last, variable)));
  return equal(variable, linearConstant(BigInt(index)));
}

/** Returns a non-negative variable for the length of a list. */
export function getLengthVariable({ axioms }: SymbolicVariables, { key }: OpaqueValue): LinearSum {
  const name = `${key} length`;
  axioms.set(name, atLeast(linearVariable(name), linearConstant(0n)));
  return linearVariable(name);
}

/** Returns an uninterpreted proposition. Equal names have the same truth value. */
export function createProposition({ axioms }: SymbolicVariables, name: string): Formula {
  const variable = linearVariable(name);
  axioms.set(
    name,
    and(atLeast(variable, linearConstant(0n)), atLeast(linearConstant(1n), variable)),
  );
  return equal(variable, linearConstant(1n));
}

export function bool(holds: Formula): SymbolicValue {
  return { tag: "bool", holds };
}

export function int(value: LinearSum): SymbolicValue {
  return { tag: "int", value };
}

export function compare(left: LinearSum, right: LinearSum): SymbolicValue {
  return {
    tag: "comparison",
    less: lessThan(left, right),
    equal: equal(left, right),
    greater: lessThan(right, left),
  };
}

/** Returns the formula "this value equals the literal". For types other than Int it is uninterpreted. */
export function createLiteralTest(
  variables: SymbolicVariables,
  symbolic: SymbolicValue,
  literal: Literal,
): Formula {
  const value = literal.tag === "int" ? asInt(symbolic) : undefined;
  if (literal.tag === "int" && value !== undefined)
    return equal(value, linearConstant(literal.value));
  const { key } = toOpaque(variables, symbolic);
  return createProposition(variables, `${key} is ${literal.tag} ${literal.value}`);
}

export function isPredef(ref: ConstructorRef, ...names: readonly string[]): boolean {
  return ref.package === predef && names.includes(ref.name);
}
