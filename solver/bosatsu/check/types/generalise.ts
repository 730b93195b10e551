import type { BoundVariable, Type } from "../../tree/type.ts";
import { type Kind, quantify, unapply } from "../../tree/type.ts";
import type { TypeSolver } from "./solver.ts";
import { freshName, levelOfSkolem, lowerLevel, setSolution } from "./solver.ts";
import { abstractOver, freeParts } from "./type-walk.ts";

/**
 * Returns the most general type of an expression that was inferred in a scope just closed. Its unsolved
 * metas and the variables of its own signature become `forall`, hidden types become `exists`.
 */
export function generalise(solver: TypeSolver, type: Type): Type {
  const free = freeParts(type);
  const open: BoundVariable[] = [];
  for (const meta of free.metas) {
    if (meta.level <= solver.level) continue;
    const name = freshName(solver, "");
    setSolution(solver, meta, { tag: "variable", name });
    open.push({ name, kind: meta.kind });
  }
  const local = free.skolems.filter((it) => levelOfSkolem(solver, it) > solver.level);
  const signature = variablesFor(
    solver,
    local.filter((it) => !it.existential),
  );
  const hidden = variablesFor(
    solver,
    local.filter((it) => it.existential),
  );
  const body = abstractOver(type, new Map([...signature, ...hidden]));
  return quantify(
    "forall",
    [...signature.values(), ...open],
    quantify("exists", [...hidden.values()], body),
  );
}

/**
 * Returns the type of a part of an expression as seen from outside of a scope just closed. What the
 * scope hid becomes `exists`; nothing is generalised.
 */
export function closeScope(solver: TypeSolver, type: Type): Type {
  const free = freeParts(type);
  for (const meta of free.metas) lowerLevel(solver, meta, solver.level);
  const local = free.skolems.filter((it) => levelOfSkolem(solver, it) > solver.level);
  const hidden = variablesFor(solver, local);
  return quantify("exists", [...hidden.values()], abstractOver(type, hidden));
}

/** Generalises over every meta and skolem, for a value such as `[]` that holds nothing of those types. */
export function generaliseEmpty(solver: TypeSolver, type: Type): Type {
  if (unapply(type).head.tag !== "constant") return type;
  const { metas, skolems } = freeParts(type);
  const variables = variablesFor(solver, [...skolems, ...metas]);
  return quantify("forall", [...variables.values()], abstractOver(type, variables));
}

/** Returns a fresh variable for each skolem or meta, by its id. */
function variablesFor(
  solver: TypeSolver,
  parts: readonly { readonly id: number; readonly kind: Kind; readonly name?: string }[],
): ReadonlyMap<number, BoundVariable> {
  return new Map(
    parts.map(({ id, kind, name = "" }) => [id, { name: freshName(solver, name), kind }]),
  );
}
