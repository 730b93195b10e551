import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isVirtualenv } from "../runs/inputs/dependencies.ts";
import { readPagesWorkflow } from "./pages-workflow.ts";

/** Warns about what a run needs, and the Pages workflow of `init --site` does not provide. */
export function formatWorkflowWarnings(run: Run): readonly string[] {
  const workflow = readPagesWorkflow();
  if (workflow === undefined || run.recorded) return [];
  return formatVirtualenvs(run, workflow);
}

function formatVirtualenvs({ dependencies = [] }: Run, workflow: string): readonly string[] {
  // The workflow's paths start at the site's directory, which need not be the project's.
  const isNamed = (name: string) =>
    [..." /'"].some((before) => workflow.includes(`${before}${path.basename(name)}/bin`));
  return dependencies
    .filter((name) => isVirtualenv(name) && !isNamed(name))
    .map(
      (name) =>
        `warning: the workflows do not create ${name}, so a deploy may lack its libraries. Delete receipts-pages.yml and receipts-check.yml in .github/workflows/, and run \`receipts init --site\` again.`,
    );
}
