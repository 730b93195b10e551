import { createHash } from "node:crypto";

/**
 * Identifies one build of a program, as stored in an archive's `program.json`. The version alone is not enough,
 * because every deploy publishes the current program under the same version and URL.
 */
export type ProgramBuild = {
  readonly version: string;
  /** The JavaScript files in the package's `bin/`, sorted. */
  readonly files: readonly string[];
  readonly sha256: string;
};

/** Returns one SHA-256 digest of the files. `read` returns undefined for a missing file. */
export function hashFiles(
  files: readonly string[],
  read: (name: string) => Uint8Array | undefined,
): string {
  const hash = createHash("sha256");
  for (const name of files) {
    const bytes = read(name);
    hash.update(`${name} ${bytes?.length ?? "missing"}\n`).update(bytes ?? "");
  }
  return hash.digest("hex");
}
