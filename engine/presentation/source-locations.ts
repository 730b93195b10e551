import { posix } from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";

export type SourceLocationLink = {
  readonly text: string;
  readonly path: string;
  readonly line: number;
};

/**
 * Splits a text into plain parts and references to the run's input files (`materials`), such as
 * `account.bosatsu:12:3`.
 */
export function splitSourceLocations(
  text: string,
  run: Pick<Run, "directory" | "materials">,
): readonly (string | SourceLocationLink)[] {
  const names = new Set(run.materials.map(({ name }) => name));
  const parts: (string | SourceLocationLink)[] = [];
  let end = 0;
  for (const match of text.matchAll(/[\w./-]*\w\.[a-z]+:(\d+)(?::\d+)?/g)) {
    const [reference = "", line] = match;
    const name = reference.replace(/:.*$/, "");
    const path = [posix.join(run.directory, name), name].find((it) => names.has(it));
    if (path === undefined) continue;
    parts.push(text.slice(end, match.index), { text: reference, path, line: Number(line) });
    end = match.index + reference.length;
  }
  return [...parts, text.slice(end)];
}
