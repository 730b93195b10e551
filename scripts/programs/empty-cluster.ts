import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { cached, readSources } from "../common/cache.ts";
import { inRoot } from "../common/paths.ts";

/** Returns a tar archive of an empty PGlite cluster. On a cache miss, starts a process that creates it. */
export function getEmptyClusterTar(): Promise<Buffer> {
  return cacheEmptyCluster(async () => {
    const program = inRoot("scripts", "programs", "print-empty-cluster.ts");
    const options = { env: { TZ: "UTC" }, encoding: "buffer", maxBuffer: 2 ** 26 } as const;
    const args = ["--liftoff-only", program];
    return (await promisify(execFile)(process.execPath, args, options)).stdout;
  });
}

/** Returns the cached cluster, or caches the one that `create` returns. */
export function cacheEmptyCluster(create: () => Promise<Uint8Array>): Promise<Buffer> {
  const inputs = [
    readFileSync(inRoot("node_modules/@electric-sql/pglite/package.json")),
    ...readSources("scripts/programs/{print-empty-cluster,freeze-clock}.ts"),
  ];
  return cached(inputs, create);
}
