import type { Run } from "../engine/manifest.ts";

// The values of a run's `requires` field that this site can provide.

/** A running PostgreSQL server, reachable through `PGHOST`. */
export const postgresServer = "postgres";

/** PostgreSQL's programs on `PATH`, for a run that starts its own server. */
export const postgresPrograms = "postgres-programs";

/** A package on `NODE_PATH`, written `npm:NAME@VERSION`. */
export type NpmRequirement = { readonly name: string; readonly version: string };

/** Returns whether a run needs PostgreSQL to be installed. */
export function needsPostgres({
  requires,
  command,
}: Pick<Run, "requires"> & Partial<Pick<Run, "command">>): boolean {
  // The driver of psql cells starts a server of its own.
  if (command?.includes("run_cells.sh")) return true;
  return requires.includes(postgresServer) || requires.includes(postgresPrograms);
}

/** Returns the package that an entry of `requires` names, if it names one. */
export function parseNpmRequirement(entry: string): NpmRequirement | undefined {
  const [, name, version] = /^npm:((?:@\w[\w.-]*\/)?\w[\w.-]*)@(\d[\w.-]*)$/.exec(entry) ?? [];
  return name === undefined || version === undefined ? undefined : { name, version };
}

/** Returns the packages that a run requires. */
export function getNpmRequirements({ requires }: Pick<Run, "requires">): readonly NpmRequirement[] {
  return requires.flatMap((entry) => parseNpmRequirement(entry) ?? []);
}
