import type { Quantified, Type } from "./type.ts";
import { freeVariables } from "./type-leaves.ts";

/**
 * Prepares a type for display: orders bound variables by first use, drops unused ones, and gives them short names that
 * are not in `usedNames`. `forall b$7, $9. ($9, b$7) -> $9` becomes `forall a, b. (a, b) -> a`.
 */
export function tidyType(type: Type, usedNames: ReadonlySet<string> = new Set()): Type {
  return tidy(type, { names: new Map(), usedNames });
}

/** Returns the source name of a variable, without the suffix that distinguishes renamed variables. */
export function stripRenameSuffix(name: string): string {
  const end = name.indexOf("$");
  return end === -1 ? name : name.slice(0, end);
}

/** Returns `preferred` if it is non-empty and free, and otherwise the first free letter. */
export function findAvailableName(preferred: string, usedNames: ReadonlySet<string>): string {
  if (preferred !== "" && !usedNames.has(preferred)) return preferred;
  for (let round = 0; ; round += 1) {
    for (const letter of "abcdefghijklmnopqrstuvwxyz") {
      const name = round === 0 ? letter : `${letter}${round}`;
      if (!usedNames.has(name)) return name;
    }
  }
}

/** The display name of each enclosing bound variable, and the names already in use. */
type Naming = {
  readonly names: ReadonlyMap<string, string>;
  readonly usedNames: ReadonlySet<string>;
};

function tidy(type: Type, naming: Naming): Type {
  switch (type.tag) {
    case "variable":
      return { tag: "variable", name: naming.names.get(type.name) ?? type.name };
    case "apply":
      return { tag: "apply", fn: tidy(type.fn, naming), argument: tidy(type.argument, naming) };
    case "forall":
    case "exists":
      return tidyQuantified(type, naming);
    case "meta":
      return type.meta.solution === undefined ? type : tidy(type.meta.solution, naming);
    case "constant":
    case "skolem":
      return type;
  }
}

function tidyQuantified({ tag, vars, body }: Quantified, naming: Naming): Type {
  const used = [...freeVariables(body)].flatMap((free) => vars.filter(({ name }) => name === free));
  const names = new Map(naming.names);
  const usedNames = new Set(naming.usedNames);
  // Names from the source take priority over generated ones.
  for (const named of [true, false]) {
    for (const { name } of used) {
      if ((stripRenameSuffix(name) !== "") !== named) continue;
      const chosen = findAvailableName(stripRenameSuffix(name), usedNames);
      names.set(name, chosen);
      usedNames.add(chosen);
    }
  }
  const tidied = tidy(body, { names, usedNames });
  if (used.length === 0) return tidied;
  return {
    tag,
    vars: used.map(({ name, kind }) => ({ name: names.get(name) ?? name, kind })),
    body: tidied,
  };
}
