import type { CoreListItem, CorePattern, CoreStringPart } from "../../tree/core.ts";
import { getInnerPatterns } from "../../tree/pattern-children.ts";
import type { Region } from "../../tree/source.ts";

/**
 * Two adjacent globs (wildcards that match any number of items) in a list or string pattern. They make it ambiguous
 * where the first one ends.
 */
export type AdjacentGlobs = {
  readonly patternKind: "list" | "string";
  readonly globRegion: Region;
};

export function findAdjacentGlobs(pattern: CorePattern): readonly AdjacentGlobs[] {
  if (pattern.tag === "string")
    return findAdjacentStringGlobs(pattern.parts).map((globRegion) => ({
      patternKind: "string",
      globRegion,
    }));
  const ownRegions = pattern.tag === "list" ? findAdjacentListGlobs(pattern.items) : [];
  const inner = getInnerPatterns(pattern).flatMap(findAdjacentGlobs);
  return [
    ...ownRegions.map((globRegion) => ({ patternKind: "list" as const, globRegion })),
    ...inner,
  ];
}

function findAdjacentStringGlobs(parts: readonly CoreStringPart[]): readonly Region[] {
  const regions: Region[] = [];
  let afterGlob = false;
  for (const part of parts) {
    if (part.tag === "text") {
      if (part.text !== "") afterGlob = false;
    } else {
      if (part.tag === "glob" && afterGlob) regions.push(part.region);
      afterGlob = part.tag === "glob";
    }
  }
  return regions;
}

/**
 * Finds adjacent globs in a list pattern. `*_, _` is equivalent to `_, *_`, so a `_` after an unnamed glob does not
 * separate it from the next glob.
 */
function findAdjacentListGlobs(items: readonly CoreListItem[]): readonly Region[] {
  const regions: Region[] = [];
  let previous: "glob" | "nameless-glob" | "item" = "item";
  for (const item of items) {
    if (item.tag === "glob") {
      if (previous !== "item") regions.push(item.region);
      previous = item.local === undefined ? "nameless-glob" : "glob";
    } else if (previous !== "nameless-glob" || item.pattern.tag !== "wildcard") {
      previous = "item";
    }
  }
  return regions;
}
