import type { Run } from "@receipts/formats/engine/manifest.ts";
import { compareRun, type RunResult } from "./comparison/compare-run.ts";
import type { ExecutionContext } from "./execution/execute-run.ts";
import { resolveRun } from "./inputs/resolve-run.ts";
import { createRunGraph } from "./inputs/run-graph.ts";
import { executeAndDiscover } from "./pipeline.ts";

/** Executes and compares one run, without the cache and without writing artifacts. */
export async function executeAndCompare(
  run: Run,
  context: Omit<ExecutionContext, "graph">,
  manifestText = "",
): Promise<RunResult> {
  const graph = createRunGraph([run]);
  const resolved = resolveRun(run, graph);
  return compareRun(
    resolved,
    await executeAndDiscover(resolved.run, { ...context, graph }),
    manifestText,
  );
}
