import { mkdirSync, rmdirSync } from "node:fs";
import path from "node:path";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { deleteAbandonedStaging } from "@receipts/disk/staging.ts";
import { writeFilesAtomic } from "@receipts/disk/write.ts";
import { sha256 } from "../bytes.ts";
import { isWithin, listParents } from "../paths/globs.ts";
import { resolveRealPath } from "../paths/real-path.ts";
import { artifactsDirectory, inRoot } from "../project.ts";
import { UnusableFileError } from "../unusable-file.ts";
import { appendToRecord, readRecord, readRecordLines } from "./record.ts";

// Writes outputs to their places among the user's files, and keeps a local record of their content.

/** The content of an output in its place. `file` is its path in the project. */
export type PlacedFile = {
  readonly file: string;
  readonly realPath: string;
  readonly bytes: Buffer;
};

const recordName = ".owned-outputs";

/** The record has a directory as its name with a final slash, and this content. */
const noBytes = Buffer.of();

/** Returns whether receipts left a file with these bytes on this machine. */
export function wasPlaced(file: string, bytes: Buffer): boolean {
  const entry = readRecord(inRoot(artifactsDirectory, recordName))?.get(file);
  return entry?.digests.includes(sha256(bytes)) ?? false;
}

/** Returns the digests of all versions that receipts ever left in each place on this machine. */
export function listPlacedDigests(): ReadonlyMap<string, ReadonlySet<string>> {
  const digests = new Map<string, Set<string>>();
  for (const [, digest, file] of readRecordLines(inRoot(artifactsDirectory, recordName)))
    digests.set(file, (digests.get(file) ?? new Set<string>()).add(digest));
  return digests;
}

/** Records that files have, or are about to get, an accepted result or a generated script. */
export function recordPlaced(
  files: readonly Omit<PlacedFile, "realPath">[],
  state: "writing" | "written" = "written",
): void {
  const record = inRoot(artifactsDirectory, recordName);
  if (files.length === 0 || readRecord(record) === undefined) return;
  appendToRecord(
    record,
    files.map(({ file, bytes }) => [state, sha256(bytes), file]),
  );
}

/** Writes all of the files, or none. Throws `UnusableFileError`. */
export function placeFiles(files: readonly PlacedFile[]): void {
  for (const { file, realPath } of files) {
    try {
      const first = mkdirSync(path.dirname(realPath), { recursive: true });
      const created = listParents(file).filter(
        (name) => first !== undefined && isWithin(resolveRealPath(inRoot(name)), first),
      );
      recordPlaced(created.map((name) => ({ file: `${name}/`, bytes: noBytes })));
    } catch (error) {
      throw new UnusableFileError(`${file}: cannot be written: ${describeFsError(error)}.`);
    }
  }
  recordPlaced(files, "writing");
  for (const directory of new Set(files.map(({ realPath }) => path.dirname(realPath))))
    deleteAbandonedStaging(directory);
  const error = writeFilesAtomic(
    files.map(({ realPath, bytes }) => ({ path: realPath, chunks: [bytes] })),
  );
  if (error !== undefined) {
    const failed = files.find(({ realPath }) => realPath === error.path);
    throw new UnusableFileError(`${failed?.file}: cannot be written: ${error.reason}.`);
  }
  recordPlaced(files);
}

/** Deletes an empty directory if receipts created it for an output on this machine. Returns whether it did. */
export function removePlacedDirectory(name: string): boolean {
  const record = inRoot(artifactsDirectory, recordName);
  if (!readRecord(record)?.get(`${name}/`)?.isWritten) return false;
  appendToRecord(record, [["deleting", "", `${name}/`]]);
  try {
    rmdirSync(inRoot(name));
    return true;
  } catch {
    return false;
  }
}
