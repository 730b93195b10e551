import { readFileSync } from "node:fs";
import path from "node:path";
import { type BuiltPage, listBuiltFiles, readBuiltPages } from "../../scripts/pages/built-pages.ts";

/** The built site's directory and base path: the values that `npm test` sets, or those of a default build. */
export const dist = path.resolve(process.env["RECEIPTS_DIST"] ?? "dist");
export const base = (process.env["RECEIPTS_BASE"] ?? "/").replace(/\/*$/, "/");

/** Returns every page, sorted by file. */
export function listSitePages(): readonly BuiltPage[] {
  return readBuiltPages(dist, base);
}

/** Returns every page except redirects. */
export function listContentPages(): readonly BuiltPage[] {
  return listSitePages().filter(({ html }) => !html.includes('http-equiv="refresh"'));
}

/** Lists every file of the built site, sorted. */
export function listSiteFiles(): readonly string[] {
  return listBuiltFiles(dist);
}

export function readSiteFile(name: string): Buffer {
  return readFileSync(path.join(dist, name));
}
