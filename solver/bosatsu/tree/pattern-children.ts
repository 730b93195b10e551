import type { CoreBranch, CorePattern, Local } from "./core.ts";

/** Returns the direct parts of a pattern, from left to right. */
export function getInnerPatterns(pattern: CorePattern): readonly CorePattern[] {
  switch (pattern.tag) {
    case "constructor":
      return pattern.args;
    case "list":
      return pattern.items.flatMap((it) => (it.tag === "item" ? [it.pattern] : []));
    case "as":
    case "annotated":
      return [pattern.pattern];
    case "union":
      return pattern.alternatives;
    default:
      return [];
  }
}

/** Returns the pattern of a branch, followed by those of its `matches` guards. */
export function getBranchPatterns({
  pattern,
  guard,
}: Pick<CoreBranch, "pattern" | "guard">): readonly CorePattern[] {
  return [pattern, ...(guard?.tag === "matches" ? getBranchPatterns(guard) : [])];
}

/** Returns the names that a pattern binds, each once, from left to right. */
export function getPatternLocals(pattern: CorePattern): readonly Local[] {
  const locals = new Map<number, Local>();
  for (const local of collectBinders(pattern))
    if (!locals.has(local.id)) locals.set(local.id, local);
  return [...locals.values()];
}

/** Returns every binder, with repetitions: a union binds a name in each alternative. */
function collectBinders(pattern: CorePattern): readonly Local[] {
  switch (pattern.tag) {
    case "bind":
      return [pattern.local];
    case "as":
      return [...collectBinders(pattern.pattern), pattern.local];
    case "list":
      return pattern.items.flatMap((it) =>
        it.tag === "item" ? collectBinders(it.pattern) : (it.local ?? []),
      );
    case "string":
      return pattern.parts.flatMap((it) => (it.tag === "text" ? [] : (it.local ?? [])));
    default:
      return getInnerPatterns(pattern).flatMap(collectBinders);
  }
}
