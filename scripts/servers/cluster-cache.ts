import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  statSync,
} from "node:fs";
import { join } from "node:path";
import type { Installation } from "@receipts/postgres/installations.ts";
import type { ServerDirectory } from "@receipts/postgres/temporary-server.ts";

/** Reinstalling the packages clears this cache. */
const cacheDirectory = join(import.meta.dirname, "../../node_modules/.cache/postgres-clusters");

/**
 * Returns the path of a tar archive of an empty cluster for this PostgreSQL installation. On a cache miss, `create`
 * initializes the cluster and returns its directory. The cluster is cached because `initdb` takes four times as long
 * as unpacking its output.
 */
export async function getCachedCluster(
  { initdb, postgres }: Installation,
  create: () => Promise<ServerDirectory>,
): Promise<string> {
  // The launcher's source is part of the cache key, because it contains the options of initdb.
  const launcher = join(import.meta.dirname, "../../lib/postgres/temporary-server.ts");
  const key = createHash("sha256").update(readFileSync(launcher));
  for (const program of [initdb, postgres]) {
    const { size, mtimeMs } = statSync(program);
    key.update(`${program} ${size} ${mtimeMs}\n`);
  }
  const file = join(cacheDirectory, `${key.digest("hex").slice(0, 16)}.tar`);
  if (existsSync(file)) return file;
  const { dataDirectory, remove } = await create();
  try {
    mkdirSync(cacheDirectory, { recursive: true });
    // Write the file atomically, since other tests may be looking for it.
    const temporaryFile = `${file}.${process.pid}`;
    const output = openSync(temporaryFile, "w");
    const { status, stderr } = spawnSync("tar", ["-C", dataDirectory, "-c", "."], {
      stdio: ["ignore", output, "pipe"],
      encoding: "utf8",
    });
    closeSync(output);
    if (status !== 0) throw new Error(`tar: ${stderr}`);
    renameSync(temporaryFile, file);
  } finally {
    remove();
  }
  return file;
}
