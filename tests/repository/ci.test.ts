import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { expect, test } from "vitest";

test("CI runs the README's test command", () => {
  for (const file of ["README.md", ".ci/run"])
    expect(readFileSync(file, "utf8"), file).toMatch(/^npm ci && npm test /m);
});

const passes = "echo 3 passed, 0 failed, 1 skipped";
const fails = "echo 1 passed, 2 failed; exit 1";

test.for([
  ["all commands pass", {}, 0, "6 passed, 0 failed"],
  ["a static check fails", { check: "exit 1" }, 1, "6 passed, 1 failed"],
  ["npm test fails", { quick: fails }, 1, "4 passed, 2 failed"],
  ["test:e2e fails", { e2e: fails }, 1, "4 passed, 2 failed"],
  ["test:e2e cannot start", { e2e: "exit 2" }, 2, "3 passed, 1 failed"],
] as const)("CI ends with the totals and the exit code when %s", ([, commands, code, totals]) => {
  const { check, quick, e2e } = { check: "true", quick: passes, e2e: passes, ...commands };
  // The real npm would run this test again.
  const directory = createTemporaryDirectory(path.join(os.tmpdir(), "receipts-ci-"));
  const script = `#!/bin/sh\ncase "$*" in "run check") ${check};; test) ${quick};; "run test:e2e") ${e2e};; esac\n`;
  writeFileSync(path.join(directory, "npm"), script, { mode: 0o755 });
  const env = { PATH: [directory, process.env["PATH"]].join(path.delimiter) };
  const { status, stdout } = spawnSync("bash", [".ci/run"], { encoding: "utf8", env });
  expect([status, stdout.trimEnd().split("\n").at(-1)]).toEqual([code, totals]);
});
