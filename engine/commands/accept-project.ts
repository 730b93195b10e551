import { CannotRun } from "@receipts/command-line/world.ts";
import { providedByProject } from "../runs/provided-by-project.ts";
import { accept, isWorkflow } from "./accept.ts";
import { projectManifest } from "./project-manifest.ts";

/** Accepts the current results of a project's runs, and returns the exit status. */
export async function acceptProject(ids: readonly string[], previewOnly: boolean): Promise<number> {
  await projectManifest();
  if (isWorkflow(process.env)) {
    throw new CannotRun(
      "results cannot be accepted in CI. Run this command locally and commit the changes.",
    );
  }
  return accept(ids, { provided: await providedByProject(), previewOnly });
}
