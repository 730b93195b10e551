import type { Run } from "@receipts/formats/engine/manifest.ts";
import { listProducers } from "../runs/inputs/run-graph.ts";
import { isAccepted, type ProjectBlocks } from "./project-blocks.ts";

/**
 * Returns the IDs of the notebooks that a preview need not check yet: they have their accepted code, and neither an
 * opened page nor a checked run needs them. `runs` are all runs, with the inputs that they are known to have.
 */
export function listDeferredNotebooks(
  { blocks }: ProjectBlocks,
  runs: readonly Run[],
  opened: readonly string[],
): ReadonlySet<string> {
  const deferred = new Set(
    blocks
      .filter((block) => block.cell && isAccepted(block) && !opened.includes(block.id))
      .map(({ id }) => id),
  );
  const byId = new Map(runs.map((run) => [run.id, run]));
  const checked = new Set(runs.filter(({ id }) => !deferred.has(id)));
  for (const run of checked) {
    for (const producer of listProducers(run).flatMap((id) => byId.get(id) ?? [])) {
      deferred.delete(producer.id);
      checked.add(producer);
    }
  }
  return deferred;
}
