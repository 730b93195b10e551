import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getOutputPath } from "../paths/outputs.ts";

// A public output may contain anything that its run has read, until the author accepts it.

/** Versions of the runs, by ID: as in the manifest, with today's inputs, and as executed so far. */
export type RunVersions = Readonly<
  Record<"accepted" | "current" | "measured", ReadonlyMap<string, Run>>
>;

export function indexRuns(runs: readonly Run[]): Map<string, Run> {
  return new Map(runs.map((run) => [run.id, run]));
}

/** Lists the runs whose outputs reach a run, directly or not, without being known to have their accepted content. */
export function listUnreviewedProducers(
  id: string,
  { accepted, current, measured }: RunVersions,
): readonly Run[] {
  const listVersions = (each: string) => [current, measured].flatMap((it) => it.get(each) ?? []);
  const ids = new Set([id]);
  for (const reader of ids) {
    for (const { name, from } of listVersions(reader).flatMap(({ materials }) => materials)) {
      if (from === undefined || ids.has(from)) continue;
      const digest = getDigest(measured.get(from), name);
      if (digest === undefined || digest !== getDigest(accepted.get(from), name)) ids.add(from);
    }
  }
  return [...ids].slice(1).flatMap(listVersions);
}

function getDigest(run: Run | undefined, file: string): string | undefined {
  return run?.products.find((output) => getOutputPath(run, output) === file)?.digest?.sha256;
}
