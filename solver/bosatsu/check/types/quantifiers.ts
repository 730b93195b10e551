import type { Type } from "../../tree/type.ts";
import { applyType, prune, quantify, unapply, type Variance } from "../../tree/type.ts";
import { freeVariables } from "../../tree/type-leaves.ts";
import type { SkolemOrigin, Solver } from "./solver.ts";
import { kindOf, newMeta, newSkolem } from "./solver.ts";
import { hasQuantifier, openWith } from "./type-walk.ts";

/** Opening of quantifiers: with metas where we may choose, with skolems where we may not. */

/** Replaces the outer `forall`s by fresh metas: what is left has no outer `forall`. */
export function instantiate(solver: Solver, type: Type): Type {
  const pruned = prune(type);
  if (pruned.tag !== "forall") return pruned;
  return instantiate(
    solver,
    openWith(pruned, ({ kind }) => newMeta(solver, kind)),
  );
}

/** Replaces an outer `exists` by fresh metas: someone else will say what is hidden. */
export function chooseWitness(solver: Solver, type: Type): Type {
  const pruned = prune(type);
  if (pruned.tag !== "exists") return pruned;
  return chooseWitness(
    solver,
    openWith(pruned, ({ kind }) => newMeta(solver, kind)),
  );
}

/**
 * Replaces an outer `exists` by skolems of the current scope. What is hidden under a `forall` may
 * differ from instance to instance, so there one instance is taken first.
 */
export function openHidden(solver: Solver, type: Type): Type {
  const pruned = prune(type);
  if (pruned.tag === "forall" && prune(pruned.body).tag === "exists") {
    return openHidden(solver, instantiate(solver, pruned));
  }
  if (pruned.tag !== "exists") return pruned;
  const opened = prune(openWith(pruned, (bound) => newSkolem(solver, bound, { from: "hidden" })));
  return opened.tag === "exists" ? openHidden(solver, opened) : opened;
}

/**
 * Weak prenex form: each `forall` at the root or behind covariant arguments only is opened with
 * skolems of the current scope. (Peyton Jones et al., "Practical type inference for arbitrary-rank
 * types", 2007, where functions are the only constructor.)
 */
export function skolemise(solver: Solver, type: Type, origin: SkolemOrigin): Type {
  if (!needsSkolems(solver, type)) return type;
  const { head, args } = unapply(skolemiseRoot(solver, type, origin));
  const variances = variancesOf(solver, head);
  const opened = args.map((argument, at) =>
    variances[at] === "co" ? skolemise(solver, argument, origin) : argument,
  );
  return applyType(head, ...opened);
}

/** Opens the `forall`s at the root only. */
export function skolemiseRoot(solver: Solver, type: Type, origin: SkolemOrigin): Type {
  const pruned = prune(type);
  if (pruned.tag !== "forall") return pruned;
  const opened = openWith(pruned, (bound) => newSkolem(solver, bound, origin));
  return skolemiseRoot(solver, opened, origin);
}

/** Whether `skolemise` would open anything. */
export function needsSkolems(solver: Solver, type: Type): boolean {
  if (!hasQuantifier(type, "forall")) return false;
  const pruned = prune(type);
  if (pruned.tag !== "apply") return pruned.tag === "forall";
  const { head, args } = unapply(pruned);
  const variances = variancesOf(solver, head);
  return args.some((argument, at) => variances[at] === "co" && needsSkolems(solver, argument));
}

/**
 * Moves variables of an outer `forall` into the one covariant argument that mentions them:
 * `forall a. List[a -> a]` is `List[forall a. a -> a]`. The others stay outside.
 */
export function pushForall(solver: Solver, type: Type): Type {
  const pruned = prune(type);
  if (pruned.tag !== "forall") return pruned;
  const { head, args } = unapply(pruned.body);
  if (head.tag !== "constant") return pruned;
  const mentioned = args.map((argument) => freeVariables(argument));
  const variances = variancesOf(solver, head);
  const moved = new Set<string>();
  const pushed = args.map((argument, index) => {
    if (variances[index] !== "co") return argument;
    const own = pruned.vars.filter(({ name }) =>
      mentioned.every((names, other) => names.has(name) === (other === index)),
    );
    for (const { name } of own) moved.add(name);
    return quantify("forall", own, argument);
  });
  const left = pruned.vars.filter(({ name }) => !moved.has(name));
  return quantify("forall", left, applyType(head, ...pushed));
}

function variancesOf(solver: Solver, head: Type): readonly Variance[] {
  const variances: Variance[] = [];
  for (let kind = kindOf(solver, head); kind.tag === "arrow"; kind = kind.result) {
    variances.push(kind.variance);
  }
  return variances;
}
