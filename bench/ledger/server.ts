import { type Ledger, migrate, open, orThrow } from "evenly";
import pg from "pg";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { type Measurements, MissingRequirementError } from "../harness/definition.ts";

export type BenchServer = {
  readonly ledger: Ledger;
  /** Plain connections of the superuser, for baselines and for preparing data. */
  readonly pool: pg.Pool;
  readonly url: string;
};

/** The size of evenly's own pool. */
const poolSize = 20;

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
  const url = server.url();
  // The server may stop before an idle connection has closed.
  const pool = new pg.Pool({ connectionString: url, max: poolSize }).on("error", () => undefined);
  try {
    orThrow(await migrate({ server: url }));
    const ledger = orThrow(await open({ server: url }));
    return await measure({ ledger, pool, url }).finally(() => ledger.close());
  } finally {
    await pool.end();
    await server.stop();
  }
}
