import { root } from "astro:config/server";
import { existsSync, readFileSync } from "node:fs";

/** File contents by path, cached because every page reads the manifest many times. */
const texts = new Map<string, string | undefined>();

/**
 * Returns the text of a file, given its path from the repository root, or `undefined` if it does not exist. A build
 * reads each file once. During development files change, so every call reads again.
 */
export function readRepositoryFile(path: string): string | undefined {
  if (import.meta.env.PROD && texts.has(path)) return texts.get(path);
  const file = new URL(path, root);
  const text = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  texts.set(path, text);
  return text;
}
