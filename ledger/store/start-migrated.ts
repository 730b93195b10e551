import type { PGlite } from "@electric-sql/pglite";
import { migrationSources } from "../migrations/sources.ts";
import { migrate } from "./migrate.ts";
import type { EngineFiles } from "./pglite.ts";
import { createPgliteDatabase, startPglite } from "./pglite.ts";

/** The current phase, for a progress display. */
export type StartStep = "starting" | "migrating";

/**
 * Starts and migrates PGlite. `from` has PGlite's preloaded files, as in `openPglite`. Throws if
 * the database's migration history does not match this version's migrations.
 */
export async function startMigrated({
  from,
  progress,
}: {
  readonly from: EngineFiles | undefined;
  readonly progress: (step: StartStep) => void;
}): Promise<PGlite> {
  progress("starting");
  const engine = await startPglite(from);
  progress("migrating");
  const migrated = await migrate(createPgliteDatabase(engine), migrationSources);
  if (migrated.ok) return engine;
  await engine.close();
  throw new Error(`${migrated.error.code}: ${migrated.error.name}`);
}
