import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { inRoot, reportsDirectory, root, workDirectory } from "../project.ts";
import { UnusableFileError } from "../unusable-file.ts";

const backupsDirectory = `${workDirectory}/backups`;

/** Returns whether the project has a work directory. Creating one would move its latest outputs. */
export function canKeepBackups(): boolean {
  return reportsDirectory === workDirectory;
}

/**
 * Saves the content of a file in a new directory, which receipts never changes again. Returns the path of the backup.
 * Throws `UnusableFileError`.
 */
export function keepBackup(file: string, bytes: Buffer): string {
  try {
    mkdirSync(inRoot(backupsDirectory), { recursive: true });
    const day = new Date().toISOString().slice(0, "YYYY-MM-DD".length);
    const directory = mkdtempSync(inRoot(backupsDirectory, `${day}-`));
    // The content may be private, and the project's own rules may not ignore the work directory.
    writeFileSync(path.join(directory, ".gitignore"), "*\n");
    const backup = path.join(directory, `${path.basename(file)}.bak`);
    writeFileSync(backup, bytes, { flush: true });
    return path.relative(root, backup);
  } catch (error) {
    throw new UnusableFileError(
      `${file}: cannot be saved in ${backupsDirectory}: ${describeFsError(error)}. Move the file, and accept again.`,
    );
  }
}
