import type { Run } from "@receipts/formats/engine/manifest.ts";
import { manifestPath } from "../project.ts";
import type { RunComparison } from "../runs/comparison/compare.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import type { KeptResult } from "../runs/rerun-all.ts";
import { findReaders } from "../watch/rerun-edited.ts";
import { findFailures } from "../watch/sought-files.ts";
import { isPost } from "./posts.ts";
import type { ProjectBlocks } from "./project-blocks.ts";

/** A development server's last preview. */
export type LastPreview = {
  readonly project: ProjectBlocks;
  readonly rerun: RerunResult;
  /** The runs of its unaccepted blocks. */
  readonly entries: readonly Run[];
};

/**
 * Returns the results of the last preview that the `saved` files cannot have changed, by run ID: the good ones if only
 * posts were saved, and the failures that involve none of the files. `scripts` are those that have been rewritten since.
 */
export function findUnaffectedRuns(
  last: LastPreview,
  { directories, blocks, problems }: ProjectBlocks,
  saved: readonly string[],
  scripts: Iterable<string>,
): ReadonlyMap<string, KeptResult> {
  const listScripts = (all: ProjectBlocks["blocks"]) => all.map(({ script }) => script);
  const hasSameScripts = listScripts(blocks).join() === listScripts(last.project.blocks).join();
  if (!hasSameScripts || problems.length > 0 || saved.includes(manifestPath)) return new Map();
  const edited = listScripts(blocks.filter(({ file }) => saved.includes(file)));
  const changed = [...saved, ...edited, ...scripts];
  const { before, comparisons, executions } = last.rerun;
  const readers = findReaders(new Set(changed), before.runs);
  const entries = new Map(before.runs.map((run) => [run.id, run]));
  const failures = findFailures(last.rerun);
  const hasOnlyPosts = saved.every((file) => isPost(file, directories));
  const isUnaffected = ({ run, verdict }: RunComparison) => {
    const failure = failures.get(run.id);
    return failure ? !changed.some(failure.mayRepair) : verdict === "good" && hasOnlyPosts;
  };
  return new Map(
    comparisons.flatMap((comparison) => {
      const { id } = comparison.run;
      const [entry, execution] = [entries.get(id), executions.get(id)];
      if (!isUnaffected(comparison) || readers.has(id) || !entry) return [];
      const kept = { entry, comparison: { ...comparison, isReused: true as const } };
      return [[id, { ...kept, ...(execution && { execution }) }] as const];
    }),
  );
}
