import { migrationSources } from "../migrations/sources.ts";
import { done } from "../outcome.ts";
import { findWords, mayNotMigrateWords, migrationWords } from "../report/database-words.ts";
import type { Database } from "../store/database.ts";
import { findLedger } from "../store/find-ledger.ts";
import { migrate as migrateDatabase } from "../store/migrate.ts";
import { SQL_STATE, sqlStateOf } from "../store/sql-state.ts";
import type { Client, Ledger, LedgerLocation, Result } from "../types.ts";
import { answer, failed, keep, placeOf } from "./result.ts";

/**
 * Opens an existing ledger without migrating it, or a new one in memory.
 *
 *     const opened = await open({ server: "postgres://shop@db.example/ledger" });
 *     if (!opened.ok) throw new Error(opened.problem.message);
 *     const ledger = opened.value;
 */
export async function open(where: LedgerLocation): Promise<Result<Ledger>> {
  const isNew = "memory" in where;
  const opened = await openAt(where, isNew ? "make" : "read");
  if (!opened.ok) return opened;
  const database = opened.value;
  const ready = isNew ? await migrateIn(database, where) : await findIn(database, where);
  if (!ready.ok) {
    await database.close();
    return ready;
  }
  const ledger: Ledger = { close: () => database.close() };
  keep(ledger, database);
  return done(ledger);
}

/**
 * Joins the open transaction on your connection: writes to this ledger commit or roll back with it. You keep
 * ownership of the connection.
 *
 *     await client.query("begin");
 *     orThrow(await add(await join(client), { title: "Toner", amount: "30 EUR", paid: "Asha" }, now()));
 *     await client.query("commit");
 */
export async function join(client: Client): Promise<Ledger> {
  const { joining } = await import("../store/postgres.ts");
  const ledger: Ledger = { close: async () => undefined };
  keep(ledger, joining(client));
  return ledger;
}

/**
 * Creates a ledger or upgrades it to the newest schema, as its owner. Returns the names of the applied
 * migrations.
 *
 *     await migrate({ folder: "trip" }); // { ok: true, value: ["0001_journals_and_postings.sql", …] }
 */
export async function migrate(where: LedgerLocation): Promise<Result<readonly string[]>> {
  const opened = await openAt(where, "make");
  if (!opened.ok) return opened;
  try {
    return await migrateIn(opened.value, where);
  } finally {
    await opened.value.close();
  }
}

async function openAt(where: LedgerLocation, use: "read" | "make"): Promise<Result<Database>> {
  if ("memory" in where) {
    const { openPglite } = await import("../store/pglite.ts");
    return done(await openPglite());
  }
  // Loaded on demand, because it needs Node.
  const { openPlace } = await import("../commands/open-place.ts");
  const place = "server" in where ? { database: where.server } : { data: where.folder };
  const opened = await openPlace(place, use);
  if (opened.ok) return opened;
  return failed(opened.problem.code, opened.problem.message, placeOf(where));
}

async function findIn(database: Database, where: LedgerLocation): Promise<Result<unknown>> {
  return answer(where, async () => {
    const found = await findLedger(database, migrationSources);
    return found.ok ? found : failed(found.problem.code, findWords(found.problem), placeOf(where));
  });
}

async function migrateIn(
  database: Database,
  where: LedgerLocation,
): Promise<Result<readonly string[]>> {
  return answer(where, async () => {
    try {
      const migrated = await migrateDatabase(database, migrationSources);
      if (migrated.ok) return migrated;
      return failed(migrated.problem.code, migrationWords(migrated.problem), placeOf(where));
    } catch (error) {
      if (!(error instanceof Error) || sqlStateOf(error) !== SQL_STATE.notPermitted) throw error;
      return failed("not_permitted", mayNotMigrateWords(error.message), placeOf(where));
    }
  });
}
