import type { Compilation } from "../compile.ts";
import { formatType } from "../report/type-text.ts";
import type { Region, SourceLocation } from "../tree/source.ts";
import type { Type } from "../tree/type.ts";
import { findCoreOccurrences } from "./core-occurrences.ts";
import type { InspectedFile } from "./definitions.ts";
import { getAliases } from "./definitions.ts";
import { type Alias, foldAliases } from "./fold-aliases.ts";
import type { Occurrence, OccurrenceKind } from "./occurrence.ts";
import { findSyntaxOccurrences } from "./syntax-occurrences.ts";
import { findTypeOccurrences } from "./type-occurrences.ts";

/** Hover information for the name at an offset. It is plain data. */
export type Inspection = {
  readonly kind: OccurrenceKind;
  /** Empty for a literal, a list or a pattern without a name. */
  readonly name: string;
  /** The inspected region, in UTF-16 offsets. */
  readonly region: Region;
  /** The type in source syntax, using the aliases that are in scope. `_` marks a part that was not inferred. */
  readonly type: string;
  /** The type at this use if it is more specific than `type`, otherwise null. */
  readonly here: string | null;
  /** `type` with its aliases expanded, or null if it has none. */
  readonly expanded: string | null;
  /** The location of the definition, in any source or in the library. Null if there is none. */
  readonly definition: SourceLocation | null;
};

/**
 * Returns the name at an offset of a file, with its inferred type, or `undefined` if there is no information. In a
 * file with errors, the types that could still be inferred are available.
 */
export function inspect(
  compilation: Compilation,
  path: string,
  offset: number,
): Inspection | undefined {
  const inspected = getInspectedFile(compilation, path);
  if (inspected === undefined) return undefined;
  let best: Occurrence | undefined;
  for (const source of [findCoreOccurrences(inspected), findSyntaxOccurrences(inspected)]) {
    for (const candidate of source) if (isBetterMatch(candidate, best, offset)) best = candidate;
  }
  return best?.type && toInspection(best, best.type, getAliases(inspected));
}

/** Yields every name in a file, with its type and definition. Yields nothing if the file could not be parsed at all. */
export function* findOccurrences(compilation: Compilation, path: string): Iterable<Occurrence> {
  const inspected = getInspectedFile(compilation, path);
  if (inspected === undefined) return;
  for (const source of [findCoreOccurrences, findSyntaxOccurrences, findTypeOccurrences])
    yield* source(inspected);
}

function getInspectedFile(
  { packages, texts, typedFiles }: Compilation,
  path: string,
): InspectedFile | undefined {
  const file = typedFiles.get(path);
  const text = texts.get(path);
  if (file === undefined || text === undefined) return undefined;
  const packageEntries = [...packages, file.checked].map((it) => [it.resolved.name, it] as const);
  return { file, text, packages: new Map(packageEntries), texts };
}

function isBetterMatch(
  candidate: Occurrence,
  best: Occurrence | undefined,
  offset: number,
): boolean {
  const { region, type } = candidate;
  if (type === undefined || offset < region.start || offset > region.end) return false;
  if (best === undefined) return true;
  const bestRank = rankOccurrence(best, offset);
  const difference = rankOccurrence(candidate, offset).map(
    (rank, index) => rank - (bestRank[index] ?? 0),
  );
  return (difference.find((it) => it !== 0) ?? 0) > 0;
}

/**
 * Ranks an occurrence. In order of priority, it prefers an occurrence that does not end at the cursor, that is
 * narrower, that has a name, and whose type at this use is known.
 */
function rankOccurrence(
  { region, name, typeAtUse }: Occurrence,
  offset: number,
): readonly number[] {
  return [
    Number(offset < region.end),
    region.start - region.end,
    Number(name !== ""),
    Number(typeAtUse !== undefined),
  ];
}

function toInspection(
  { kind, name, region, typeAtUse, definition }: Occurrence,
  type: Type,
  aliases: readonly Alias[],
): Inspection {
  const formatWithAliases = (it: Type): string => formatType(foldAliases(it, aliases));
  const text = formatWithAliases(type);
  const expanded = formatType(type);
  const useText = typeAtUse === undefined ? text : formatWithAliases(typeAtUse);
  return {
    kind,
    name,
    region,
    type: text,
    here: useText === text ? null : useText,
    expanded: expanded === text ? null : expanded,
    definition: definition() ?? null,
  };
}
