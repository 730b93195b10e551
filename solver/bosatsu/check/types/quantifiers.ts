import type { Type } from "../../tree/type.ts";
import { applyType, prune, quantify, unapply, type Variance } from "../../tree/type.ts";
import { freeVariables } from "../../tree/type-leaves.ts";
import type { SkolemOrigin, TypeSolver } from "./solver.ts";
import { getKind, newMeta, newSkolem } from "./solver.ts";
import { hasQuantifier, openQuantifier } from "./type-walk.ts";

/** Opens quantifiers: with metas (unification variables) where the checker may choose the type, and with skolems (rigid variables) where it may not. */

/** Replaces the variables of all outer `forall`s with fresh metas. The result has no outer `forall`. */
export function instantiate(solver: TypeSolver, type: Type): Type {
  const pruned = prune(type);
  if (pruned.tag !== "forall") return pruned;
  return instantiate(
    solver,
    openQuantifier(pruned, ({ kind }) => newMeta(solver, kind)),
  );
}

/** Replaces an outer `exists` with fresh metas, so that unification determines the witness. */
export function chooseWitness(solver: TypeSolver, type: Type): Type {
  const pruned = prune(type);
  if (pruned.tag !== "exists") return pruned;
  return chooseWitness(
    solver,
    openQuantifier(pruned, ({ kind }) => newMeta(solver, kind)),
  );
}

/**
 * Replaces an outer `exists` with skolems of the current scope. Under a `forall`, the hidden type may differ between
 * instances, so the `forall` is instantiated first.
 */
export function openExistential(solver: TypeSolver, type: Type): Type {
  const pruned = prune(type);
  if (pruned.tag === "forall" && prune(pruned.body).tag === "exists") {
    return openExistential(solver, instantiate(solver, pruned));
  }
  if (pruned.tag !== "exists") return pruned;
  const opened = prune(
    openQuantifier(pruned, (bound) => newSkolem(solver, bound, { from: "hidden" })),
  );
  return opened.tag === "exists" ? openExistential(solver, opened) : opened;
}

/**
 * Converts a type to weak prenex form: each `forall` at the root, or nested only in covariant arguments, is opened
 * with skolems of the current scope. See Peyton Jones et al., "Practical type inference for arbitrary-rank types",
 * 2007, where functions are the only type constructor.
 */
export function skolemise(solver: TypeSolver, type: Type, origin: SkolemOrigin): Type {
  if (!needsSkolems(solver, type)) return type;
  const { head, args } = unapply(skolemiseRoot(solver, type, origin));
  const variances = getVariances(solver, head);
  const opened = args.map((argument, index) =>
    variances[index] === "co" ? skolemise(solver, argument, origin) : argument,
  );
  return applyType(head, ...opened);
}

/** Opens the `forall`s at the root only. */
export function skolemiseRoot(solver: TypeSolver, type: Type, origin: SkolemOrigin): Type {
  const pruned = prune(type);
  if (pruned.tag !== "forall") return pruned;
  const opened = openQuantifier(pruned, (bound) => newSkolem(solver, bound, origin));
  return skolemiseRoot(solver, opened, origin);
}

/** Whether `skolemise` would open anything. */
export function needsSkolems(solver: TypeSolver, type: Type): boolean {
  if (!hasQuantifier(type, "forall")) return false;
  const pruned = prune(type);
  if (pruned.tag !== "apply") return pruned.tag === "forall";
  const { head, args } = unapply(pruned);
  const variances = getVariances(solver, head);
  return args.some(
    (argument, index) => variances[index] === "co" && needsSkolems(solver, argument),
  );
}

/**
 * Moves each variable of an outer `forall` into a covariant argument, if that argument is the only one that mentions
 * it: `forall a. List[a -> a]` becomes `List[forall a. a -> a]`. The other variables stay outside.
 */
export function pushForall(solver: TypeSolver, type: Type): Type {
  const pruned = prune(type);
  if (pruned.tag !== "forall") return pruned;
  const { head, args } = unapply(pruned.body);
  if (head.tag !== "constant") return pruned;
  const mentioned = args.map((argument) => freeVariables(argument));
  const variances = getVariances(solver, head);
  const moved = new Set<string>();
  const pushed = args.map((argument, index) => {
    if (variances[index] !== "co") return argument;
    const ownVariables = pruned.vars.filter(({ name }) =>
      mentioned.every((names, other) => names.has(name) === (other === index)),
    );
    for (const { name } of ownVariables) moved.add(name);
    return quantify("forall", ownVariables, argument);
  });
  const remaining = pruned.vars.filter(({ name }) => !moved.has(name));
  return quantify("forall", remaining, applyType(head, ...pushed));
}

function getVariances(solver: TypeSolver, head: Type): readonly Variance[] {
  const variances: Variance[] = [];
  for (let kind = getKind(solver, head); kind.tag === "arrow"; kind = kind.result) {
    variances.push(kind.variance);
  }
  return variances;
}
