import { accessSync, constants, statfsSync } from "node:fs";
import os from "node:os";
import { UnavailableError } from "../requirements.ts";

/** The types of tmpfs and ramfs, from statfs(2). */
const memoryTypes = [0x01021994, 0x858458f6];

/** Returns a directory for temporary files that is not in memory. Throws `UnavailableError` if there is none. */
export function findDiskDirectory(): string {
  const directory = [os.tmpdir(), "/var/tmp"].find(isWritableDisk);
  if (directory !== undefined) return directory;
  throw new UnavailableError(
    `a recording needs a directory on disk, but ${os.tmpdir()} is in memory. Set TMPDIR to another directory outside the project.`,
  );
}

function isWritableDisk(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK);
    return !memoryTypes.includes(statfsSync(directory).type);
  } catch {
    return false;
  }
}
