import { migrationSources } from "../../ledger/migrations/sources.ts";
import type { Database } from "../../ledger/store/database.ts";
import { migrate } from "../../ledger/store/migrate.ts";
import { openPostgres } from "../../ledger/store/postgres.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { type Measurements, MissingRequirementError } from "../harness/definition.ts";

export type BenchServer = { readonly ledger: Database; readonly url: string };

/**
 * Runs a measurement on a new server with durable commits and an empty ledger. Throws `MissingRequirementError` if
 * PostgreSQL is not installed.
 */
export async function withLedgerServer(
  measure: (server: BenchServer) => Promise<Measurements>,
  findInstallations: typeof listInstallations = listInstallations,
): Promise<Measurements> {
  const [installation] = await findInstallations();
  if (installation === undefined) throw new MissingRequirementError("no-server");
  const server = await startServer(installation, {
    settings: {
      fsync: "on",
      full_page_writes: "on",
      shared_buffers: "1GB",
      // WAL segments are created once and recycled, as on a server that has been running for a while.
      min_wal_size: "1GB",
      max_wal_size: "4GB",
    },
  });
  const ledger = await openPostgres(server.url());
  try {
    await migrateOrThrow(ledger);
    return await measure({ ledger, url: server.url() });
  } finally {
    await ledger.close();
    await server.stop();
  }
}

/** Creates an empty ledger. Throws if the migration fails. */
async function migrateOrThrow(database: Database): Promise<void> {
  const migrated = await migrate(database, migrationSources);
  if (!migrated.ok) throw new Error(migrated.error.code);
}
