import pg from "pg";

/** Opens a pool of the ledger's driver without any of the ledger's code, for a benchmark's reference. */
export function createBarePool(url: string): pg.Pool {
  const pool = new pg.Pool({ connectionString: url, max: 20 });
  // The server may stop before an idle connection has closed.
  return pool.on("error", () => undefined);
}
