import type { ConstructorRef } from "../../tree/core.ts";
import type { Literal } from "../../tree/syntax.ts";
import { predef } from "../../tree/type.ts";
import type { Formula } from "./formula.ts";
import { always, and, atLeast, equal, lessThan, never } from "./formula.ts";
import type { LinearSum } from "./linear.ts";
import { linearConstant, linearVariable } from "./linear.ts";

/** A symbolic value. A `place` is opaque: all that is known is that equal keys mean equal values. */
export type SymbolicValue =
  | { readonly tag: "int"; readonly value: LinearSum }
  | { readonly tag: "bool"; readonly holds: Formula }
  /** A Comparison: exactly one of the three holds. */
  | {
      readonly tag: "order";
      readonly less: Formula;
      readonly equal: Formula;
      readonly greater: Formula;
    }
  | { readonly tag: "data"; readonly ref: ConstructorRef; readonly args: readonly SymbolicValue[] }
  | { readonly tag: "place"; readonly key: string };

/** The variables that represent opaque values, and the axioms about them. */
export type SymbolicVariables = {
  /** Bounds and definitions, by variable. They hold whatever the program does. */
  readonly laws: Map<string, Formula>;
  /** The names by which the program calls an Int variable. */
  readonly names: Map<string, string>;
  readonly count: { places: number };
};

type OpaqueValue = Extract<SymbolicValue, { readonly tag: "place" }>;

export function createVariables(): SymbolicVariables {
  return { laws: new Map(), names: new Map(), count: { places: 0 } };
}

export function createOpaque(key: string): OpaqueValue {
  return { tag: "place", key };
}

/** Returns a new opaque value, unrelated to any other. */
export function createFreshOpaque({ count }: SymbolicVariables): OpaqueValue {
  count.places += 1;
  return createOpaque(`some ${count.places}`);
}

/** Returns the value if it is opaque, and otherwise a fresh opaque one. */
export function toOpaque(variables: SymbolicVariables, known: SymbolicValue): OpaqueValue {
  return known.tag === "place" ? known : createFreshOpaque(variables);
}

/** Returns a part of an opaque value, such as a field or an item. */
export function getOpaquePart({ key }: OpaqueValue, step: string): OpaqueValue {
  return createOpaque(`${key} ${step}`);
}

export function asInt(known: SymbolicValue): LinearSum | undefined {
  if (known.tag === "int") return known.value;
  return known.tag === "place" ? linearVariable(known.key) : undefined;
}

/** Returns the condition under which a value is True; `undefined` if it cannot be a Bool. */
export function asBool(variables: SymbolicVariables, known: SymbolicValue): Formula | undefined {
  if (known.tag === "bool") return known.holds;
  if (known.tag === "data") return known.ref.name === "True" ? always : never;
  if (known.tag !== "place") return undefined;
  return isCase(variables, known, { index: 1, count: 2 });
}

type Order = Extract<SymbolicValue, { readonly tag: "order" }>;

const orderNames = ["LT", "EQ", "GT"];

export function asOrder(variables: SymbolicVariables, known: SymbolicValue): Order | undefined {
  if (known.tag === "order") return known;
  if (known.tag !== "data" && known.tag !== "place") return undefined;
  const [less = never, same = never, greater = never] = orderNames.map((name, index) => {
    if (known.tag === "data") return known.ref.name === name ? always : never;
    return isCase(variables, known, { index, count: 3 });
  });
  return { tag: "order", less, equal: same, greater };
}

/** Returns the formula "this value was built by constructor `index` of `count`". */
export function isCase(
  { laws }: SymbolicVariables,
  { key }: OpaqueValue,
  { index, count }: { readonly index: number; readonly count: number },
): Formula {
  if (count === 1) return always;
  const name = `${key} case`;
  const variable = linearVariable(name);
  const last = linearConstant(BigInt(count - 1));
  laws.set(name, and(atLeast(variable, linearConstant(0n)), atLeast(last, variable)));
  return equal(variable, linearConstant(BigInt(index)));
}

/** Returns a non-negative variable for the length of a list. */
export function getLengthVariable({ laws }: SymbolicVariables, { key }: OpaqueValue): LinearSum {
  const name = `${key} length`;
  laws.set(name, atLeast(linearVariable(name), linearConstant(0n)));
  return linearVariable(name);
}

/** Returns an uninterpreted proposition. Equal names have the same truth value. */
export function createProposition({ laws }: SymbolicVariables, name: string): Formula {
  const variable = linearVariable(name);
  laws.set(name, and(atLeast(variable, linearConstant(0n)), atLeast(linearConstant(1n), variable)));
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
    tag: "order",
    less: lessThan(left, right),
    equal: equal(left, right),
    greater: lessThan(right, left),
  };
}

/** Returns the formula "this value equals the literal". For types other than Int it is uninterpreted. */
export function isLiteral(
  variables: SymbolicVariables,
  known: SymbolicValue,
  literal: Literal,
): Formula {
  const value = literal.tag === "int" ? asInt(known) : undefined;
  if (literal.tag === "int" && value !== undefined)
    return equal(value, linearConstant(literal.value));
  const { key } = toOpaque(variables, known);
  return createProposition(variables, `${key} is ${literal.tag} ${literal.value}`);
}

export function isPredef(ref: ConstructorRef, ...names: readonly string[]): boolean {
  return ref.package === predef && names.includes(ref.name);
}
