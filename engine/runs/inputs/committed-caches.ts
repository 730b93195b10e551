import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isNotebook } from "../../paths/block-scripts.ts";
import { listParents } from "../../paths/globs.ts";

/** The directories in which Quarto, jupyter-cache, targets, knitr and joblib keep the results of earlier executions. */
const resultCaches =
  /(?:^|\/)(?:_freeze|\.jupyter_cache|_targets|[^/]+_cache\/(?:html|latex|gfm|docx|markdown)|[^/]*cache[^/]*\/joblib)$/;

/** Returns a warning for each cache of results among the inputs of some runs. */
export function formatCacheWarnings(runs: readonly Run[]): readonly string[] {
  return runs.flatMap((run) => {
    const { id, materials } = run;
    const files = materials.filter(({ from }) => from === undefined);
    const directories = new Set(files.flatMap(({ name }) => listParents(name)));
    return [...directories]
      .filter((name) => resultCaches.test(name))
      .map(
        (name) =>
          `Warning: ${id} has the cache ${name}/ among its inputs, so it may repeat old results after its data changes. To execute it without the cache, ${isNotebook(run) ? "delete that directory" : `add the run with --temporary ${name}, or list that path under "temporary" in its manifest entry`}.`,
      );
  });
}
