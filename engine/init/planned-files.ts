import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { inspectPath, replaceFile } from "../ownership/files.ts";
import { UnusableFileError } from "../unusable-file.ts";

/** A file to write. `name` is relative to `base`. */
export type PlannedFile = {
  readonly base: string;
  readonly name: string;
  readonly content: string | Uint8Array;
  /** Whether the content includes that of an existing file, and so may replace it. */
  readonly isMerged?: boolean;
};

/** Throws `UnusableFileError` if anything is in the way of a file. */
export function checkPlannedFiles(files: readonly PlannedFile[]): void {
  for (const { base, name, isMerged } of files) {
    const state = inspectPath(base, name);
    if (state.kind === "nothing" || (state.kind === "file" && isMerged)) continue;
    const obstacle = path.join(base, state.kind === "blocked" ? state.by : name);
    throw new UnusableFileError(
      `init: ${path.relative(".", obstacle)} is in the way. Move it, and run the command again. Nothing was written.`,
    );
  }
}

/** Writes a file, and returns the line to print. */
export function writePlannedFile({ base, name, content, isMerged }: PlannedFile): string {
  const file = path.relative(".", path.join(base, name));
  if (isMerged && inspectPath(base, name).kind === "file") {
    replaceFile(base, name, content);
    return `updated  ${file}`;
  }
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, content, { flag: "wx" });
  return `created  ${file}`;
}
