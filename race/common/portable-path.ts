import { basename, isAbsolute, relative } from "node:path";

/**
 * Returns a path that may appear in a result or a report. An absolute path becomes relative to the working directory,
 * or is reduced to its file name if it is outside that directory.
 */
export function toPortablePath(path: string): string {
  const slashed = path.replaceAll("\\", "/");
  if (!isAbsolute(slashed)) return slashed;
  const relativePath = relative(process.cwd(), slashed);
  const isOutside = /^\.\.(?:[\\/]|$)/.test(relativePath) || isAbsolute(relativePath);
  return isOutside ? basename(slashed) || "." : relativePath.replaceAll("\\", "/") || ".";
}
