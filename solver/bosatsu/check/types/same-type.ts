import type { BoundVariable, Type } from "../../tree/type.ts";
import { prune, type Quantified } from "../../tree/type.ts";
import { freeVariables } from "../../tree/type-leaves.ts";
import { kindsEqual } from "./type-walk.ts";

/** Returns whether two types are equal up to names and order of bound variables. */
export function isSameType(one: Type, other: Type): boolean {
  return isSameInScope(one, other, undefined);
}

/**
 * The variables that the enclosing quantifiers bind on each side, and the correspondence between them that has been
 * found so far.
 */
type Scope = {
  readonly left: ReadonlyMap<string, BoundVariable>;
  readonly right: ReadonlyMap<string, BoundVariable>;
  readonly toRight: Map<string, string>;
  readonly toLeft: Map<string, string>;
  readonly outer: Scope | undefined;
};

function isSameInScope(one: Type, other: Type, scope: Scope | undefined): boolean {
  const left = prune(one);
  const right = prune(other);
  if (left === right && scope === undefined) return true;
  switch (left.tag) {
    case "apply":
      return (
        right.tag === "apply" &&
        isSameInScope(left.fn, right.fn, scope) &&
        isSameInScope(left.argument, right.argument, scope)
      );
    case "constant":
      return right.tag === "constant" && left.name === right.name && left.package === right.package;
    case "skolem":
      return right.tag === "skolem" && left.id === right.id;
    case "meta":
      return right.tag === "meta" && left.meta === right.meta;
    case "variable":
      return right.tag === "variable" && isSameVariable(left.name, right.name, scope);
    case "forall":
    case "exists":
      return right.tag === left.tag && isSameQuantified(left, right, scope);
  }
}

function isSameQuantified(left: Quantified, right: Quantified, outer: Scope | undefined): boolean {
  const leftUsed = getUsedVariables(left);
  const rightUsed = getUsedVariables(right);
  if (leftUsed.size !== rightUsed.size) return false;
  return isSameInScope(left.body, right.body, {
    left: leftUsed,
    right: rightUsed,
    toRight: new Map(),
    toLeft: new Map(),
    outer,
  });
}

function getUsedVariables({ vars, body }: Quantified): ReadonlyMap<string, BoundVariable> {
  const free = freeVariables(body);
  return new Map(vars.filter(({ name }) => free.has(name)).map((it) => [it.name, it]));
}

function isSameVariable(left: string, right: string, scope: Scope | undefined): boolean {
  if (scope === undefined) return left === right;
  const leftBound = scope.left.get(left);
  const rightBound = scope.right.get(right);
  if (leftBound === undefined && rightBound === undefined) {
    return isSameVariable(left, right, scope.outer);
  }
  if (leftBound === undefined || rightBound === undefined) return false;
  const counterpart = scope.toRight.get(left);
  if (counterpart !== undefined || scope.toLeft.has(right)) return counterpart === right;
  scope.toRight.set(left, right);
  scope.toLeft.set(right, left);
  return kindsEqual(leftBound.kind, rightBound.kind);
}
