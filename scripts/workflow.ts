import { chmodSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { removeOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { readArguments } from "./arguments.ts";
import { dryRun } from "./workflow/dry-run.ts";
import { listWorkflows } from "./workflow/workflow-file.ts";

const usage = `npm run workflow [-- NAME.yml] [-- --job JOB] [--shards LIST] [--live URL|DIR] [--keep]

Runs a workflow from .github/workflows (default deploy.yml) on this machine, in fresh clones of the last
commit. Jobs that sign, deploy or write to GitHub are skipped.

  --job JOB       run only this job; repeatable
  --shards LIST   the value of RECEIPTS_SHARDS, such as '["1/2", "2/2"]'
  --live URL|DIR  a stand-in for the live site (default: an empty directory)
  --keep          keep the clones and job artifacts, and print their location

Exit codes: 0 every job that can run locally passed; 1 a job failed; 2 unknown workflow.`;

const { values, positionals } = readArguments("workflow", {
  allowPositionals: true,
  options: {
    job: { type: "string", multiple: true, default: [] },
    shards: { type: "string", default: "" },
    live: { type: "string" },
    keep: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
const [name = "deploy.yml"] = positionals;

if (values.help) {
  printLine(usage);
} else if (positionals.length > 1 || !listWorkflows().includes(name)) {
  printError(
    `workflow: unknown workflow ${name}. Available workflows: ${listWorkflows().join(", ")}.`,
  );
  process.exitCode = 2;
} else {
  process.exitCode = run(name);
}

function run(file: string): number {
  const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-workflow-"));
  if (!values.keep) removeOnExit(scratch);
  // Under root, PostgreSQL runs as another user, who must be able to reach the clone.
  chmodSync(scratch, 0o755);
  const emptySite = path.join(scratch, "nothing");
  mkdirSync(emptySite);
  try {
    const results = dryRun(file, {
      scratch,
      // The path must be absolute, because each job runs in a separate clone.
      live: /^https?:/.test(values.live ?? "")
        ? String(values.live)
        : path.resolve(values.live ?? emptySite),
      variables: { RECEIPTS_SHARDS: values.shards },
      only: values.job,
      log: printLine,
    });
    printLine("");
    for (const [job, result] of results) printLine(`${result.padEnd(14)} ${job}`);
    return [...results.values()].includes("failure") ? 1 : 0;
  } finally {
    if (values.keep) printLine(`The clones and artifacts are in ${scratch}`);
    else rmSync(scratch, { recursive: true, force: true });
  }
}
