import { mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { PGlite } from "@electric-sql/pglite";
import { unpackTar } from "modern-tar";
import { emptyCluster } from "../empty-cluster.ts";
import { flushAncestors, flushDirectory, flushFile } from "./flush.ts";
import { findClusterEntry, STAGING_DIRECTORY, VERSION_FILE } from "./layout.ts";

/**
 * Creates an empty cluster in a directory that has none, or finishes an interrupted creation. The cluster is staged and
 * then moved into place, so no file outside the staging directory is ever overwritten.
 */
export async function createCluster(directory: string): Promise<void> {
  const staging = join(directory, STAGING_DIRECTORY);
  if (findClusterEntry(directory) === undefined) await stageCluster(staging);
  const move = (names: readonly string[]) => {
    for (const name of names) renameSync(join(staging, name), join(directory, name));
    flushDirectory(directory);
  };
  move(readdirSync(staging).filter((name) => name !== VERSION_FILE));
  // The version file completes the creation.
  move([VERSION_FILE]);
  rmdirSync(staging);
  flushAncestors(directory);
}

async function stageCluster(staging: string): Promise<void> {
  const archive = await (emptyCluster ?? runInitdb)();
  const entries = await unpackTar(await archive.arrayBuffer());
  rmSync(staging, { recursive: true, force: true });
  mkdirSync(staging);
  for (const { header, data = "" } of entries) {
    if (header.type === "directory") mkdirSync(join(staging, header.name));
    else writeFileSync(join(staging, header.name), data);
  }
  for (const { header } of entries) {
    const flush = header.type === "directory" ? flushDirectory : flushFile;
    flush(join(staging, header.name));
  }
  flushDirectory(staging);
  flushDirectory(dirname(staging));
}

async function runInitdb(): Promise<Blob> {
  const engine = await PGlite.create();
  return engine.dumpDataDir("none").finally(() => engine.close());
}
