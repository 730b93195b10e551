import { existsSync, statSync } from "node:fs";
import path from "node:path";
import { manifestName, siteLinkName, siteLinkSchema } from "../audit/standalone/names.ts";
import { parseSiteLink } from "../audit/standalone/site.ts";
import { UnusableFileError } from "../unusable-file.ts";
import { inspectPath, readInside, replaceFile } from "./files.ts";
import { formatPath } from "./owned-directory.ts";

// The file at the top of a site that names the directory with its published copy.

/**
 * Returns the top of the site to which a directory belongs, and the place of the copy in it, as an earlier publish
 * recorded them. Without such a record, the directory is both.
 */
export function locateSite(directory: string): { readonly top: string; readonly copyPath: string } {
  for (let top = directory; top !== path.dirname(top); top = path.dirname(top)) {
    const copyPath = readSiteLink(top);
    if (copyPath !== undefined && [top, path.join(top, copyPath)].includes(directory))
      return { top, copyPath };
  }
  return { top: directory, copyPath: "" };
}

/** Throws `UnusableFileError` if a file is in the link's place, or an audit would read another copy instead. */
export function checkSiteLink(top: string): void {
  const names = readSiteLink(top) === undefined ? [siteLinkName, manifestName] : [manifestName];
  const taken = names.find((name) => inspectPath(top, name).kind !== "nothing");
  if (taken === undefined) return;
  throw new UnusableFileError(
    `${formatPath(top, taken)}: this name is reserved at the top of a published site. Rename or delete the file, then try again.`,
  );
}

export function writeSiteLink(top: string, copyPath: string): void {
  replaceFile(
    top,
    siteLinkName,
    `${JSON.stringify({ schema: siteLinkSchema, path: copyPath }, null, 2)}\n`,
  );
}

function readSiteLink(top: string): string | undefined {
  const isDirectory = existsSync(top) && statSync(top).isDirectory();
  return isDirectory ? parseSiteLink(readInside(top, siteLinkName)) : undefined;
}
