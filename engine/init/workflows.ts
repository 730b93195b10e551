import { readdirSync, statSync } from "node:fs";
import path from "node:path";
import { readInside } from "../ownership/files.ts";
import type { PlannedFile } from "./planned-files.ts";
import type { SiteProject } from "./site-project.ts";
import { renderCheckWorkflow, renderPagesWorkflow } from "./workflow-text.ts";

const workflowDirectory = ".github/workflows";

/** The permission, actions and commands with which workflows deploy to GitHub Pages. */
const deploysPages =
  /\bpages["']?:\s*["']?write|deploy-pages|github-pages|gh-pages|gh-deploy|ghp-import|\b(?:mike|docusaurus) deploy/i;
const checksResults = /\breceipts pull-request|\/receipts@/;

/** `file` is relative to the working directory. */
type ExistingWorkflow = { readonly file: string; readonly text: string };

export type WorkflowPlan = {
  readonly files: readonly PlannedFile[];
  readonly existingPages: ExistingWorkflow | undefined;
  readonly existingCheck: ExistingWorkflow | undefined;
};

/** Plans the Pages workflow and the pull request check, each only if the repository has none. */
export function planWorkflows(project: SiteProject): WorkflowPlan {
  const existing = readWorkflows(project);
  const existingPages = existing.find(({ text }) => deploysPages.test(text));
  const existingCheck = existing.find(({ text }) => checksResults.test(text));
  const plan = (name: string, content: string) => [
    { base: project.repository, name: `${workflowDirectory}/${name}`, content },
  ];
  const files = [
    ...(existingPages ? [] : plan("receipts-pages.yml", renderPagesWorkflow(project))),
    ...(existingCheck ? [] : plan("receipts-check.yml", renderCheckWorkflow(project))),
  ];
  return { files, existingPages, existingCheck };
}

/** Reads each workflow without its comments and branch filters, and with the npm scripts that it runs. */
function readWorkflows({
  repository,
  packageFile: { scripts = {} },
}: SiteProject): readonly ExistingWorkflow[] {
  const directory = path.join(repository, workflowDirectory);
  if (!statSync(directory, { throwIfNoEntry: false })?.isDirectory()) return [];
  const names = readdirSync(directory).filter((name) => /\.ya?ml$/i.test(name));
  return names.sort().map((name) => ({
    file: path.relative(".", path.join(directory, name)),
    text: String(readInside(directory, name) ?? "")
      // Without its zero bytes, the ASCII in UTF-16 text can be searched too.
      .replaceAll("\0", "")
      .replaceAll(/(?<!\S)#.*|\bbranches(?:-ignore)?:.*(?:\s+- .*)*/g, "")
      .replaceAll(
        /\b(?:npm|pnpm|yarn|bun) (?:run )?([\w:-]+)/g,
        (command, script: string) => `${command} ${scripts[script] ?? ""}`,
      ),
  }));
}
