import type { Kind, Meta, Type } from "../../tree/type.ts";
import { applyType, getFunctionArity, prune, unapply } from "../../tree/type.ts";
import { kindAllows } from "./kind.ts";
import { matchTypes } from "./match-type.ts";
import {
  chooseWitness,
  instantiate,
  needsSkolems,
  openExistential,
  skolemise,
} from "./quantifiers.ts";
import { isSameType } from "./same-type.ts";
import type { TypeSolver } from "./solver.ts";
import { getKind, inScope, newMeta, solve } from "./solver.ts";
import { hasQuantifier } from "./type-walk.ts";
import type { UnifyError } from "./unify-error.ts";
import { flipError } from "./unify-error.ts";

/**
 * Checks whether a value of type `actual` can be used as `expected`. A polymorphic type can be used as any of its
 * instances, and a type can be used as an `exists` that hides part of it. Type arguments are compared according to
 * their variance. This solves metas (unification variables) as a side effect, even on failure; wrap the call in
 * `attempt` to undo that.
 */
export function subsume(solver: TypeSolver, actual: Type, expected: Type): UnifyError | undefined {
  if (isExistsForall(expected)) return subsumeExistsForall(solver, prune(actual), expected);
  if (!needsSkolems(solver, expected)) return subsumeRho(solver, actual, expected);
  if (isInstance(solver, actual, expected)) return undefined;
  return inScope(solver, () =>
    subsumeRho(solver, actual, skolemise(solver, expected, { from: "use" })),
  );
}

/** Recognizes `exists a. forall b. ...`, whose inner variables must be opened before `actual` is instantiated. */
function isExistsForall(expected: Type): boolean {
  const pruned = prune(expected);
  return pruned.tag === "exists" && prune(pruned.body).tag === "forall";
}

function subsumeExistsForall(
  solver: TypeSolver,
  actual: Type,
  expected: Type,
): UnifyError | undefined {
  if (actual.tag === "exists") return subsume(solver, openExistential(solver, actual), expected);
  return subsume(solver, actual, chooseWitness(solver, expected));
}

/** Makes both types equal. */
export function unify(solver: TypeSolver, actual: Type, expected: Type): UnifyError | undefined {
  const left = prune(actual);
  const right = prune(expected);
  if (left === right) return undefined;
  if (left.tag === "meta" && right.tag === "meta") return joinMetas(solver, left.meta, right.meta);
  if (left.tag === "meta") return flipError(solve(solver, left.meta, right));
  if (right.tag === "meta") return solve(solver, right.meta, left);
  if (left.tag === "apply" && right.tag === "apply") return unifyApplied(solver, left, right);
  if (isSameType(left, right)) return undefined;
  const equivalent =
    (isQuantified(left) || isQuantified(right)) &&
    subsume(solver, left, right) === undefined &&
    subsume(solver, right, left) === undefined;
  return equivalent ? undefined : mismatch(left, right);
}

type Applied = Extract<Type, { readonly tag: "apply" }>;

function unifyApplied(solver: TypeSolver, left: Applied, right: Applied): UnifyError | undefined {
  const headError = checkHeads(left, right);
  if (headError !== undefined) return headError;
  return unify(solver, left.fn, right.fn) ?? unify(solver, left.argument, right.argument);
}

/** Unifies two metas. The older one is kept, unless its kind is the wider one. */
function joinMetas(solver: TypeSolver, left: Meta, right: Meta): UnifyError | undefined {
  if (left === right) return undefined;
  const canKeepLeft = kindAllows(right.kind, left.kind);
  const canKeepRight = kindAllows(left.kind, right.kind);
  if (canKeepLeft && (left.id < right.id || !canKeepRight)) {
    return solve(solver, right, { tag: "meta", meta: left });
  }
  return flipError(solve(solver, left, { tag: "meta", meta: right }));
}

/** Checks subsumption when `expected` is in weak prenex form. */
function subsumeRho(solver: TypeSolver, actual: Type, expected: Type): UnifyError | undefined {
  const left = prune(actual);
  if (left.tag !== "forall") return subsumeMono(solver, left, expected);
  if (isInstance(solver, left, expected)) return undefined;
  return subsumeMono(solver, instantiate(solver, left), expected);
}

