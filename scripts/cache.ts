import { globSync, readFileSync } from "node:fs";
import { cacheIn } from "@receipts/disk/cache.ts";
import { inRoot } from "./paths.ts";

/** Keeps what is slow to make and is no result of a run. `npm ci` clears it, so a deploy starts without. */
export const cached = cacheIn(inRoot("node_modules", ".cache", "receipts"));

/** Returns name and bytes of every file that the patterns match, tests left out: inputs for `cached`. */
export function sources(...patterns: readonly string[]): readonly (string | Buffer)[] {
  const exclude = (name: string) => /(?:^|\/)node_modules$|\.test\.ts$/.test(name);
  const names = globSync(patterns, { cwd: inRoot(), exclude }).sort();
  return names.flatMap((name) => [name, readFileSync(inRoot(name))]);
}
