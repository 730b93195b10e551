import { readFileSync, statSync } from "node:fs";
import { extname } from "node:path";

/** Matches the result or the report of an interrupted scan. */
const incompletePattern = /^ {2}"interrupted": true,$|^<title>Incomplete: an interrupted scan /m;

/**
 * Returns where to write an output of an interrupted scan. It replaces only another such output, and otherwise gets a
 * name such as `scan.incomplete.json`.
 */
export function findIncompletePath(path: string): string {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (!stat?.isFile() || stat.size === 0 || incompletePattern.test(readFileSync(path, "utf8")))
    return path;
  const extension = extname(path);
  return findIncompletePath(
    `${path.slice(0, path.length - extension.length)}.incomplete${extension}`,
  );
}