/** Checks subsumption when `actual` has no outer `forall`. */
function subsumeMono(solver: TypeSolver, actual: Type, expected: Type): UnifyError | undefined {
  const left = prune(actual);
  const right = prune(expected);
  if (left === right) return undefined;
  if (left.tag === "exists") {
    const canSolveMeta = right.tag === "meta" && !hasQuantifier(left, "forall");
    if (canSolveMeta || isSameType(left, right)) return unify(solver, left, right);
    return subsumeRho(solver, openExistential(solver, left), right);
  }
  if (right.tag === "exists") {
    if (matchTypes(solver, right.vars, [{ pattern: right.body, target: left }])) return undefined;
    return subsume(solver, left, chooseWitness(solver, right));
  }
  if (left.tag === "apply" || right.tag === "apply") return subsumeApplied(solver, left, right);
  return unify(solver, left, right);
}

/** Returns whether `expected` is an exact instance of `actual`, allowing polymorphic choices for its variables. */
function isInstance(solver: TypeSolver, actual: Type, expected: Type): boolean {
  const left = prune(actual);
  if (left.tag !== "forall") return false;
  return matchTypes(solver, left.vars, [{ pattern: left.body, target: expected }]) !== undefined;
}

function subsumeApplied(solver: TypeSolver, left: Type, right: Type): UnifyError | undefined {
  if (left.tag === "meta") {
    const shape = createSkeleton(solver, right);
    return flipError(solve(solver, left.meta, shape)) ?? subsumeParts(solver, shape, right);
  }
  if (right.tag === "meta") {
    const shape = createSkeleton(solver, left);
    return solve(solver, right.meta, shape) ?? subsumeParts(solver, left, shape);
  }
  return subsumeParts(solver, left, right);
}

/**
 * Returns the type with a fresh meta for each argument, if it contains a `forall`. A meta cannot be solved to such a
 * type, but it can be solved to this skeleton, whose arguments may then be instances.
 */
function createSkeleton(solver: TypeSolver, type: Type): Type {
  if (!hasQuantifier(type, "forall")) return type;
  const { head, args } = unapply(type);
  return applyType(head, ...args.map((argument) => newMeta(solver, getKind(solver, argument))));
}

function subsumeParts(solver: TypeSolver, left: Type, right: Type): UnifyError | undefined {
  if (left === right) return undefined;
  if (left.tag !== "apply" || right.tag !== "apply") return mismatch(left, right);
  const headError = checkHeads(left, right);
  if (headError !== undefined) return headError;
  return (
    subsumeMono(solver, left.fn, right.fn) ??
    subsumeArgument(solver, left.argument, right.argument, getKind(solver, right.fn))
  );
}

function subsumeArgument(
  solver: TypeSolver,
  left: Type,
  right: Type,
  kind: Kind,
): UnifyError | undefined {
  const variance = kind.tag === "arrow" ? kind.variance : "invariant";
  switch (variance) {
    case "phantom":
      return undefined;
    case "invariant":
      return unify(solver, left, right);
    case "co":
      return subsumeInOwnScope(solver, left, right);
    case "contra":
      return flipError(subsumeInOwnScope(solver, right, left));
  }
}

/**
 * Checks subsumption of a type argument. An inner `exists` may hide a different type in each part of the value, so it
 * is opened in its own scope and cannot escape.
 */
function subsumeInOwnScope(solver: TypeSolver, left: Type, right: Type): UnifyError | undefined {
  if (!hasQuantifier(left, "exists")) return subsume(solver, left, right);
  return inScope(solver, () => subsume(solver, left, right));
}

/** Returns an error for the two types if their heads are different constants. */
function checkHeads(left: Type, right: Type): UnifyError | undefined {
  const { head: leftHead, args: leftArgs } = unapply(left);
  const { head: rightHead, args: rightArgs } = unapply(right);
  if (leftHead.tag !== "constant" || rightHead.tag !== "constant") return undefined;
  if (
    leftHead.package === rightHead.package &&
    leftHead.name === rightHead.name &&
    leftArgs.length === rightArgs.length
  ) {
    return undefined;
  }
  if (getFunctionArity(leftHead) !== undefined && getFunctionArity(rightHead) !== undefined) {
    return { reason: "arity", actual: leftArgs.length - 1, expected: rightArgs.length - 1 };
  }
  return mismatch(left, right);
}

function isQuantified(type: Type): boolean {
  return type.tag === "forall" || type.tag === "exists";
}

function mismatch(actual: Type, expected: Type): UnifyError {
  return { reason: "mismatch", actual, expected };
}
