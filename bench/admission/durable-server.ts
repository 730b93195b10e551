import pg from "pg";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { MissingRequirementError } from "../harness/definition.ts";
import { withNetwork } from "./network.ts";

/** The sizes of the baseline's connection pools. The fastest depends on the workload: on a hot account, fewer wait less. */
const poolSizes = [1, 4, 16];

/** Runs `work` on a new server whose commits are durable, with a pool of each size, smallest first, and the server's URL. */
export async function withDurableServer<Result>(
  work: (pools: readonly pg.Pool[], url: string) => Promise<Result>,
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
  const connectTo = (url: string) => withPools(url, work);
  try {
    return await (hasNetwork ? withNetwork(server.url(), connectTo) : connectTo(server.url()));
  } finally {
    await server.stop();
  }
}

async function withPools<Result>(
  url: string,
  work: (pools: readonly pg.Pool[], url: string) => Promise<Result>,
): Promise<Result> {
  // The server may stop before a pool has disconnected, so connection errors are ignored.
  const pools = poolSizes.map((max) =>
    new pg.Pool({ connectionString: url, max, idleTimeoutMillis: 0 }).on("error", () => undefined),
  );
  try {
    return await work(pools, url);
  } finally {
    await Promise.all(pools.map((pool) => pool.end()));
  }
}
