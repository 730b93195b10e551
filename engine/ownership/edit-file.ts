import { isDeepStrictEqual } from "node:util";
import { readBytes } from "@receipts/disk/read.ts";
import { writeFileAtomic } from "@receipts/disk/write.ts";
import { inRoot } from "../project.ts";
import { UnusableFileError } from "../unusable-file.ts";

/**
 * Saves a project file that the user also edits: the manifest or a Markdown file. The write is atomic, so an
 * interrupted command never truncates it.
 */
export function saveUserFile(name: string, text: string): void {
  const reason = writeFileAtomic(inRoot(name), [text]);
  if (reason !== undefined) throw new UnusableFileError(`${name}: cannot be written: ${reason}.`);
}

/** Returns a function that throws `UnusableFileError` if a project file has changed since this call. */
export function createEditGuard(name: string): () => void {
  const before = readBytes(inRoot(name));
  return () => {
    if (isDeepStrictEqual(readBytes(inRoot(name)), before)) return;
    throw new UnusableFileError(
      `${name} changed while the command ran, and was not overwritten. Run the command again.`,
    );
  };
}
