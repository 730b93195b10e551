import { accessSync, constants, lstatSync, mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { inRoot, reportsDirectory, root, workDirectory } from "../project.ts";
import { UnusableFileError } from "../unusable-file.ts";

// Creating a work directory would move the project's latest outputs.
const getBackupsDirectory = () => `${reportsDirectory}/backups`;

/** Returns why an existing file must not be replaced after a backup, if there is a reason. */
export function findBackupObstacle(
  file: string,
  { needsWorkDirectory = true } = {},
): string | undefined {
  // Replacing the content would change a file that the command does not name.
  if (lstatSync(inRoot(file)).isSymbolicLink()) return "it is a symbolic link to another file";
  if (needsWorkDirectory && reportsDirectory !== workDirectory)
    return `the project has no ${workDirectory} directory`;
  return mayWriteBackups() ? undefined : `${getBackupsDirectory()} is not a writable directory`;
}

/**
 * Saves the content of a file in a new directory, which receipts never changes again. Returns the path of the backup.
 * Throws `UnusableFileError`.
 */
export function keepBackup(file: string, bytes: Buffer): string {
  try {
    mkdirSync(inRoot(getBackupsDirectory()), { recursive: true });
    const day = new Date().toISOString().slice(0, "YYYY-MM-DD".length);
    const directory = mkdtempSync(inRoot(getBackupsDirectory(), `${day}-`));
    // The content may be private, and the project's own rules may not ignore the work directory.
    writeFileSync(path.join(directory, ".gitignore"), "*\n");
    const backup = path.join(directory, `${path.basename(file)}.bak`);
    writeFileSync(backup, bytes, { flush: true });
    return path.relative(root, backup);
  } catch (error) {
    throw new UnusableFileError(
      `${file}: cannot be saved in ${getBackupsDirectory()}: ${describeFsError(error)}. Move the file, and accept again.`,
    );
  }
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
