import path from "node:path";
import { fileURLToPath } from "node:url";

/** The absolute path of the repository root. */
export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), "../..");

/** Returns the absolute path for a repository-relative one. */
export function inRoot(...parts: readonly string[]): string {
  return path.join(root, ...parts);
}
