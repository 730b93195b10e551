import { prune, type Type } from "./type.ts";

export type TypeLeaf = Extract<Type, { readonly tag: "constant" | "variable" | "skolem" | "meta" }>;

/** Lists a type's constants, free variables, skolems and unsolved metas from left to right, with repeats. */
export function collectLeaves(type: Type): readonly TypeLeaf[] {
  const leaves: TypeLeaf[] = [];
  collect(type, [], leaves);
  return leaves;
}

export function collectConstants(
  type: Type,
): readonly Extract<Type, { readonly tag: "constant" }>[] {
  return collectLeaves(type).filter((leaf) => leaf.tag === "constant");
}

/** Returns the variables that no quantifier of the type binds, in order of first appearance. */
export function freeVariables(type: Type): ReadonlySet<string> {
  return new Set(collectLeaves(type).flatMap((leaf) => (leaf.tag === "variable" ? leaf.name : [])));
}

function collect(type: Type, bound: readonly string[], leaves: TypeLeaf[]): void {
  const part = prune(type);
  if (part.tag === "apply") {
    collect(part.fn, bound, leaves);
    collect(part.argument, bound, leaves);
  } else if (part.tag === "forall" || part.tag === "exists") {
    collect(part.body, [...bound, ...part.vars.map(({ name }) => name)], leaves);
  } else if (part.tag !== "variable" || !bound.includes(part.name)) {
    leaves.push(part);
  }
}
