import { compileCached } from "../bosatsu/inspect/inspect-sources.ts";
import { findUses } from "../bosatsu/inspect/uses.ts";
import type { Source, SourceLocation } from "../bosatsu/tree/source.ts";
import { type EditorProject, findRelatedPrograms, getText } from "./project.ts";

/** Returns the programs that may use a definition. `file` is the file in which the user looked the definition up. */
export function findProgramsUsing(
  project: EditorProject,
  definition: SourceLocation,
  file: string,
): readonly (readonly Source[])[] {
  const isInLibrary = getText(project, definition.path) === undefined;
  return findRelatedPrograms(project, isInLibrary ? file : definition.path);
}

/** Returns a definition and all its uses. */
export function findReferences(
  project: EditorProject,
  definition: SourceLocation,
  file: string,
): readonly SourceLocation[] {
  const programs = findProgramsUsing(project, definition, file);
  return dedupeLocations(
    programs.flatMap((sources) => findUses(compileCached(sources), definition)),
  );
}

/** Removes the duplicates that arise where programs share a file. */
export function dedupeLocations<Item extends SourceLocation>(
  locations: readonly Item[],
): readonly Item[] {
  return [...new Map(locations.map((it) => [`${it.region.start} ${it.path}`, it])).values()];
}
