import { writeWhole } from "@receipts/disk/write.ts";
import { inRoot } from "../project.ts";
import { UnusableFile } from "../runs/unusable-file.ts";

/**
 * Saves a project file that the user also edits: the manifest or a Markdown file. The write is atomic, so an
 * interrupted command never truncates it.
 */
export function saveEdited(name: string, text: string): void {
  const why = writeWhole(inRoot(name), [text]);
  if (why !== undefined) throw new UnusableFile(`${name}: cannot be written: ${why}.`);
}
