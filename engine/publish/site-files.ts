import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { toAuditedName } from "../audit/standalone/site.ts";

/** `file` is the absolute path, and `name` is the name that the audit gives it. */
export type SiteFile = { readonly file: string; readonly name: string };

/** Lists the files of a site whose copy is published in its directory `copyPath`, sorted. */
export function listSiteFiles(top: string, copyPath: string): readonly SiteFile[] {
  return (existsSync(top) ? readdirSync(top, { recursive: true, withFileTypes: true }) : [])
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .sort()
    .map((file) => ({ file, name: toAuditedName(path.relative(top, file), copyPath) }));
}
