import { compiled } from "../bosatsu/inspect/inspect-sources.ts";
import { usesOf } from "../bosatsu/inspect/uses.ts";
import type { Source, SourceLocation } from "../bosatsu/tree/source.ts";
import { type Project, programsAround, textOf } from "./project.ts";

/** Returns the programs that may use a definition, which was reached from `file`. */
export function programsUsing(
  project: Project,
  definition: SourceLocation,
  file: string,
): readonly (readonly Source[])[] {
  const isInLibrary = textOf(project, definition.path) === undefined;
  return programsAround(project, isInLibrary ? file : definition.path);
}

/** Returns a definition and all its uses. */
export function referencesTo(
  project: Project,
  definition: SourceLocation,
  file: string,
): readonly SourceLocation[] {
  const programs = programsUsing(project, definition, file);
  return distinct(programs.flatMap((sources) => usesOf(compiled(sources), definition)));
}

/** Removes the duplicates that arise where programs share a file. */
export function distinct<Found extends SourceLocation>(places: readonly Found[]): readonly Found[] {
  return [...new Map(places.map((it) => [`${it.region.start} ${it.path}`, it])).values()];
}
