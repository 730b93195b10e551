import pg from "pg";

/** Opens a plain `pg` pool that uses none of the ledger's code, as a baseline for benchmarks. */
export function createBarePool(url: string): pg.Pool {
  const pool = new pg.Pool({ connectionString: url, max: 20 });
  // The server may stop before an idle connection has closed.
  return pool.on("error", () => undefined);
}
