import type { ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import type { EngineFiles } from "../store/pglite.ts";
import type { StartStep } from "../store/start-migrated.ts";
import { startMigrated } from "../store/start-migrated.ts";
import type { SingleConnectionExecution } from "./execute-single-connection.ts";
import { executeOnSingleConnection } from "./execute-single-connection.ts";
import type { RunStatement } from "./scenario-database.ts";

export type { SingleConnectionExecution } from "./execute-single-connection.ts";

/** PostgreSQL in this process or page, for schedules that need only one connection. */
export type SingleConnection = {
  /** Runs `executeOnSingleConnection` in a new schema. Calls must not overlap. */
  readonly execute: (
    database: ScenarioDatabase,
    schedule: Parameters<typeof executeOnSingleConnection>[2],
  ) => Promise<SingleConnectionExecution>;
  readonly close: () => Promise<void>;
};

/** Starts and migrates PGlite. `from` has PGlite's preloaded files, as in `openPglite`. */
export async function openSingleConnection({
  from,
  progress = () => undefined,
}: {
  readonly from?: EngineFiles;
  readonly progress?: (step: StartStep) => void;
} = {}): Promise<SingleConnection> {
  const engine = await startMigrated({ from, progress });
  const run: RunStatement = async (sql) => {
    const { rows } = await engine.query<unknown[]>(sql, [], { rowMode: "array" });
    const value = rows[0]?.[0];
    return typeof value === "string" ? value : undefined;
  };
  let scheduleCount = 0;
  return {
    execute: (database, schedule) => {
      scheduleCount += 1;
      return executeOnSingleConnection(run, database, schedule, `schedule_${scheduleCount}`);
    },
    close: () => engine.close(),
  };
}
