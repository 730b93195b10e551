import type { BoundVariable, Type } from "../../tree/type.ts";
import { type Kind, quantify, unapply } from "../../tree/type.ts";
import type { TypeSolver } from "./solver.ts";
import { freshName, getSkolemLevel, lowerLevel, setSolution } from "./solver.ts";
import { abstractOver, collectMetasAndSkolems } from "./type-walk.ts";

/**
 * Returns the most general type of an expression that was inferred in the scope that just closed. Its unsolved metas
 * (unification variables) and the variables of its own signature are bound by `forall`, and its existential skolems by
 * `exists`.
 */
export function generalise(solver: TypeSolver, type: Type): Type {
  const free = collectMetasAndSkolems(type);
  const generalised: BoundVariable[] = [];
  for (const meta of free.metas) {
    if (meta.level <= solver.level) continue;
    const name = freshName(solver, "");
    setSolution(solver, meta, { tag: "variable", name });
    generalised.push({ name, kind: meta.kind });
  }
  const localSkolems = free.skolems.filter((it) => getSkolemLevel(solver, it) > solver.level);
  const signature = createVariables(
    solver,
    localSkolems.filter((it) => !it.existential),
  );
  const existentials = createVariables(
    solver,
    localSkolems.filter((it) => it.existential),
  );
  const body = abstractOver(type, new Map([...signature, ...existentials]));
  return quantify(
    "forall",
    [...signature.values(), ...generalised],
    quantify("exists", [...existentials.values()], body),
  );
}

/**
 * Returns the type of a subexpression as seen from outside the scope that just closed. The scope's skolems are bound
 * by `exists`, and nothing is generalised.
 */
export function closeScope(solver: TypeSolver, type: Type): Type {
  const free = collectMetasAndSkolems(type);
  for (const meta of free.metas) lowerLevel(solver, meta, solver.level);
  const localSkolems = free.skolems.filter((it) => getSkolemLevel(solver, it) > solver.level);
  const existentials = createVariables(solver, localSkolems);
  return quantify("exists", [...existentials.values()], abstractOver(type, existentials));
}

/**
 * Generalises over every meta and skolem in the type. This is for a value such as `[]`, which contains no values of
 * those types.
 */
export function generaliseEmpty(solver: TypeSolver, type: Type): Type {
  if (unapply(type).head.tag !== "constant") return type;
  const { metas, skolems } = collectMetasAndSkolems(type);
  const variables = createVariables(solver, [...skolems, ...metas]);
  return quantify("forall", [...variables.values()], abstractOver(type, variables));
}

/** Returns a fresh variable for each skolem or meta, by its id. */
function createVariables(
  solver: TypeSolver,
  metasAndSkolems: readonly { readonly id: number; readonly kind: Kind; readonly name?: string }[],
): ReadonlyMap<number, BoundVariable> {
  return new Map(
    metasAndSkolems.map(({ id, kind, name = "" }) => [id, { name: freshName(solver, name), kind }]),
  );
}
