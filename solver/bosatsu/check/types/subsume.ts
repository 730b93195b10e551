import type { Kind, Meta, Type } from "../../tree/type.ts";
import { applyType, functionArity, prune, unapply } from "../../tree/type.ts";
import { kindAllows } from "./kind.ts";
import { matchTypes } from "./match-type.ts";
import {
  chooseWitness,
  instantiate,
  needsSkolems,
  openExistential,
  skolemise,
} from "./quantifiers.ts";
import { sameType } from "./same-type.ts";
import type { TypeSolver } from "./solver.ts";
import { getKind, inScope, newMeta, solve } from "./solver.ts";
import { hasQuantifier } from "./type-walk.ts";
import type { UnifyError } from "./unify-error.ts";
import { flipError } from "./unify-error.ts";

/**
 * Checks whether a value of type `actual` can be used as a `wanted`: a polymorphic type as any of its instances, a
 * type as an `exists` that hides part of it, and recursively by the variance of each parameter. Solves metas along the
 * way, even on failure: see `attempt`.
 */
export function subsume(solver: TypeSolver, actual: Type, wanted: Type): UnifyError | undefined {
  if (hidesPolymorphic(wanted)) return subsumeHiding(solver, prune(actual), wanted);
  if (!needsSkolems(solver, wanted)) return subsumeRho(solver, actual, wanted);
  if (isInstance(solver, actual, wanted)) return undefined;
  return inScope(solver, () =>
    subsumeRho(solver, actual, skolemise(solver, wanted, { from: "use" })),
  );
}

/** `exists a. forall b. ...`: the variables inside must be open before an instance is taken of `actual`. */
function hidesPolymorphic(wanted: Type): boolean {
  const pruned = prune(wanted);
  return pruned.tag === "exists" && prune(pruned.body).tag === "forall";
}

function subsumeHiding(solver: TypeSolver, actual: Type, wanted: Type): UnifyError | undefined {
  if (actual.tag === "exists") return subsume(solver, openExistential(solver, actual), wanted);
  return subsume(solver, actual, chooseWitness(solver, wanted));
}

/** Makes both types equal. */
export function unify(solver: TypeSolver, actual: Type, wanted: Type): UnifyError | undefined {
  const left = prune(actual);
  const right = prune(wanted);
  if (left === right) return undefined;
  if (left.tag === "meta" && right.tag === "meta") return joinMetas(solver, left.meta, right.meta);
  if (left.tag === "meta") return flipError(solve(solver, left.meta, right));
  if (right.tag === "meta") return solve(solver, right.meta, left);
  if (left.tag === "apply" && right.tag === "apply") return unifyApplied(solver, left, right);
  if (sameType(left, right)) return undefined;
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

/** The older meta stays, unless its kind is the wider one. */
function joinMetas(solver: TypeSolver, left: Meta, right: Meta): UnifyError | undefined {
  if (left === right) return undefined;
  const leftStays = kindAllows(right.kind, left.kind);
  const rightStays = kindAllows(left.kind, right.kind);
  if (leftStays && (left.id < right.id || !rightStays)) {
    return solve(solver, right, { tag: "meta", meta: left });
  }
  return flipError(solve(solver, left, { tag: "meta", meta: right }));
}

/** `wanted` is in weak prenex form. */
function subsumeRho(solver: TypeSolver, actual: Type, wanted: Type): UnifyError | undefined {
  const left = prune(actual);
  if (left.tag !== "forall") return subsumeMono(solver, left, wanted);
  if (isInstance(solver, left, wanted)) return undefined;
  return subsumeMono(solver, instantiate(solver, left), wanted);
}

/** `actual` has no outer `forall`. */
function subsumeMono(solver: TypeSolver, actual: Type, wanted: Type): UnifyError | undefined {
  const left = prune(actual);
  const right = prune(wanted);
  if (left === right) return undefined;
  if (left.tag === "exists") {
    const keeps = right.tag === "meta" && !hasQuantifier(left, "forall");
    if (keeps || sameType(left, right)) return unify(solver, left, right);
    return subsumeRho(solver, openExistential(solver, left), right);
  }
  if (right.tag === "exists") {
    if (matchTypes(solver, right.vars, [{ pattern: right.body, target: left }])) return undefined;
    return subsume(solver, left, chooseWitness(solver, right));
  }
  if (left.tag === "apply" || right.tag === "apply") return subsumeApplied(solver, left, right);
  return unify(solver, left, right);
}

/**
 * Returns whether `wanted` is an exact instance of `actual`, allowing polymorphic choices for its
 * variables.
 */
function isInstance(solver: TypeSolver, actual: Type, wanted: Type): boolean {
  const left = prune(actual);
  if (left.tag !== "forall") return false;
  return matchTypes(solver, left.vars, [{ pattern: left.body, target: wanted }]) !== undefined;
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
 * A meta cannot be a type with a `forall` in it, but it can have the same outline, with a meta for
 * each argument that may be an instance.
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
      return subsumeInside(solver, left, right);
    case "contra":
      return flipError(subsumeInside(solver, right, left));
  }
}

/** What an inner `exists` hides may differ from one part of the value to the next: it must stay inside. */
function subsumeInside(solver: TypeSolver, left: Type, right: Type): UnifyError | undefined {
  if (!hasQuantifier(left, "exists")) return subsume(solver, left, right);
  return inScope(solver, () => subsume(solver, left, right));
}

/** Returns an error for the two types if their heads are different constants. */
function checkHeads(left: Type, right: Type): UnifyError | undefined {
  const { head: one, args: ones } = unapply(left);
  const { head: other, args: others } = unapply(right);
  if (one.tag !== "constant" || other.tag !== "constant") return undefined;
  if (one.package === other.package && one.name === other.name && ones.length === others.length) {
    return undefined;
  }
  if (functionArity(one) !== undefined && functionArity(other) !== undefined) {
    return { reason: "arity", actual: ones.length - 1, wanted: others.length - 1 };
  }
  return mismatch(left, right);
}

function isQuantified(type: Type): boolean {
  return type.tag === "forall" || type.tag === "exists";
}

function mismatch(actual: Type, wanted: Type): UnifyError {
  return { reason: "mismatch", actual, wanted };
}
