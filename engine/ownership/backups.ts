import { accessSync, constants, lstatSync, mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import {
  fallbackBackupsDirectory,
  inRoot,
  reportsDirectory,
  root,
  workDirectory,
} from "../project.ts";
import { UnusableFileError } from "../unusable-file.ts";

const hasWorkDirectory = () => reportsDirectory === workDirectory;

// Creating a work directory would move the project's latest outputs.
const getBackupsDirectory = () =>
  hasWorkDirectory() ? `${workDirectory}/backups` : fallbackBackupsDirectory;

/** Returns why an existing file must not be replaced after a backup, if there is a reason. */
export function findBackupObstacle(
  file: string,
  { needsWorkDirectory = true } = {},
): string | undefined {
  // Replacing the content would change a file that the command does not name.
  if (lstatSync(inRoot(file)).isSymbolicLink()) return "it is a symbolic link to another file";
  if (needsWorkDirectory && !hasWorkDirectory())
    return `the project has no ${workDirectory} directory`;
  return mayWriteBackups() ? undefined : `${getBackupsDirectory()} is not a writable directory`;
}

/**
 * Saves the content of a file in a new directory, which receipts never changes again. Returns the path of the backup.
 * Throws `UnusableFileError`.
 */
export function keepBackup(file: string, bytes: Buffer): string {
  try {
    createIgnoredDirectory(inRoot(getBackupsDirectory()));
    const day = new Date().toISOString().slice(0, "YYYY-MM-DD".length);
    const directory = mkdtempSync(inRoot(getBackupsDirectory(), `${day}-`));
    createIgnoredDirectory(directory);
    const backup = path.join(directory, `${path.basename(file)}.bak`);
    writeFileSync(backup, bytes, { flush: true });
    return path.relative(root, backup);
  } catch (error) {
    throw new UnusableFileError(
      `${file}: cannot be saved in ${getBackupsDirectory()}: ${describeFsError(error)}. Move the file, and accept again.`,
    );
  }
}

/** Returns the directory for the versions of files that changed while `add` ran a command. Git ignores it. */
export function prepareRecoveryDirectory(): string {
  const directory = `${hasWorkDirectory() ? workDirectory : fallbackBackupsDirectory}/recovered`;
  createIgnoredDirectory(inRoot(hasWorkDirectory() ? directory : fallbackBackupsDirectory));
  return directory;
}

/** Makes a directory ignore itself, because its content may be private, and the project's own rules may not cover it. */
function createIgnoredDirectory(directory: string): void {
  mkdirSync(directory, { recursive: true });
  const rules = path.join(directory, ".gitignore");
  if (lstatSync(rules, { throwIfNoEntry: false }) === undefined) writeFileSync(rules, "*\n");
}

function mayWriteBackups(): boolean {
  try {
    if (lstatSync(inRoot(getBackupsDirectory()), { throwIfNoEntry: false }) !== undefined)
      accessSync(`${inRoot(getBackupsDirectory())}/`, constants.W_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
