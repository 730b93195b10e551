import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import type { KeptResult } from "../runs/rerun-all.ts";
import { findReaders } from "../watch/rerun-edited.ts";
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
 * Returns the good results of the last preview that saved posts cannot have changed, by run ID. Returns none if anything
 * else has changed. `scripts` are those that have been rewritten since.
 */
export function findUnaffectedRuns(
  last: LastPreview,
  { directories, blocks, problems }: ProjectBlocks,
  saved: readonly string[],
  scripts: Iterable<string>,
): ReadonlyMap<string, KeptResult> {
  const listScripts = (all: ProjectBlocks["blocks"]) => all.map(({ script }) => script);
  const hasSameScripts = listScripts(blocks).join() === listScripts(last.project.blocks).join();
  if (!hasSameScripts || problems.length > 0 || !saved.every((file) => isPost(file, directories)))
    return new Map();
  const edited = listScripts(blocks.filter(({ file }) => saved.includes(file)));
  const { before, comparisons, executions } = last.rerun;
  const readers = findReaders(new Set([...saved, ...edited, ...scripts]), before.runs);
  const entries = new Map(before.runs.map((run) => [run.id, run]));
  return new Map(
    comparisons.flatMap((comparison) => {
      const { id } = comparison.run;
      const [entry, execution] = [entries.get(id), executions.get(id)];
      if (comparison.verdict !== "good" || readers.has(id) || !entry || !execution) return [];
      return [[id, { entry, execution, comparison: { ...comparison, isReused: true } }] as const];
    }),
  );
}
