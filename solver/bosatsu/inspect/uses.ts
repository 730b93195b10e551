import type { Compilation } from "../compile.ts";
import type { Region, SourceLocation } from "../tree/source.ts";
import { findOccurrences } from "./inspect.ts";

/** Returns where the name at an offset is defined, if anywhere. */
export function findDefinitionAt(
  compilation: Compilation,
  path: string,
  offset: number,
): SourceLocation | undefined {
  let best: { readonly region: Region; readonly location: SourceLocation } | undefined;
  for (const { name, region, definition } of findOccurrences(compilation, path)) {
    if (name === "" || offset < region.start || offset > region.end) continue;
    // At the boundary between two names, prefer the one that starts at the offset.
    if (best !== undefined && best.region.start >= region.start) continue;
    const location = definition();
    if (location !== undefined) best = { region, location };
  }
  return best?.location;
}

/**
 * Returns a definition and all its uses, sorted by file and position. For a name that an import renames, `text` is the
 * new name.
 */
export function findUses(
  compilation: Compilation,
  location: SourceLocation,
): readonly (SourceLocation & { text: string })[] {
  const uses = new Map<string, SourceLocation & { text: string }>();
  for (const path of compilation.typedFiles.keys()) {
    const text = compilation.texts.get(path) ?? "";
    for (const { name, region, definition } of findOccurrences(compilation, path)) {
      if (name === "" || !isSameLocation(definition(), location)) continue;
      const sourceText = text.slice(region.start, region.end);
      uses.set(`${path}:${region.start}`, { path, region, text: sourceText });
    }
  }
  return [...uses.values()].sort(compareLocations);
}

function isSameLocation(one: SourceLocation | undefined, other: SourceLocation): boolean {
  return one?.path === other.path && one.region.start === other.region.start;
}

function compareLocations(left: SourceLocation, right: SourceLocation): number {
  if (left.path !== right.path) return left.path < right.path ? -1 : 1;
  return left.region.start - right.region.start;
}
