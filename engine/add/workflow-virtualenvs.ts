import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findProjectBoundary } from "../git/repositories.ts";
import { readInside } from "../ownership/files.ts";
import { root } from "../project.ts";
import { isVirtualenv } from "../runs/inputs/dependencies.ts";

/** Warns about each virtualenv of a run that the Pages workflow of `init --site` does not name. */
export function formatWorkflowWarnings({ dependencies = [], recorded }: Run): readonly string[] {
  const virtualenvs = recorded ? [] : dependencies.filter(isVirtualenv);
  if (virtualenvs.length === 0) return [];
  const workflow = readInside(findProjectBoundary(root), ".github/workflows/receipts-pages.yml");
  if (workflow === undefined) return [];
  // The workflow's paths start at the site's directory, which need not be the project's.
  const isNamed = (name: string) =>
    [..." /'"].some((before) => workflow.includes(`${before}${path.basename(name)}/bin`));
  return virtualenvs
    .filter((name) => !isNamed(name))
    .map(
      (name) =>
        `warning: the workflows do not create ${name}, so a deploy may lack its libraries. Delete receipts-pages.yml and receipts-check.yml in .github/workflows/, and run \`receipts init --site\` again.`,
    );
}
