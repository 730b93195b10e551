// Every atomic write prepares its files in a staging directory on the target's file system, and then renames them.

import { existsSync, lstatSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const stagingName = /^\.unfinished-(\d+)-\w+$/;

/**
 * Creates a private directory in `parent`, which the caller deletes. A killed process leaves it behind, possibly with
 * private data, so it tells git to ignore its content.
 */
export function createStagingDirectory(
  parent: string,
  createDirectory: (prefix: string) => string = mkdtempSync,
): string {
  const directory = createDirectory(join(parent, `.unfinished-${process.pid}-`));
  try {
    writeFileSync(join(directory, ".gitignore"), "*\n");
  } catch (error) {
    deleteStagingDirectory(directory);
    throw error;
  }
  return directory;
}

/** Deletes the staged files before the rule that hides them from git. */
export function deleteStagingDirectory(directory: string): void {
  for (const name of listNames(directory))
    if (name !== ".gitignore") rmSync(join(directory, name), { recursive: true, force: true });
  rmSync(directory, { recursive: true, force: true });
}

/**
 * Deletes the staging directories that killed processes left in `parent`. Call it between writes: in a container, a
 * killed process often had the same id as this one.
 */
export function deleteAbandonedStaging(parent: string): void {
  for (const name of listNames(parent)) {
    const pid = Number(stagingName.exec(name)?.[1]);
    if (Number.isNaN(pid) || (pid !== process.pid && isRunning(pid))) continue;
    const directory = join(parent, name);
    if (lstatSync(directory, { throwIfNoEntry: false })?.isDirectory())
      deleteStagingDirectory(directory);
  }
}

export function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return Object(error).code === "EPERM";
  }
}

function listNames(directory: string): readonly string[] {
  return existsSync(directory) ? readdirSync(directory) : [];
}
