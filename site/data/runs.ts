import { root } from "astro:config/server";
import { fileURLToPath } from "node:url";
import { createProjectReader } from "receipts/presentation/project-reader.ts";
import { wasExecuted } from "receipts/presentation/runs.ts";

export const project = createProjectReader({ root: fileURLToPath(root), artifacts: "artifacts" });

export const {
  getPublishedRuns: getRuns,
  getRunById: getRun,
  getOutputSchema,
  getRecordedSources,
} = project;

/** Returns whether all of these runs were executed for this build. If not, a page must not claim that they ran. */
export function wereExecuted(...ids: readonly string[]): boolean {
  return ids.every((id) => wasExecuted(getRun(id)));
}
