import type { Compilation } from "../compile.ts";
import type { Region, SourceLocation } from "../tree/source.ts";
import { occurrencesIn } from "./inspect.ts";

/** Returns where the name at an offset is defined, if anywhere. */
export function definitionAt(
  compilation: Compilation,
  path: string,
  offset: number,
): SourceLocation | undefined {
  let best: { readonly region: Region; readonly place: SourceLocation } | undefined;
  for (const { name, region, definition } of occurrencesIn(compilation, path)) {
    if (name === "" || offset < region.start || offset > region.end) continue;
    // Where two names meet, the one that begins here is meant.
    if (best !== undefined && best.region.start >= region.start) continue;
    const place = definition();
    if (place !== undefined) best = { region, place };
  }
  return best?.place;
}

/**
 * Returns the definition at `place` and all its uses, sorted by file and position. For a name that an import
 * renames, `text` is the new name.
 */
export function usesOf(
  compilation: Compilation,
  place: SourceLocation,
): readonly (SourceLocation & { text: string })[] {
  const found = new Map<string, SourceLocation & { text: string }>();
  for (const path of compilation.typed.keys()) {
    const text = compilation.texts.get(path) ?? "";
    for (const { name, region, definition } of occurrencesIn(compilation, path)) {
      if (name === "" || !samePlace(definition(), place)) continue;
      const shown = text.slice(region.start, region.end);
      found.set(`${path}:${region.start}`, { path, region, text: shown });
    }
  }
  return [...found.values()].sort(byPlace);
}

function samePlace(one: SourceLocation | undefined, other: SourceLocation): boolean {
  return one?.path === other.path && one.region.start === other.region.start;
}

function byPlace(left: SourceLocation, right: SourceLocation): number {
  if (left.path !== right.path) return left.path < right.path ? -1 : 1;
  return left.region.start - right.region.start;
}
