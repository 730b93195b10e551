import type { CoreListItem, CorePattern, CoreStringPart } from "../../tree/core.ts";
import { innerPatterns } from "../../tree/pattern-children.ts";
import type { Region } from "../../tree/source.ts";

/** Two adjacent globs, which make it ambiguous where the first one ends. */
export type AdjacentGlobs = { readonly of: "list" | "string"; readonly at: Region };

export function findAdjacentGlobs(pattern: CorePattern): readonly AdjacentGlobs[] {
  if (pattern.tag === "string")
    return stringGlobs(pattern.parts).map((at) => ({ of: "string", at }));
  const own = pattern.tag === "list" ? listGlobs(pattern.items) : [];
  const inner = innerPatterns(pattern).flatMap(findAdjacentGlobs);
  return [...own.map((at) => ({ of: "list" as const, at })), ...inner];
}

function stringGlobs(parts: readonly CoreStringPart[]): readonly Region[] {
  const found: Region[] = [];
  let afterGlob = false;
  for (const part of parts) {
    if (part.tag === "text") {
      if (part.text !== "") afterGlob = false;
    } else {
      if (part.tag === "glob" && afterGlob) found.push(part.region);
      afterGlob = part.tag === "glob";
    }
  }
  return found;
}

/**
 * Finds adjacent globs in a list pattern. `*_, _` equals `_, *_`, so such a `_` does not separate
 * globs.
 */
function listGlobs(items: readonly CoreListItem[]): readonly Region[] {
  const found: Region[] = [];
  let before: "glob" | "nameless-glob" | "item" = "item";
  for (const item of items) {
    if (item.tag === "glob") {
      if (before !== "item") found.push(item.region);
      before = item.local === undefined ? "nameless-glob" : "glob";
    } else if (before !== "nameless-glob" || item.pattern.tag !== "wildcard") {
      before = "item";
    }
  }
  return found;
}
