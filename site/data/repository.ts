import { root } from "astro:config/server";
import { existsSync, readFileSync } from "node:fs";

/** A cache by path. Every page reads the manifest many times. */
const texts = new Map<string, string | undefined>();

/**
 * Returns the text of a file, by its path from the top of the repository; `undefined` when there is none. A build
 * reads each file once. While pages are written, files change, and each question is answered anew.
 */
export function repositoryText(path: string): string | undefined {
  if (import.meta.env.PROD && texts.has(path)) return texts.get(path);
  const file = new URL(path, root);
  const text = existsSync(file) ? readFileSync(file, "utf8") : undefined;
  texts.set(path, text);
  return text;
}
