import { readUtf8 } from "@receipts/disk/read.ts";
import { writeFileAtomic } from "@receipts/disk/write.ts";
import { inRoot } from "../project.ts";
import { UnusableFile } from "../runs/unusable-file.ts";

/**
 * Saves a project file that the user also edits: the manifest or a Markdown file. The write is atomic, so an
 * interrupted command never truncates it.
 */
export function saveEdited(name: string, text: string): void {
  const why = writeFileAtomic(inRoot(name), [text]);
  if (why !== undefined) throw new UnusableFile(`${name}: cannot be written: ${why}.`);
}

/** Returns a function that throws `UnusableFile` if a project file has changed since this call. */
export function guardAgainstEdits(name: string): () => void {
  const state = () => JSON.stringify(readUtf8(inRoot(name)));
  const before = state();
  return () => {
    if (state() === before) return;
    throw new UnusableFile(
      `${name} changed while the command ran, and was not overwritten. Run the command again.`,
    );
  };
}
