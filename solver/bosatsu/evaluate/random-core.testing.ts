import type { CoreBranch, CorePattern, Expr, ExprOf, Guard, Local } from "../tree/core.ts";
import { predef } from "../tree/type.ts";

/**
 * Building blocks for random programs: a source of choices, types, and builders for nodes of the core (desugared)
 * syntax tree. The nodes have no source locations.
 */

export type RandomType =
  | { readonly tag: "int" | "bool" | "text" | "comparison" }
  | { readonly tag: "list" | "option"; readonly item: RandomType }
  | { readonly tag: "pair"; readonly left: RandomType; readonly right: RandomType }
  | { readonly tag: "fn"; readonly params: readonly RandomType[]; readonly result: RandomType };

export type ScopedVariable = { readonly type: RandomType; readonly reference: Expr };

export type RandomSource = {
  readonly nextInt: (count: number) => number;
  readonly pick: <Item>(items: readonly Item[]) => Item;
  readonly newLocal: () => Local;
  /** Restarts the numbering of locals, as another package would. */
  readonly resetLocalIds: () => void;
};

/**
 * Creates a random source that reads from `choices`. Once they are exhausted, it always picks the first option, which
 * is the simplest.
 */
export function createRandom(choices: readonly number[]): RandomSource {
  let position = 0;
  let locals = 0;
  const nextInt = (count: number) => {
    const choice = choices[position] ?? 0;
    position += 1;
    return choice % count;
  };
  return {
    nextInt,
    pick: (items) => {
      const item = items[nextInt(items.length)];
      if (item === undefined) throw new Error("nothing to pick from");
      return item;
    },
    newLocal: () => {
      locals += 1;
      return { id: locals, name: `x${locals}`, region };
    },
    resetLocalIds: () => {
      locals = 0;
    },
  };
}

export const region = { start: 0, end: 0 };
export const int: RandomType = { tag: "int" };
export const bool: RandomType = { tag: "bool" };
export const text: RandomType = { tag: "text" };
const comparison: RandomType = { tag: "comparison" };

export function randomType(random: RandomSource, depth: number): RandomType {
  const kind = random.nextInt(depth === 0 ? 4 : 9);
  if (kind < 4) return random.pick([int, bool, text, comparison]);
  if (kind === 4 || kind === 8) return { tag: "list", item: randomType(random, depth - 1) };
  if (kind === 5) return { tag: "option", item: randomType(random, depth - 1) };
  if (kind === 6)
    return {
      tag: "pair",
      left: randomType(random, depth - 1),
      right: randomType(random, depth - 1),
    };
  const params = Array.from({ length: 1 + random.nextInt(3) }, () => randomType(random, depth - 1));
  return { tag: "fn", params, result: randomType(random, depth - 1) };
}

export function isSameRandomType(left: RandomType, right: RandomType): boolean {
  return (
    left === right || (left.tag === right.tag && JSON.stringify(left) === JSON.stringify(right))
  );
}

export function variable(local: Local, type: RandomType): ScopedVariable {
  return { type, reference: localExpr(local) };
}

export function localExpr({ id, name }: Local): Expr {
  return { tag: "local", id, name, region };
}

export const wildcard: CorePattern = { tag: "wildcard", region };

export function literal(value: bigint): ExprOf<"literal"> {
  return { tag: "literal", literal: { tag: "int", value }, region };
}

export function constructorExpr(name: string): Expr {
  return { tag: "constructor", ref: { package: predef, name }, region };
}

export function constructorPattern(name: string, ...args: readonly CorePattern[]): CorePattern {
  return { tag: "constructor", ref: { package: predef, name }, args, region };
}

export function predefExpr(name: string): Expr {
  return { tag: "global", package: predef, name, written: name, region };
}

export function apply(fn: Expr, ...args: readonly Expr[]): Expr {
  return { tag: "apply", fn, args, region };
}

export function match(scrutinee: Expr, branches: readonly CoreBranch[]): Expr {
  return { tag: "match", origin: "match", scrutinee, branches, region };
}

export function branch(pattern: CorePattern, guard: Guard | undefined, body: Expr): CoreBranch {
  return { pattern, guard, body, patternRegion: region, region };
}

export function intLiteral(random: RandomSource): ExprOf<"literal"> {
  return literal(random.pick([0n, 1n, 2n, 1n, 0n, -1n, 9007199254740991n, 18446744073709551616n]));
}
