import type { BoundVariable, Kind, Meta, Type } from "../../tree/type.ts";
import { prune, type Quantified } from "../../tree/type.ts";
import { collectLeaves } from "../../tree/type-leaves.ts";

/** A rigid type variable. All operations in this file look through solved metas (unification variables). */

export type Skolem = Extract<Type, { readonly tag: "skolem" }>;

/** Applies `change` to the direct children of a type. Returns the same object if nothing changed. */
export function mapTypeChildren(type: Type, change: (part: Type) => Type): Type {
  switch (type.tag) {
    case "apply": {
      const fn = change(type.fn);
      const argument = change(type.argument);
      if (fn === type.fn && argument === type.argument) return type;
      return { tag: "apply", fn, argument };
    }
    case "forall":
    case "exists": {
      const body = change(type.body);
      return body === type.body ? type : { tag: type.tag, vars: type.vars, body };
    }
    case "constant":
    case "variable":
    case "skolem":
    case "meta":
      return type;
  }
}

/** Returns the type with every solved meta replaced by its solution. */
export function resolveMetas(type: Type): Type {
  return mapTypeChildren(prune(type), resolveMetas);
}

/**
 * Replaces free variables. The replacements must have no free variables of their own. That holds during the inference
 * of a package, where every variable in scope is represented by a skolem or a meta.
 */
export function substitute(type: Type, replacements: ReadonlyMap<string, Type>): Type {
  if (replacements.size === 0) return type;
  const pruned = prune(type);
  if (pruned.tag === "variable") return replacements.get(pruned.name) ?? pruned;
  if (pruned.tag === "forall" || pruned.tag === "exists") {
    if (!pruned.vars.some(({ name }) => replacements.has(name))) {
      return mapTypeChildren(pruned, (part) => substitute(part, replacements));
    }
    const bound = new Set(pruned.vars.map(({ name }) => name));
    const inner = new Map([...replacements].filter(([name]) => !bound.has(name)));
    return mapTypeChildren(pruned, (part) => substitute(part, inner));
  }
  return mapTypeChildren(pruned, (part) => substitute(part, replacements));
}

/** The unsolved metas and the skolems of a type, in order of first appearance. */
export type MetasAndSkolems = {
  readonly metas: readonly Meta[];
  readonly skolems: readonly Skolem[];
};

export function collectMetasAndSkolems(type: Type): MetasAndSkolems {
  const metas = new Set<Meta>();
  const skolems = new Map<number, Skolem>();
  for (const leaf of collectLeaves(type)) {
    if (leaf.tag === "meta") metas.add(leaf.meta);
    if (leaf.tag === "skolem") skolems.set(leaf.id, leaf);
  }
  return { metas: [...metas], skolems: [...skolems.values()] };
}

/**
 * Replaces skolems and unsolved metas with variables. `variables` is keyed by id, which is unique across both because
 * the solver uses one counter. No inner quantifier may bind one of the new names.
 */
export function abstractOver(type: Type, variables: ReadonlyMap<number, BoundVariable>): Type {
  if (variables.size === 0) return type;
  const pruned = prune(type);
  if (pruned.tag !== "skolem" && pruned.tag !== "meta") {
    return mapTypeChildren(pruned, (part) => abstractOver(part, variables));
  }
  const bound = variables.get(pruned.tag === "skolem" ? pruned.id : pruned.meta.id);
  return bound === undefined ? pruned : { tag: "variable", name: bound.name };
}

/** Returns the body of a quantifier, with each of its variables replaced by the result of `createReplacement`. */
export function openQuantifier(
  { vars, body }: Quantified,
  createReplacement: (bound: BoundVariable) => Type,
): Type {
  return substitute(body, new Map(vars.map((bound) => [bound.name, createReplacement(bound)])));
}

/** Returns whether a type contains a quantifier. If `tag` is given, only that kind of quantifier counts. */
export function hasQuantifier(type: Type, tag?: Quantified["tag"]): boolean {
  const pruned = prune(type);
  switch (pruned.tag) {
    case "apply":
      return hasQuantifier(pruned.fn, tag) || hasQuantifier(pruned.argument, tag);
    case "forall":
    case "exists":
      return tag === undefined || pruned.tag === tag || hasQuantifier(pruned.body, tag);
    case "constant":
    case "variable":
    case "skolem":
    case "meta":
      return false;
  }
}

export function kindsEqual(one: Kind, other: Kind): boolean {
  if (one.tag === "star" || other.tag === "star") return one.tag === other.tag;
  return (
    one.variance === other.variance &&
    kindsEqual(one.argument, other.argument) &&
    kindsEqual(one.result, other.result)
  );
}
