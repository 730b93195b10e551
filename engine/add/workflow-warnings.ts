import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findGitIgnored } from "../privacy/git-ignored.ts";
import { root } from "../project.ts";
import { isVirtualenv } from "../runs/inputs/dependencies.ts";
import { readPagesWorkflow } from "./pages-workflow.ts";

/** Warns about what a run needs, and the Pages workflow of `init --site` does not provide. */
export function formatWorkflowWarnings(run: Run): readonly string[] {
  const workflow = readPagesWorkflow();
  if (workflow === undefined || run.recorded) return [];
  return [...formatVirtualenvs(run, workflow), ...formatIgnoredInputs(run)];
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

function formatIgnoredInputs({ materials }: Run): readonly string[] {
  const names = materials.filter(({ from }) => from === undefined).map(({ name }) => name);
  const [first, ...others] = findGitIgnored(names, root);
  if (first === undefined) return [];
  const more = others.length > 0 ? ` and ${others.length} more inputs` : "";
  return [
    `warning: git ignores ${first}${more}, so a deploy cannot execute this run. Provide its inputs in both workflows, or add it again with --recorded.`,
  ];
}
