import type { CoreListItem, CorePattern, CoreStringPart, Local } from "../tree/core.ts";
import type { Region } from "../tree/source.ts";
import type { Pattern } from "../tree/syntax.ts";
import { predef } from "../tree/type.ts";
import { resolveConstructorPattern } from "./constructor-pattern.ts";
import type { ResolverScope } from "./scope.ts";
import { bind, checkArityLimit, createLocal, report } from "./scope.ts";
import { resolveType } from "./type-ref.ts";

type PatternOf<Tag extends Pattern["tag"]> = Extract<Pattern, { readonly tag: Tag }>;

/** The state while resolving one pattern. `boundNames` holds the names that the current union alternative has bound. */
type PatternState = {
  readonly scope: ResolverScope;
  readonly locals: Map<string, Local>;
  boundNames: Set<string>;
  readonly repeated: Set<string>;
};

/** Resolves a pattern and puts its names into scope. */
export function resolvePattern(scope: ResolverScope, pattern: Pattern): CorePattern {
  const state: PatternState = {
    scope,
    locals: new Map(),
    boundNames: new Set(),
    repeated: new Set(),
  };
  const resolved = toCorePattern(state, pattern);
  if (state.repeated.size > 0) {
    report(scope, pattern.region, { code: "PatternShadow", names: [...state.repeated] });
  }
  for (const local of state.locals.values()) bind(scope, local);
  return resolved;
}

function toCorePattern(state: PatternState, pattern: Pattern): CorePattern {
  const { region } = pattern;
  switch (pattern.tag) {
    case "wildcard":
      return { tag: "wildcard", region };
    case "literal":
      return { tag: "literal", literal: pattern.literal, region };
    case "name":
      return { tag: "bind", local: getOrCreateLocal(state, pattern.name, region), region };
    case "tuple":
      return resolveTuplePattern(state, pattern);
    case "constructor":
      return resolveConstructorPattern(state.scope, pattern, (it) => toCorePattern(state, it));
    case "list":
      return { tag: "list", items: pattern.items.map((it) => resolveListItem(state, it)), region };
    case "string":
      return {
        tag: "string",
        parts: pattern.parts.map((it) => resolveStringPart(state, it)),
        region,
      };
    case "as":
      return {
        tag: "as",
        pattern: toCorePattern(state, pattern.pattern),
        local: getOrCreateLocal(state, pattern.name.text, pattern.name.region),
        region,
      };
    case "union":
      return resolveUnionPattern(state, pattern);
    case "annotated":
      return {
        tag: "annotated",
        pattern: toCorePattern(state, pattern.pattern),
        type: resolveType(state.scope, pattern.type),
        region,
      };
  }
}

function getOrCreateLocal(state: PatternState, name: string, region: Region): Local {
  if (state.boundNames.has(name)) state.repeated.add(name);
  state.boundNames.add(name);
  const existing = state.locals.get(name);
  if (existing !== undefined) return existing;
  const local = createLocal(state.scope, name, region);
  state.locals.set(name, local);
  return local;
}

function resolveTuplePattern(state: PatternState, pattern: PatternOf<"tuple">): CorePattern {
  const { items, region } = pattern;
  checkArityLimit(state.scope, "tuple", items.length, region);
  const name = items.length === 0 ? "Unit" : `Tuple${items.length}`;
  const args = items.map((item) => toCorePattern(state, item));
  return { tag: "constructor", ref: { package: predef, name }, args, region };
}

function resolveListItem(
  state: PatternState,
  item: PatternOf<"list">["items"][number],
): CoreListItem {
  if (item.tag === "item") return { tag: "item", pattern: toCorePattern(state, item.pattern) };
  const { name, region } = item;
  const local = name && getOrCreateLocal(state, name.text, name.region);
  return { tag: "glob", local, region };
}

function resolveStringPart(
  state: PatternState,
  part: PatternOf<"string">["parts"][number],
): CoreStringPart {
  if (part.tag === "text") return part;
  const { tag, name, region } = part;
  const local = name && getOrCreateLocal(state, name.text, name.region);
  return { tag, local, region };
}

/** Resolves a union. Each alternative may bind a name once. */
function resolveUnionPattern(state: PatternState, pattern: PatternOf<"union">): CorePattern {
  const before = state.boundNames;
  const after = new Set(before);
  const alternatives = pattern.alternatives.map((alternative) => {
    state.boundNames = new Set(before);
    const resolved = toCorePattern(state, alternative);
    for (const name of state.boundNames) after.add(name);
    return resolved;
  });
  state.boundNames = after;
  return { tag: "union", alternatives, region: pattern.region };
}
