import { globSync, readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import { type Cache, cacheIn } from "@receipts/disk/cache.ts";
import { inRoot } from "./paths.ts";

/** Keeps what is slow to make and is no result of a run. `npm ci` clears it, so a deploy starts without. */
export const cached = cacheIn(inRoot("node_modules", ".cache", "receipts"));

class InputsChanged extends Error {}

/**
 * Returns what `cached` does, for a `make` that reads its files by itself. Begins again when one was saved
 * meanwhile, so that nothing is kept under inputs that it was not made from.
 */
export async function cachedFrom(
  read: () => readonly (string | Buffer)[],
  make: () => Promise<Uint8Array>,
  cache: Cache = cached,
): Promise<Buffer> {
  const inputs = read();
  try {
    return await cache(inputs, async () => {
      const made = await make();
      if (!isDeepStrictEqual(read(), inputs)) throw new InputsChanged();
      return made;
    });
  } catch (error) {
    if (error instanceof InputsChanged) return cachedFrom(read, make, cache);
    throw error;
  }
}

/** Returns name and bytes of every file that the patterns match, tests left out: inputs for `cached`. */
export function sources(...patterns: readonly string[]): readonly (string | Buffer)[] {
  const exclude = (name: string) => /(?:^|\/)node_modules$|\.test\.ts$/.test(name);
  const names = globSync(patterns, { cwd: inRoot(), exclude }).sort();
  return names.flatMap((name) => [name, readFileSync(inRoot(name))]);
}
