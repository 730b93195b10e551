import { readFileSync } from "node:fs";
import path from "node:path";
import { type MadePage, madeFiles, madePages } from "../../scripts/pages/made-pages.ts";

/** The built folder and the base it was built for: what `npm test` sets, or a plain build. */
export const dist = path.resolve(process.env["RECEIPTS_DIST"] ?? "dist");
export const base = (process.env["RECEIPTS_BASE"] ?? "/").replace(/\/*$/, "/");

/** Returns every page, sorted by file. */
export function builtPages(): readonly MadePage[] {
  return madePages(dist, base);
}

/** Returns every page except redirects. */
export function lastingPages(): readonly MadePage[] {
  return builtPages().filter(({ html }) => !html.includes('http-equiv="refresh"'));
}

/** Lists every file of the built site, sorted. */
export function builtFiles(): readonly string[] {
  return madeFiles(dist);
}

export function builtBytes(name: string): Buffer {
  return readFileSync(path.join(dist, name));
}
