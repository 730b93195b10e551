import { globSync, readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { type DiskCache, openDiskCache } from "@receipts/disk/cache.ts";
import { inRoot } from "./paths.ts";

/**
 * Returns the cached value for a list of inputs, or computes and stores it. It is used for expensive values other than
 * run results. `npm ci` clears the cache, so a deploy starts with an empty one.
 */
export const cached = openDiskCache(inRoot("node_modules", ".cache", "receipts"));

class InputsChangedError extends Error {}

/**
 * Works like `cached`, for a `compute` function that reads its own files. Retries if a file changed in the meantime,
 * so that a value is never cached under inputs that did not produce it.
 */
export async function cacheWithStableInputs(
  readInputs: () => readonly (string | Buffer)[],
  compute: () => Promise<Uint8Array>,
  cache: DiskCache = cached,
): Promise<Buffer> {
  const inputs = readInputs();
  try {
    return await cache(inputs, async () => {
      const value = await compute();
      if (!isDeepStrictEqual(readInputs(), inputs)) throw new InputsChangedError();
      return value;
    });
  } catch (error) {
    if (error instanceof InputsChangedError)
      return cacheWithStableInputs(readInputs, compute, cache);
    throw error;
  }
}

/** Returns the name and bytes of every non-test file that matches the patterns, as inputs for `cached`. */
export function readSources(...patterns: readonly string[]): readonly (string | Buffer)[] {
  const exclude = (name: string) => /(?:^|\/)node_modules$|\.test\.ts$/.test(name);
  const names = globSync(patterns, { cwd: inRoot(), exclude }).sort();
  return names.flatMap((name) => [name, readFileSync(inRoot(name))]);
}
