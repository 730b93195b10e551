import { execFileSync } from "node:child_process";
import { existsSync, renameSync } from "node:fs";
import path from "node:path";
import { expect } from "vitest";
import { copyOfFixture } from "./fixture-files.ts";
import type { Installed } from "./installed-packages.ts";
import { getStoredProject } from "./stored-projects.ts";

export type RestoredProject = {
  readonly inProject: (name: string) => string;
  /** Runs a command in the project, checks its exit code, and returns its standard output. */
  readonly receipts: (line: string, expectedStatus?: number) => string;
};

/** Copies a release's fixture for the running test, and opens one of its projects. */
export function restoreProject(
  { run }: Installed,
  release: string,
  project = "project",
  fixture = "receipts",
): RestoredProject {
  const directory = copyOfFixture(`${release}/${fixture}`);
  const inProject = (name: string) => path.join(directory, project, name);
  if (existsSync(path.join(directory, "restore.sh"))) {
    execFileSync("sh", ["restore.sh", "project"], { cwd: directory, stdio: "pipe" });
  } else {
    // Without the script, the project is no git repository.
    for (const name of ["gitignore", "gitattributes", "env"])
      if (existsSync(inProject(name))) renameSync(inProject(name), inProject(`.${name}`));
  }
  const { env } = getStoredProject(release);
  const receipts = (line: string, expectedStatus = 0) => {
    const { status, stdout, stderr } = run("receipts", line.split(" "), inProject("."), env);
    expect(status, `receipts ${line}: ${stdout}${stderr}`).toBe(expectedStatus);
    return stdout;
  };
  return { inProject, receipts };
}
