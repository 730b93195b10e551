import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { readManifest } from "receipts/runs/index.ts";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { findCloneProblem, findWithheldInputsProblem } from "../../scripts/common/git-checks.ts";
import { copyRepository, root } from "../support/repository-copy.ts";

// Tests the scripts in a copy of the repository that has no .git directory, like a ZIP download.

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-without-git-"));
const globalConfig = path.join(scratch, "config");
writeFileSync(path.join(scratch, "ignore"), "*.sql\n");
writeFileSync(globalConfig, `[core]\nexcludesFile = ${path.join(scratch, "ignore")}\n`);

/** The environment variables for the scripts that run in the copy. */
const environment: Record<string, string> = { GIT_CONFIG_GLOBAL: globalConfig };
const copy = copyRepository("checkout", environment);
afterEach(() => {
  vi.unstubAllEnvs();
  delete environment["PATH"];
});
afterAll(() => {
  copy.remove();
  rmSync(scratch, { recursive: true });
});

function expectScriptFailure(script: string, message: RegExp): void {
  expect(copy.run(script)).toEqual({ status: 2, output: expect.stringMatching(message) });
  expect(existsSync(path.join(copy.directory, "artifacts"))).toBe(false);
}

test("without git, the build stops before its first run and asks for git", () => {
  environment["PATH"] = scratch;
  expectScriptFailure("build.ts", /^build: git was not found on PATH\..*Install git\.\n$/);
});

test("outside a clone, test:e2e stops before the build and asks for a clone", () => {
  expectScriptFailure("test-e2e.ts", /^test: .*Run the tests in a clone/);
  expect(findCloneProblem(root)).toBeUndefined();
});

test("if a global gitignore rule matches input files, the build stops before its first run and prints a fix that works", async () => {
  const fix = "git init && git config core.excludesFile /dev/null";
  expectScriptFailure(
    "build.ts",
    new RegExp(`^build: .*\\.sql and \\d+ more: withheld.*${fix}\n$`),
  );
  vi.stubEnv("GIT_CONFIG_GLOBAL", globalConfig);
  execFileSync("sh", ["-c", fix], { cwd: copy.directory, stdio: "ignore" });
  const { manifest } = await readManifest();
  expect(findWithheldInputsProblem(manifest.runs, copy.directory)).toBeUndefined();
});
