import { migrationSources } from "../../ledger/migrations/sources.ts";
import type { Database } from "../../ledger/store/database.ts";
import { migrate } from "../../ledger/store/migrate.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { type Found, Missing } from "../harness/part.ts";

export type BenchServer = { readonly ledger: Database; readonly url: string };

/**
 * Measures on a new server, with commits that reach the disk and an empty ledger on it. Throws
 * `Missing` without PostgreSQL.
 */
export async function onServer(
  measure: (server: BenchServer) => Promise<Found>,
  find: typeof listInstallations = listInstallations,
): Promise<Found> {
  const [installation] = await find();
  if (installation === undefined) throw new Missing("no-server");
  const server = await startServer(installation, {
    settings: {
      fsync: "on",
      full_page_writes: "on",
      shared_buffers: "1GB",
      // Segments are made once and used again, as on a server that has run for a while.
      min_wal_size: "1GB",
      max_wal_size: "4GB",
    },
  });
  const ledger = await openPostgres(server.url());
  try {
    await mustMigrate(ledger);
    return await measure({ ledger, url: server.url() });
  } finally {
    await ledger.close();
    await server.stop();
  }
}

/** Makes an empty ledger. Throws when it cannot. */
async function mustMigrate(database: Database): Promise<void> {
  const migrated = await migrate(database, migrationSources);
  if (!migrated.ok) throw new Error(migrated.problem.code);
}
