import type { CoreListItem, CorePattern, CoreStringPart } from "../../tree/core.ts";
import { innerPatterns } from "../../tree/pattern-children.ts";
import type { Region } from "../../tree/source.ts";

/** Two globs with nothing between them: where one would end is arbitrary. */
export type GlobsSideBySide = { readonly of: "list" | "string"; readonly at: Region };

export function globsSideBySide(pattern: CorePattern): readonly GlobsSideBySide[] {
  if (pattern.tag === "string")
    return stringGlobs(pattern.parts).map((at) => ({ of: "string", at }));
  const own = pattern.tag === "list" ? listGlobs(pattern.items) : [];
  const inner = innerPatterns(pattern).flatMap(globsSideBySide);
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
