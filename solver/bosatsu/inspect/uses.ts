import type { Compilation } from "../compile.ts";
import type { Region, SourceLocation } from "../tree/source.ts";
import { findOccurrences } from "./inspect.ts";

/** Returns where the name at an offset is defined, if anywhere. */
export function findDefinitionAt(
  compilation: Compilation,
  path: string,
  offset: number,
): SourceLocation | undefined {
  let best: { readonly region: Region; readonly place: SourceLocation } | undefined;
  for (const { name, region, definition } of findOccurrences(compilation, path)) {
    if (name === "" || offset < region.start || offset > region.end) continue;
    // Where two names meet, the one that begins here is meant.
    if (best !== undefined && best.region.start >= region.start) continue;
    const location = definition();
    if (location !== undefined) best = { region, place: location };
  }
  return best?.place;
}

/**
 * Returns a definition and all its uses, sorted by file and position. For a name that an import renames, `text` is the
 * new name.
 */
export function findUses(
  compilation: Compilation,
  location: SourceLocation,
): readonly (SourceLocation & { text: string })[] {
  const found = new Map<string, SourceLocation & { text: string }>();
  for (const path of compilation.typed.keys()) {
    const text = compilation.texts.get(path) ?? "";
    for (const { name, region, definition } of findOccurrences(compilation, path)) {
      if (name === "" || !isSameLocation(definition(), location)) continue;
      const sourceText = text.slice(region.start, region.end);
      found.set(`${path}:${region.start}`, { path, region, text: sourceText });
    }
  }
  return [...found.values()].sort(compareLocations);
}

function isSameLocation(one: SourceLocation | undefined, other: SourceLocation): boolean {
  return one?.path === other.path && one.region.start === other.region.start;
}

function compareLocations(left: SourceLocation, right: SourceLocation): number {
  if (left.path !== right.path) return left.path < right.path ? -1 : 1;
  return left.region.start - right.region.start;
}
