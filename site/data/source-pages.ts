import { getCollection } from "astro:content";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getRuns } from "./runs.ts";

/** A file that has a page: an input of a run, or a file that an article quotes. */
export type SourcePage = {
  /** Relative to the repository root. */
  readonly path: string;
  /** The runs that have this file as an input. The raw file is published only if there is at least one. */
  readonly runs: readonly Run[];
};

/** Returns every file that has a page, by path. */
export async function listSourcePages(): Promise<readonly SourcePage[]> {
  const runs = new Map<string, readonly Run[]>();
  for (const path of await listQuotedFiles()) runs.set(path, []);
  for (const { run } of getRuns()) {
    // A recorded run's inputs can change or disappear, so they get no lasting address.
    if (run.recorded) continue;
    for (const { name } of run.materials) runs.set(name, [...(runs.get(name) ?? []), run]);
  }
  return [...runs].map(([path, fileRuns]) => ({ path, runs: fileRuns }));
}

async function listQuotedFiles(): Promise<readonly string[]> {
  const entries = [...(await getCollection("posts")), ...(await getCollection("notes"))];
  const files = entries.flatMap(({ body = "" }) =>
    [...body.matchAll(/<Excerpt\s[^>]*?\bfile="([^"]+)"/g)].flatMap((match) => match[1] ?? []),
  );
  return [...new Set(files)];
}
