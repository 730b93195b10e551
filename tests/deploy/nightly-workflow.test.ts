import { readFileSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { expect, onTestFinished, test, vi } from "vitest";
import { listTestFiles } from "../../scripts/testing/test-files.ts";
import { dryRunWorkflow } from "../../scripts/workflow/dry-run.ts";
import { listWorkflows, readWorkflow } from "../../scripts/workflow/workflow-file.ts";

test("mutation testing runs only on request", () => {
  const triggers = listWorkflows()
    .map(readWorkflow)
    .filter(({ text }) => text.includes("npm run mutation"))
    .flatMap(({ workflow }) => Object.keys(workflow.on));
  expect(triggers).toEqual(["workflow_dispatch"]);
});

test("only the nightly workflow uses macOS, so that no deploy waits for it", () => {
  const files = listWorkflows().filter((file) => /runs-on: macos/.test(readWorkflow(file).text));
  expect(files).toEqual(["nightly.yml"]);
});

// Vitest ignores a filter that matches nothing, as long as another one matches.
test("each test filter in the nightly workflow selects a file", () => {
  const commands = readWorkflow("nightly.yml").text.match(/(?<=vitest\.mjs run ).*/g) ?? [];
  const filters = commands
    .flatMap((command) => command.split(" "))
    .filter((word) => !word.startsWith("--"));
  const files = listTestFiles();
  expect(filters).not.toEqual([]);
  expect(filters.filter((filter) => !files.some((file) => file.includes(filter)))).toEqual([]);
});

test("a local run of the nightly simulation passes a number for every seed", () => {
  const scratch = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-nightly-"));
  const callLog = path.join(scratch, "calls.txt");
  // The real commands take many minutes.
  const recorder = `#!/bin/sh\n{ echo "$*"; env | grep ^TEST_SEED=; } >> "${callLog}"\nexit 0\n`;
  for (const name of ["npm", "node"])
    writeFileSync(path.join(scratch, name), recorder, { mode: 0o755 });
  vi.stubEnv("PATH", [scratch, process.env["PATH"]].join(path.delimiter));
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  dryRunWorkflow("nightly.yml", {
    scratch,
    liveSite: scratch,
    variables: {},
    selectedJobs: ["simulation"],
    log: () => undefined,
  });
  expect(readFileSync(callLog, "utf8").match(/(?<=--seed |TEST_SEED=).*/g)).toEqual([
    "1",
    "1",
    "1",
  ]);
});
