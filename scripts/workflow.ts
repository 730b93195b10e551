import { chmodSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { removeOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { runAsScript } from "./common/run-command.ts";
import { dryRunWorkflow } from "./workflow/dry-run.ts";
import { listWorkflows } from "./workflow/workflow-file.ts";

await runAsScript(
  command({
    name: "workflow",
    description:
      "Runs a workflow from .github/workflows on this machine, in fresh clones of the last commit. Jobs that sign, deploy or write to GitHub are skipped.",
    notes: `Exit codes: 0 every job that can run locally passed; 1 a job failed; 2 unknown
workflow.`,
    operands: {
      file: {
        valueName: "name.yml",
        description: "the workflow (default: deploy.yml)",
        isOptional: true,
      },
    },
    flags: {
      job: { valueName: "job", description: "run only this job", many: "repeated" },
      shards: {
        valueName: "list",
        description: `the value of RECEIPTS_SHARDS, such as '["1/2", "2/2"]'`,
      },
      live: {
        valueName: "url|dir",
        description: "a stand-in for the live site (default: an empty directory)",
      },
      keep: { description: "keep the clones and job artifacts, and print their location" },
    },
    run: ({ file = "deploy.yml", ...options }) => runWorkflow(file, options),
  }),
);

type WorkflowOptions = {
  readonly job: readonly string[];
  readonly shards: string | undefined;
  readonly live: string | undefined;
  readonly keep: boolean;
};

function runWorkflow(
  file: string,
  { job: jobs, shards = "", live, keep }: WorkflowOptions,
): number {
  if (!listWorkflows().includes(file)) {
    printError(
      `workflow: unknown workflow ${file}. Available workflows: ${listWorkflows().join(", ")}.`,
    );
    return 2;
  }
  const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-workflow-"));
  if (!keep) removeOnExit(scratch);
  // Under root, PostgreSQL runs as another user, who must be able to reach the clone.
  chmodSync(scratch, 0o755);
  const emptySite = path.join(scratch, "nothing");
  mkdirSync(emptySite);
  try {
    const results = dryRunWorkflow(file, {
      scratch,
      // The path must be absolute, because each job runs in a separate clone.
      liveSite: /^https?:/.test(live ?? "") ? String(live) : path.resolve(live ?? emptySite),
      variables: { RECEIPTS_SHARDS: shards },
      selectedJobs: jobs,
      log: printLine,
    });
    printLine("");
    for (const [job, result] of results) printLine(`${result.padEnd(14)} ${job}`);
    return [...results.values()].includes("failure") ? 1 : 0;
  } finally {
    if (keep) printLine(`The clones and artifacts are in ${scratch}`);
    else rmSync(scratch, { recursive: true, force: true });
  }
}
