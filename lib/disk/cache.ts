import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { replaceFiles } from "./write.ts";

/** Returns the cached bytes for these inputs, and calls `compute` only on a cache miss. */
export type DiskCache = (
  inputs: Iterable<string | Uint8Array>,
  compute: () => Uint8Array | Promise<Uint8Array>,
) => Promise<Buffer>;

/**
 * Opens a cache that stores each entry as a file in `directory`, named by the digest of Node's version and the inputs.
 * The caller lists everything that the bytes depend on. Several processes may share the directory.
 */
export function openDiskCache(directory: string): DiskCache {
  return async (inputs, compute) => {
    const key = createHash("sha256").update(process.version);
    for (const input of inputs) key.update(`\n${Buffer.byteLength(input)}\n`).update(input);
    const name = key.digest("hex");
    const cached = await readFile(path.join(directory, name)).catch(() => undefined);
    if (cached !== undefined) return cached;
    const bytes = Buffer.from(await compute());
    replaceFiles(directory, [[name, bytes]]);
    return bytes;
  };
}
