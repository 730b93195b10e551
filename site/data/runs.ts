import { root } from "astro:config/server";
import { fileURLToPath } from "node:url";
import { listDocuments } from "@receipts/astro/views/documents.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { createProjectReader } from "receipts/presentation/project-reader.ts";
import { wasExecuted } from "receipts/presentation/runs.ts";

export const project = createProjectReader({ root: fileURLToPath(root), artifacts: "artifacts" });

export const { getPublishedRuns: getRuns, getRunById: getRun, getRecordedSources } = project;

/** Returns the name of the run's output that has this `schema` field. */
export function findOutputName(run: Run, schema: string): string | undefined {
  return listDocuments({ project, run: run.id }, schema)[0]?.name;
}

/** Returns whether all of these runs were executed for this build. If not, a page must not claim that they ran. */
export function wereExecuted(...ids: readonly string[]): boolean {
  return ids.every((id) => wasExecuted(getRun(id)));
}
