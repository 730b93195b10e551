import type { BoundVariable, Type } from "../../tree/type.ts";
import { mapArgumentsByName, prune, type Quantified } from "../../tree/type.ts";
import { collectConstants } from "../../tree/type-leaves.ts";
import { kindAllows } from "./kind.ts";
import { isSameType } from "./same-type.ts";
import type { TypeSolver } from "./solver.ts";
import { getKind, newSkolem, recordIfUnimported } from "./solver.ts";
import { collectMetasAndSkolems, substitute } from "./type-walk.ts";

/** The type that a one-sided match found for each variable. Variables that occur nowhere are absent. */
export type TypeMatch = ReadonlyMap<string, Type>;

export type MatchPair = { readonly pattern: Type; readonly target: Type };

/**
 * Finds types for `vars` that make each `pattern` equal to its `target`, or returns `undefined`. Unlike unification,
 * this may choose a polymorphic type, and it solves no metas (unification variables): a meta equals only itself.
 */
export function matchTypes(
  solver: TypeSolver,
  vars: readonly BoundVariable[],
  pairs: readonly MatchPair[],
): TypeMatch | undefined {
  const state: MatchState = {
    solver,
    vars: new Map(vars.map((bound) => [bound.name, bound])),
    solutions: new Map(),
    innerSkolemIds: new Set(),
  };
  if (!pairs.every(({ pattern, target }) => matches(state, pattern, target))) return undefined;
  for (const type of state.solutions.values()) {
    for (const constant of collectConstants(type)) recordIfUnimported(solver, constant);
  }
  return state.solutions;
}

type MatchState = {
  readonly solver: TypeSolver;
  readonly vars: ReadonlyMap<string, BoundVariable>;
  readonly solutions: Map<string, Type>;
  /** The ids of the skolems that replace the variables of inner quantifiers. No solution may mention them. */
  readonly innerSkolemIds: Set<number>;
};

function matches(state: MatchState, pattern: Type, target: Type): boolean {
  const left = prune(pattern);
  const right = prune(target);
  if (left.tag === "variable") {
    const bound = state.vars.get(left.name);
    return bound === undefined ? isSameType(left, right) : bindVariable(state, bound, right);
  }
  if (left.tag === "apply") {
    return (
      right.tag === "apply" &&
      matches(state, left.fn, right.fn) &&
      matches(state, left.argument, right.argument)
    );
  }
  if (left.tag === "forall" || left.tag === "exists") {
    return right.tag === left.tag && matchesQuantified(state, left, right);
  }
  return isSameType(left, right);
}

function bindVariable(state: MatchState, bound: BoundVariable, type: Type): boolean {
  const solution = state.solutions.get(bound.name);
  if (solution !== undefined) return isSameType(solution, type);
  if (collectMetasAndSkolems(type).skolems.some(({ id }) => state.innerSkolemIds.has(id)))
    return false;
  if (!kindAllows(bound.kind, getKind(state.solver, type))) return false;
  state.solutions.set(bound.name, type);
  return true;
}

function matchesQuantified(state: MatchState, left: Quantified, right: Quantified): boolean {
  if (left.vars.length !== right.vars.length) return false;
  const skolems = left.vars.map((bound) => newSkolem(state.solver, bound, { from: "use" }));
  for (const { id } of skolems) state.innerSkolemIds.add(id);
  const openBody = ({ vars, body }: Quantified) =>
    substitute(body, mapArgumentsByName(vars, skolems));
  return matches(state, openBody(left), openBody(right));
}
