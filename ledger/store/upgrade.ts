import { type Result, success } from "@receipts/formats/result.ts";
import type { Database } from "./database.ts";
import { OLDEST_WRITABLE_MIGRATION } from "./find-ledger.ts";
import { type Migration, type MigrationProblem, migrate } from "./migrate.ts";
import { getSqlState, SQL_STATE } from "./sql-state.ts";

/** The reason why a ledger that works without its newest migrations did not get them. */
export type Postponement =
  /** Other transactions held the ledger's tables until the time was up. */
  | { readonly code: "busy" }
  /** The role may not migrate. */
  | { readonly code: "not_permitted"; readonly error: Error }
  /** The server accepts no writes, such as a standby. */
  | { readonly code: "read_only"; readonly error: Error }
  /** A statement timeout or an administrator ended a statement. */
  | { readonly code: "canceled"; readonly error: Error }
  /** Another object has the name of one that a migration creates. */
  | { readonly code: "name_conflict"; readonly error: Error };

type Upgrade = {
  /** The names of the migrations that were applied. */
  readonly applied: readonly string[];
  readonly postponed?: Postponement;
};

type UpgradeOptions = {
  readonly onRetry?: () => void;
  /** Once it is aborted, no further attempt to lock the tables starts. */
  readonly deadline?: AbortSignal;
};

/** How long to try to lock a ledger's tables. Then the upgrade is postponed. */
const lockSecondsMax = 60;

/** The time between two attempts, in which the writers catch up. */
const PAUSE_MS = 1000;

/** Applies all pending migrations to a ledger that may be in use, and retries while its tables are locked. */
export async function upgradeLedger(
  database: Database,
  migrations: readonly Migration[],
  { onRetry, deadline = AbortSignal.timeout(lockSecondsMax * 1000) }: UpgradeOptions = {},
): Promise<Result<Upgrade, MigrationProblem>> {
  for (;;) {
    try {
      const migrated = await migrate(database, migrations, { deadline });
      return migrated.ok ? success({ applied: migrated.value }) : migrated;
    } catch (error) {
      const reason = toPostponement(error, deadline);
      if (reason === undefined) throw error;
      if (reason.code !== "busy" || deadline.aborted) return postpone(database, migrations, reason);
    }
    onRetry?.();
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}

/** Returns undefined for an error that is no reason to postpone. */
function toPostponement(error: unknown, deadline: AbortSignal): Postponement | undefined {
  if (deadline.aborted && error === deadline.reason) return { code: "busy" };
  if (!(error instanceof Error)) return undefined;
  switch (getSqlState(error)) {
    case SQL_STATE.lockNotAvailable:
      return { code: "busy" };
    case SQL_STATE.notPermitted:
      return { code: "not_permitted", error };
    case SQL_STATE.readOnly:
      return { code: "read_only", error };
    case SQL_STATE.canceled:
      return { code: "canceled", error };
    case SQL_STATE.duplicateRelation:
    case SQL_STATE.duplicateFunction:
      return { code: "name_conflict", error };
    default:
      return undefined;
  }
}

/** Applies only the migrations without which the ledger cannot work. Throws if the server refuses these too. */
async function postpone(
  database: Database,
  migrations: readonly Migration[],
  postponed: Postponement,
): Promise<Result<Upgrade, MigrationProblem>> {
  const required = await migrate(database, migrations, { upTo: OLDEST_WRITABLE_MIGRATION });
  if (!required.ok) return required;
  const applied = required.value;
  // A new ledger gets every migration, so nothing remains.
  return success(applied.length === migrations.length ? { applied } : { applied, postponed });
}
