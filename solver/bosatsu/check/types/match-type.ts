import type { BoundVariable, Type } from "../../tree/type.ts";
import { argumentsByName, prune, type Quantified } from "../../tree/type.ts";
import { collectConstants } from "../../tree/type-leaves.ts";
import { kindAllows } from "./kind.ts";
import { sameType } from "./same-type.ts";
import type { TypeSolver } from "./solver.ts";
import { getKind, newSkolem, noteConstant } from "./solver.ts";
import { freeParts, substitute } from "./type-walk.ts";

/** The type that a one-sided match found for each variable. Variables that occur nowhere are absent. */
export type TypeMatch = ReadonlyMap<string, Type>;

export type MatchPair = { readonly pattern: Type; readonly target: Type };

/**
 * Finds types for `vars` that make each `pattern` the very type `target`, or `undefined`. Unlike
 * unification it may choose a polymorphic type, and it solves no meta: metas are equal to themselves
 * only.
 */
export function matchTypes(
  solver: TypeSolver,
  vars: readonly BoundVariable[],
  pairs: readonly MatchPair[],
): TypeMatch | undefined {
  const matching: Matching = {
    solver,
    vars: new Map(vars.map((bound) => [bound.name, bound])),
    found: new Map(),
    inner: new Set(),
  };
  if (!pairs.every(({ pattern, target }) => matches(matching, pattern, target))) return undefined;
  for (const type of matching.found.values()) {
    for (const constant of collectConstants(type)) noteConstant(solver, constant);
  }
  return matching.found;
}

type Matching = {
  readonly solver: TypeSolver;
  readonly vars: ReadonlyMap<string, BoundVariable>;
  readonly found: Map<string, Type>;
  /** Ids that stand for variables of quantifiers inside; no solution may mention them. */
  readonly inner: Set<number>;
};

function matches(matching: Matching, pattern: Type, target: Type): boolean {
  const left = prune(pattern);
  const right = prune(target);
  if (left.tag === "variable") {
    const bound = matching.vars.get(left.name);
    return bound === undefined ? sameType(left, right) : bindVariable(matching, bound, right);
  }
  if (left.tag === "apply") {
    return (
      right.tag === "apply" &&
      matches(matching, left.fn, right.fn) &&
      matches(matching, left.argument, right.argument)
    );
  }
  if (left.tag === "forall" || left.tag === "exists") {
    return right.tag === left.tag && matchesInside(matching, left, right);
  }
  return sameType(left, right);
}

function bindVariable(matching: Matching, bound: BoundVariable, type: Type): boolean {
  const known = matching.found.get(bound.name);
  if (known !== undefined) return sameType(known, type);
  if (freeParts(type).skolems.some(({ id }) => matching.inner.has(id))) return false;
  if (!kindAllows(bound.kind, getKind(matching.solver, type))) return false;
  matching.found.set(bound.name, type);
  return true;
}

function matchesInside(matching: Matching, left: Quantified, right: Quantified): boolean {
  if (left.vars.length !== right.vars.length) return false;
  const rigid = left.vars.map((bound) => newSkolem(matching.solver, bound, { from: "use" }));
  for (const { id } of rigid) matching.inner.add(id);
  const opened = ({ vars, body }: Quantified) => substitute(body, argumentsByName(vars, rigid));
  return matches(matching, opened(left), opened(right));
}
