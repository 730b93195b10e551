import { existsSync, realpathSync } from "node:fs";

/** Resolves symbolic links. Returns a path that does not exist unchanged. */
export function resolveRealPath(file: string): string {
  return existsSync(file) ? realpathSync.native(file) : file;
}
