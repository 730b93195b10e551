import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { mkdir, rename, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import path from "node:path";
import { fileURLToPath } from "node:url";

// A program, started with nothing but the time zone UTC: writes a PostgreSQL cluster, as initdb makes one, to
// standard output as a tar. It is made once and kept, since it depends on nothing but the engine, Node and
// this folder; installing the packages anew clears it.

const require = createRequire(import.meta.url);
const kept = fileURLToPath(new URL("../../node_modules/.cache/evenly-cluster", import.meta.url));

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

const file = path.join(kept, `${keyOfCluster()}.tar`);
if (!existsSync(file)) await keep(await makeCluster());
process.stdout.write(readFileSync(file), () => process.exit(0));

function keyOfCluster(): string {
  const key = createHash("sha256").update(process.version);
  const engine = require.resolve("@electric-sql/pglite");
  for (const name of [
    engine,
    path.join(engine, "../pglite.wasm"),
    fileURLToPath(import.meta.url),
    fileURLToPath(new URL("stand-still.ts", import.meta.url)),
  ]) {
    key.update(readFileSync(name));
  }
  return key.digest("hex").slice(0, 16);
}

async function makeCluster(): Promise<Uint8Array> {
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

/** Writes the cluster atomically, since another process may be looking for it. */
async function keep(cluster: Uint8Array): Promise<void> {
  await mkdir(kept, { recursive: true });
  const unfinished = `${file}.${process.pid}`;
  await writeFile(unfinished, cluster);
  await rename(unfinished, file);
}
