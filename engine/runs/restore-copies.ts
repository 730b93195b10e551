import { readAcceptedOutputs } from "./comparison/accepted-files.ts";
import { isUnaccepted } from "./comparison/compare.ts";
import { findDifferingCopies, isRefreshable, updateCopies } from "./comparison/output-copies.ts";
import { createPlaceFinder } from "./comparison/output-places.ts";
import { readManifest } from "./manifest/manifest-file.ts";
import { loadProjectProvider } from "./programs/provider.ts";
import { rerunAll } from "./rerun-all.ts";

/**
 * Gives the ignored copies of outputs their accepted content, as a passing rerun would. Decides no verdict, because the
 * inputs may not be ready yet.
 */
export async function restoreIgnoredCopies(): Promise<void> {
  const { runs } = (await readManifest()).manifest;
  const getPlaces = createPlaceFinder(runs);
  const normalized = new Set<string>();
  for (const run of runs) {
    const outputs = isUnaccepted(run) ? undefined : readAcceptedOutputs(run);
    if (outputs === undefined) continue;
    const copies = findDifferingCopies(run, outputs.products, getPlaces);
    updateCopies(run, copies, outputs);
    if (run.normalize && copies.some(isRefreshable)) normalized.add(run.id);
  }
  if (normalized.size === 0) return;
  // `accepted/` has placeholders in these outputs, so only an execution gives their text. The rerun finds it in the cache.
  const provider = await loadProjectProvider();
  await rerunAll({ provider, only: (id) => normalized.has(id), reuse: true });
}
