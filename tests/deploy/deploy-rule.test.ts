import { globSync, mkdirSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { expect, test } from "vitest";
import { runStep, shouldRun } from "../../scripts/workflow/steps.ts";
import { listWorkflows, readWorkflow } from "../../scripts/workflow/workflow-file.ts";

const { jobs, on: triggers } = readWorkflow("deploy.yml").workflow;

function listTestCommands(file: string): readonly string[] {
  return Object.values(readWorkflow(file).workflow.jobs).flatMap(({ uses, steps }) =>
    uses === undefined
      ? steps.flatMap(({ run }) => run?.match(/npm (?:test|run check|run test:\w+)/g) ?? [])
      : listTestCommands(path.basename(uses)),
  );
}

test("every deploy waits for the static checks and the quick set, and for no other test", () => {
  expect(listTestCommands("deploy.yml")).toEqual(["npm run check", "npm test"]);
  expect(jobs["check"]?.if).toBeUndefined();
  expect(triggers["push"]).toEqual({ branches: ["main"] });
});

test("the end-to-end tests run on pull requests, on pushes and nightly", () => {
  expect(listTestCommands("e2e.yml")).toContain("npm run test:e2e");
  expect(Object.keys(readWorkflow("e2e.yml").workflow.on)).toEqual(
    expect.arrayContaining(["pull_request", "push", "schedule"]),
  );
});

test.for([
  ["refs/heads/main", true],
  ["refs/heads/draft", false],
] as const)("a deploy that is started by hand on %s runs: %s", ([ref, expected]) => {
  expect(triggers).toHaveProperty("workflow_dispatch");
  const context = { lookUp: () => ref, call: () => false };
  expect(shouldRun(jobs["address"]?.if, true, context)).toBe(expected);
});

test.for([
  ["build", "dist"],
  ["runs", "build/shard"],
] as const)("the job %s uploads the hidden files in %s", ([job, uploaded]) => {
  const scratch = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-upload-"));
  const [directory, artifacts] = [path.join(scratch, "clone"), path.join(scratch, "artifacts")];
  mkdirSync(path.join(directory, uploaded, ".well-known"), { recursive: true });
  writeFileSync(path.join(directory, uploaded, ".well-known/atproto-did"), "did:example:wren\n");
  const step = jobs[job]?.steps.find((each) => each.with?.["path"] === uploaded);
  if (step === undefined) throw new Error(`no step of ${job} uploads ${uploaded}`);
  const context = { lookUp: () => "0", call: () => false };
  const directories = { directory, scratch, artifacts, liveSite: scratch };
  runStep(step, { ...directories, environment: {}, context, log: () => undefined });
  expect(globSync("*/.well-known/atproto-did", { cwd: artifacts })).toHaveLength(1);
});

test("every download in a workflow follows redirects", () => {
  const downloads = listWorkflows().flatMap(
    (file) => readWorkflow(file).text.match(/\bcurl .*/g) ?? [],
  );
  expect(downloads).not.toEqual([]);
  expect(downloads.filter((command) => !/ (?:--location|-\w*L\w*) /.test(command))).toEqual([]);
});
