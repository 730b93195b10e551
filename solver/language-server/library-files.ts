import { mkdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { librarySources } from "../bosatsu/library/sources.ts";

export type Library = { readonly folder: string; readonly fileOf: (path: string) => string };

export function libraryText(file: string): string {
  return librarySources.find((it) => it.path === file)?.text ?? "";
}

/**
 * Returns a temporary folder into which library sources are written on demand, so that editors can open
 * them.
 */
export function libraryFolder(version: string): Library {
  const folder = path.join(tmpdir(), `yichus-${version}`).replaceAll("\\", "/");
  return {
    folder,
    fileOf: (file) => {
      const written = `${folder}/${file}`;
      mkdirSync(path.dirname(written), { recursive: true });
      writeFileSync(written, libraryText(file));
      return written;
    },
  };
}
