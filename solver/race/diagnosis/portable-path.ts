import { basename, isAbsolute, relative } from "node:path";

/**
 * Returns a path that may appear in a result or a report. An absolute path becomes relative to the working directory,
 * or is reduced to its file name if it is outside that directory.
 */
export function toPortablePath(path: string): string {
  const relativePath = isAbsolute(path) ? relative(process.cwd(), path) : undefined;
  if (relativePath === undefined) return path.replaceAll("\\", "/");
  const isOutside = /^\.\.(?:[\\/]|$)/.test(relativePath) || isAbsolute(relativePath);
  return isOutside ? basename(path) : relativePath.replaceAll("\\", "/") || ".";
}
