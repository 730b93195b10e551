import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect } from "vitest";
import { copyOfFixture } from "./fixture-files.ts";
import type { Installed } from "./installed-packages.ts";

/**
 * Copies a release's project and its published copy, and makes the project a git repository again. `receipts` runs a
 * command in the project and checks its exit code.
 */
export function restoreProject({ run }: Installed, release: string, env: NodeJS.ProcessEnv = {}) {
  const directory = copyOfFixture(`${release}/receipts`);
  execFileSync("sh", ["restore.sh", "project"], { cwd: directory, stdio: "pipe" });
  const inProject = (name: string) => path.join(directory, "project", name);
  const receipts = (line: string, expectedStatus = 0) => {
    const { status, stdout, stderr } = run("receipts", line.split(" "), inProject("."), env);
    expect(status, `receipts ${line}: ${stdout}${stderr}`).toBe(expectedStatus);
    return stdout;
  };
  return { inProject, receipts };
}

/** Reads the recording of each recorded run in a manifest file. */
export function readRecordings(manifest: string): readonly object[] {
  const runs: { recorded?: object }[] = JSON.parse(readFileSync(manifest, "utf8")).runs;
  return runs.flatMap(({ recorded }) => recorded ?? []);
}
