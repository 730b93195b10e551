import { cacheEmptyCluster } from "./empty-cluster.ts";

// A program that writes a freshly initialized PostgreSQL cluster to stdout as a tar. Start it with only TZ=UTC in its
// environment. The result is cached, since it depends only on PGlite, Node and this directory. Reinstalling the
// packages clears the cache.

/**
 * The template databases and the write-ahead log that initdb leaves behind are two thirds of a cluster. Nothing here
 * uses the templates, and the log covers only completed work.
 */
const shrinkStatements = [
  "alter database template0 is_template false",
  "drop database template0",
  "alter database template1 is_template false",
  "drop database template1",
  "set wal_recycle = off",
  "vacuum full",
  "vacuum freeze analyze",
  "checkpoint",
  "select pg_switch_wal()",
  "checkpoint",
  "select pg_switch_wal()",
  "checkpoint",
];

process.stdout.write(await cacheEmptyCluster(createCluster), () => process.exit(0));

async function createCluster(): Promise<Uint8Array> {
  await import("./freeze-clock.ts");
  const { PGlite } = await import("@electric-sql/pglite");
  // PostgreSQL clears its buffers and its per-connection memory at each start, and PGlite has only one connection.
  // In-memory files are as fast to read as buffers.
  const settings = ["shared_buffers=8MB", "max_connections=5"].map((setting) => `--set=${setting}`);
  const engine = await PGlite.create({ initDbStartParams: ["--wal-segsize=1", ...settings] });
  for (const statement of shrinkStatements) await engine.exec(statement);
  const tar = await engine.dumpDataDir("none");
  return new Uint8Array(await tar.arrayBuffer());
}
