import { type Result, success } from "@receipts/formats/result.ts";
import type { Database } from "./database.ts";
import { OLDEST_WRITABLE_MIGRATION } from "./find-ledger.ts";
import { type Migration, type MigrationProblem, migrate } from "./migrate.ts";
import { getSqlState, SQL_STATE } from "./sql-state.ts";

/** The reason why a ledger that works without its newest migrations did not get them. */
export type Postponement =
  /**
   * The server refused the migration. `obstacle` is a timeout or a name conflict. Without it, the role may not migrate,
   * or the server is read-only.
   */
  | { readonly code: "denied"; readonly serverMessage: string; readonly obstacle?: Error }
  /** Other transactions held the ledger's tables at every attempt. */
  | { readonly code: "busy" };

type Upgrade = {
  /** The names of the migrations that were applied. */
  readonly applied: readonly string[];
  readonly postponed?: Postponement;
};

/** The number of attempts to lock a ledger's tables, which take about a minute. Then the upgrade is postponed. */
const lockAttemptsMax = 40;

/** The time between two attempts, in which the writers catch up. */
const PAUSE_MS = 1000;

/** Applies all pending migrations to a ledger that may be in use, and retries while its tables are locked. */
export async function upgradeLedger(
  database: Database,
  migrations: readonly Migration[],
  {
    onRetry,
    attempts = lockAttemptsMax,
  }: { readonly onRetry?: () => void; readonly attempts?: number } = {},
): Promise<Result<Upgrade, MigrationProblem>> {
  for (let attempt = 1; ; attempt += 1) {
    const outcome = await migrate(database, migrations).catch(toPostponement);
    if ("ok" in outcome) return outcome.ok ? success({ applied: outcome.value }) : outcome;
    if (outcome.code === "denied" || attempt >= attempts) {
      // This throws again if the ledger cannot work without a migration.
      const required = await migrate(database, migrations, OLDEST_WRITABLE_MIGRATION);
      if (!required.ok) return required;
      const applied = required.value;
      // A new ledger gets every migration, so nothing remains.
      const isComplete = applied.length === migrations.length;
      return success(isComplete ? { applied } : { applied, postponed: outcome });
    }
    onRetry?.();
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}

/** Returns whether a migration failed because another object has the name of one that it creates. */
export function isNameConflict(error: unknown): boolean {
  const state = getSqlState(error);
  return state === SQL_STATE.duplicateRelation || state === SQL_STATE.duplicateFunction;
}

/** Rethrows an error that is no reason to postpone. */
function toPostponement(error: unknown): Postponement {
  const state = getSqlState(error);
  if (state === SQL_STATE.lockNotAvailable) return { code: "busy" };
  if (!(error instanceof Error)) throw error;
  if (state === SQL_STATE.canceled || isNameConflict(error))
    return { code: "denied", serverMessage: error.message, obstacle: error };
  if (state !== SQL_STATE.notPermitted && state !== SQL_STATE.readOnly) throw error;
  return { code: "denied", serverMessage: error.message };
}
