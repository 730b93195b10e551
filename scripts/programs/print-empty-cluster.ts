import { setFlagsFromString } from "node:v8";
import { keptOr } from "./empty-cluster.ts";

// A program, started with nothing but the time zone UTC: writes a PostgreSQL cluster, as initdb makes one, to
// standard output as a tar. It is made once and kept, since it depends on nothing but the engine, Node and
// this folder; installing the packages anew clears it.

/**
 * The template databases, and the write-ahead log that initdb leaves behind, are two thirds of a
 * cluster. Nothing is created from the templates here, and the log is of things long done.
 */
const shrinking = [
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

process.stdout.write(await keptOr(makeCluster), () => process.exit(0));

async function makeCluster(): Promise<Uint8Array> {
  setFlagsFromString("--no-wasm-tier-up");
  setFlagsFromString("--no-wasm-dynamic-tiering");
  await import("./stand-still.ts");
  const { PGlite } = await import("@electric-sql/pglite");
  // The engine clears its buffers at each start, and what it keeps for each connection: it has one. Files in
  // memory are read as soon as buffers.
  const settings = ["shared_buffers=8MB", "max_connections=5"].map((setting) => `--set=${setting}`);
  const engine = await PGlite.create({ initDbStartParams: ["--wal-segsize=1", ...settings] });
  for (const statement of shrinking) await engine.exec(statement);
  const tar = await engine.dumpDataDir("none");
  return new Uint8Array(await tar.arrayBuffer());
}
