import pg from "pg";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { MissingRequirementError } from "../harness/definition.ts";
import { withNetwork } from "./network.ts";

/** The size of the baseline's connection pool. More connections lower its throughput. */
export const poolSizeMax = 16;

/** Runs `work` on a new server whose commits are durable, with a pool for the baseline and the server's URL. */
export async function withDurableServer<Result>(
  work: (pool: pg.Pool, url: string) => Promise<Result>,
  hasNetwork = false,
): Promise<Result> {
  const [installation] = await listInstallations();
  if (installation === undefined) throw new MissingRequirementError("no-server");
  const durableSettings = {
    fsync: "on",
    full_page_writes: "on",
    min_wal_size: "1GB",
    max_wal_size: "4GB",
  };
  const server = await startServer(installation, { settings: durableSettings });
  const connectTo = (url: string) => withPool(url, work);
  try {
    return await (hasNetwork ? withNetwork(server.url(), connectTo) : connectTo(server.url()));
  } finally {
    await server.stop();
  }
}

async function withPool<Result>(
  url: string,
  work: (pool: pg.Pool, url: string) => Promise<Result>,
): Promise<Result> {
  const pool = new pg.Pool({ connectionString: url, max: poolSizeMax });
  // The server may stop before the pool has disconnected, so connection errors are ignored.
  pool.on("error", () => undefined);
  try {
    return await work(pool, url);
  } finally {
    await pool.end();
  }
}
