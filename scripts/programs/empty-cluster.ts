import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { cached, sources } from "../cache.ts";
import { inRoot } from "../paths.ts";

/** Returns an empty PGlite cluster as a tar. It starts a process only when none is kept. */
export function emptyClusterTar(): Promise<Buffer> {
  return keptOr(async () => {
    const program = inRoot("scripts", "programs", "print-empty-cluster.ts");
    // NODE_OPTIONS carries the TypeScript loader, where Node needs one.
    const env = { TZ: "UTC", NODE_OPTIONS: process.env["NODE_OPTIONS"] };
    const options = { env, encoding: "buffer", maxBuffer: 2 ** 26 } as const;
    return (await promisify(execFile)(process.execPath, [program], options)).stdout;
  });
}

/** Returns the cluster that is kept, or else keeps the one that `make` gives. */
export function keptOr(make: () => Promise<Uint8Array>): Promise<Buffer> {
  const inputs = [
    readFileSync(inRoot("node_modules/@electric-sql/pglite/package.json")),
    ...sources("scripts/programs/{print-empty-cluster,stand-still}.ts"),
  ];
  return cached(inputs, make);
}
