import { execFileSync } from "node:child_process";
import { cpSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";
import { runShellScript, shouldRun } from "../../scripts/workflow/steps.ts";
import { readWorkflow } from "../../scripts/workflow/workflow-file.ts";

const { jobs, on: triggers } = readWorkflow("deploy.yml").workflow;
const comparison = jobs["address"]?.steps.find(({ id }) => id === "changes");
const fixTypo = "echo fixed > docs/a.md";
const formatRecord = (sha: string, clean = true) => JSON.stringify({ commit: { sha, clean } });

test.for([
  ["a manual", [fixTypo], "prose"],
  ["a translation and an article", ["touch docs/ja/a.md", "touch content/posts/a.mdx"], "prose"],
  ["nothing", ["true"], "prose"],
  ["code", ["echo 2 > a.ts"], "check"],
  ["code that was never deployed, and then a manual", ["echo 2 > a.ts", fixTypo], "check"],
  ["code beside an article", ["touch content/posts/a.ts"], "check"],
  ["code into a manual, by renaming it", ["mv a.ts docs/b.md"], "check"],
  ["Markdown in a fixture", ["mkdir -p tests/docs; touch tests/docs/a.md"], "check"],
] as const)("a push that changes %s (%j) is tested by the job %s", ([, edits, job]) => {
  expect(chooseTestJobs(edits, formatRecord)).toEqual([job]);
});

test.for<[string, (sha: string) => string | undefined]>([
  ["does not exist", () => undefined],
  ["answers with a page", () => "<html>"],
  ["names no commit", () => '{"commit":null}'],
  ["names an unknown commit", () => formatRecord("1".repeat(40))],
  ["names a reference", () => formatRecord("HEAD")],
  ["was built with uncommitted changes", (sha) => formatRecord(sha, false)],
])("a change of prose runs all tests if the live site %s", ([, createRecord]) => {
  expect(chooseTestJobs([fixTypo], createRecord)).toEqual(["check"]);
});

test("a deploy can be started by hand, only on main, and then runs all tests", () => {
  expect(triggers).toHaveProperty("workflow_dispatch");
  expect(isMet(jobs["address"]?.if, { "github.ref": "refs/heads/main" })).toBe(true);
  expect(isMet(jobs["address"]?.if, { "github.ref": "refs/heads/draft" })).toBe(false);
  expect(isMet(comparison?.if, { "github.event_name": "push" })).toBe(true);
  expect(isMet(comparison?.if, { "github.event_name": "workflow_dispatch" })).toBe(false);
});

/** Commits each edit on top of the live site's commit, and returns the test jobs that the workflow then starts. */
function chooseTestJobs(
  edits: readonly string[],
  createRecord: (sha: string) => string | undefined,
): readonly string[] {
  const scratch = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-prose-"));
  const directory = path.join(scratch, "clone");
  cpSync(inRoot(".github"), path.join(directory, ".github"), { recursive: true });
  const env = { PATH: process.env["PATH"] ?? "", LIVE: `${scratch}/` };
  const save =
    "git add -A; git -c user.name=Test -c user.email=test@example.org commit -qm edit --allow-empty";
  const commit = (edit: string) =>
    String(
      execFileSync("bash", ["-ec", `${edit}; ${save}; git rev-parse HEAD`], {
        cwd: directory,
        env,
      }),
    ).trim();
  const record = createRecord(
    commit("git init -qb main; mkdir -p docs/ja content/posts; echo 1 > a.ts; touch docs/a.md"),
  );
  if (record !== undefined) writeFileSync(path.join(scratch, "execution.json"), record);
  for (const edit of edits) commit(edit);
  const { ok, outputs } = runShellScript(comparison?.run ?? "false", env, { directory, scratch });
  expect(ok).toBe(true);
  const values = { "needs.address.outputs.changes": outputs["kind"] ?? "" };
  return ["check", "prose"].filter((name) => isMet(jobs[name]?.if, values));
}

function isMet(condition: string | undefined, values: Readonly<Record<string, string>>): boolean {
  return shouldRun(condition, true, { lookUp: (name) => values[name] ?? "", call: () => false });
}
