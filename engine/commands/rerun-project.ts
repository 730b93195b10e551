import { CannotRun } from "@receipts/command-line/world.ts";
import { mayReuse } from "../index.ts";
import { manifestPath } from "../project.ts";
import { providedByProject } from "../runs/provided-by-project.ts";
import { projectManifest } from "./project-manifest.ts";
import { rerun } from "./rerun.ts";

type Options = { readonly all: boolean; readonly twice: boolean; readonly json: boolean };

/** Executes a project's changed runs, or all of them, and returns the exit status. */
export async function rerunProject(
  only: string | undefined,
  { all, twice, json }: Options,
): Promise<number> {
  const { runs } = await projectManifest();
  if (runs.length === 0) {
    throw new CannotRun(`${manifestPath} has no runs yet: receipts add ID -- COMMAND … adds one.`);
  }
  const reuse = !all && !twice && mayReuse(process.env);
  return rerun(
    { only, shard: undefined },
    { provided: await providedByProject(), twice, json, reuse },
  );
}
