import { readFileSync } from "node:fs";
import path from "node:path";
import {
  type BuiltPage,
  listBuiltFiles,
  readBuiltPages,
} from "../../integrations/astro/integration/built-pages.ts";

/** The built site's directory and base path: the values that `test:e2e` sets, or those of a default build. */
export const dist = path.resolve(process.env["RECEIPTS_DIST"] ?? "dist");
export const base = (process.env["RECEIPTS_BASE"] ?? "/").replace(/\/*$/, "/");

/** No test changes the built site, so the files of one test process share its parsed pages. */
let pages: readonly BuiltPage[] | undefined;

/** Returns every page, sorted by file. */
function listSitePages(): readonly BuiltPage[] {
  pages ??= readBuiltPages(dist, base);
  return pages;
}

/** Returns every page except redirects and the frame of `Rerun`. */
export function listContentPages(): readonly BuiltPage[] {
  return listSitePages().filter(
    ({ url, html }) => !url.includes("/_astro/") && !html.includes('http-equiv="refresh"'),
  );
}

/** Lists every file of the built site, sorted. */
export function listSiteFiles(): readonly string[] {
  return listBuiltFiles(dist);
}

export function readSiteFile(name: string): Buffer {
  return readFileSync(path.join(dist, name));
}
