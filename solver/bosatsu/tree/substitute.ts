import type { Quantified, Type } from "./type.ts";
import { freeVariables } from "./type-leaves.ts";

/**
 * Replaces free variables simultaneously. A bound variable is renamed if it would capture a variable of a replacement.
 * Only for types without metas, such as those in declarations.
 */
export function substitute(type: Type, replacements: ReadonlyMap<string, Type>): Type {
  if (replacements.size === 0) return type;
  switch (type.tag) {
    case "variable":
      return replacements.get(type.name) ?? type;
    case "apply":
      return {
        tag: "apply",
        fn: substitute(type.fn, replacements),
        argument: substitute(type.argument, replacements),
      };
    case "forall":
    case "exists":
      return substituteInside(type, replacements);
    case "constant":
    case "skolem":
    case "meta":
      return type;
  }
}

function substituteInside(type: Quantified, replacements: ReadonlyMap<string, Type>): Type {
  const inner = new Map(replacements);
  for (const { name } of type.vars) inner.delete(name);
  const capturable = new Set([...inner.values()].flatMap((it) => [...freeVariables(it)]));
  const usedNames = new Set([...capturable, ...freeVariables(type.body)]);
  const vars = type.vars.map((bound) => {
    if (!capturable.has(bound.name)) return bound;
    const name = freshName(bound.name, usedNames);
    usedNames.add(name);
    inner.set(bound.name, { tag: "variable", name });
    return { ...bound, name };
  });
  return { tag: type.tag, vars, body: substitute(type.body, inner) };
}

function freshName(name: string, usedNames: ReadonlySet<string>): string {
  let count = 1;
  while (usedNames.has(`${name}$${count}`)) count += 1;
  return `${name}$${count}`;
}
