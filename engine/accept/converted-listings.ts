import type { Run } from "@receipts/formats/engine/manifest.ts";
import { compareRun } from "../runs/comparison/compare-run.ts";
import { resolveRun } from "../runs/inputs/resolve-run.ts";
import type { Pipeline } from "../runs/pipeline.ts";
import { listPossiblyListed } from "../runs/recorded/listings.ts";

/**
 * Returns the directories to pin for a run that becomes recorded. Only a cached execution that is still valid shows
 * which ones its command lists, and whether it `passes` with their present entries.
 */
export function findDirectoriesToPin(entry: Run, { graph, cache }: Pipeline, manifestText: string) {
  // A run that is declared by hand sees only its inputs.
  if (!entry.observed) return { directories: [], passes: true };
  const resolved = resolveRun(entry, graph);
  const cached = cache.get(resolved);
  const listed = cache.getListed(entry);
  if (cached === undefined)
    return { directories: [...listPossiblyListed(entry), ...listed], passes: undefined };
  const { verdict } = compareRun(resolved, cached, manifestText).comparison;
  return { directories: listed, passes: verdict === "good" };
}
