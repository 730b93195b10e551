import { createHash, randomUUID } from "node:crypto";
import { mkdir, readFile, rename, writeFile } from "node:fs/promises";
import path from "node:path";

/** Returns the bytes that `make` gave for these inputs, and calls it only when none are kept. */
export type Cache = (
  inputs: Iterable<string | Uint8Array>,
  make: () => Uint8Array | Promise<Uint8Array>,
) => Promise<Buffer>;

/**
 * Opens a cache that keeps each entry as a file in `folder`, named by the digest of Node's version and the
 * inputs. The caller lists everything that the bytes depend on. Several processes may share the folder.
 */
export function cacheIn(folder: string): Cache {
  return async (inputs, make) => {
    const key = createHash("sha256").update(process.version);
    for (const input of inputs) key.update(`\n${Buffer.byteLength(input)}\n`).update(input);
    const file = path.join(folder, key.digest("hex"));
    const kept = await readFile(file).catch(() => undefined);
    if (kept !== undefined) return kept;
    const made = Buffer.from(await make());
    const unfinished = `${file}.${randomUUID()}`;
    await mkdir(folder, { recursive: true });
    await writeFile(unfinished, made);
    await rename(unfinished, file);
    return made;
  };
}
