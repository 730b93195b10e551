import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isWithin } from "../paths/globs.ts";
import { createRunGraph, withReaders } from "../runs/inputs/run-graph.ts";

/** Returns the IDs of the runs that read, directly or not, the pages and directories that `accept` has just written. */
export function findOutdatedRuns(
  runs: readonly Run[],
  written: readonly string[],
): readonly string[] {
  if (written.length === 0) return [];
  const graph = createRunGraph(runs);
  const readsWritten = (run: Run) =>
    graph
      .getCurrent(run)
      .materials.some(({ name }) => written.some((each) => isWithin(name, each)));
  const readers = runs.filter(readsWritten).map(({ id }) => id);
  return [...withReaders(readers, graph)];
}
