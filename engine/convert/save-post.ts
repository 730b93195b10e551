import { lstatSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { writeFilesAtomic } from "@receipts/disk/write.ts";
import { inRoot, readProjectFile } from "../project.ts";
import { UnusableFileError } from "../unusable-file.ts";
import type { Conversion } from "./convert-post.ts";

/** Writes a post and its pictures, or nothing. `target` is a path in the project. Throws `UnusableFileError`. */
export function savePost(target: string, { mdx, pictures }: Conversion): void {
  const directory = path.dirname(target);
  const copies = [...pictures]
    .map(([name, file]) => ({
      name: path.join(directory, name),
      bytes: attempt(`${file} cannot be read`, () => readFileSync(file)),
    }))
    // The source may be in this directory, or an earlier conversion was interrupted.
    .filter(({ name, bytes }) => !readProjectFile(name)?.equals(bytes));
  const files = [...copies, { name: target, bytes: Buffer.from(mdx) }];
  checkUnused(files.map(({ name }) => name));
  const created = attempt(`${directory} cannot be created`, () =>
    mkdirSync(inRoot(directory), { recursive: true }),
  );
  const error = writeFilesAtomic(
    files.map(({ name, bytes }) => ({ path: inRoot(name), chunks: [bytes] })),
  );
  if (error === undefined) return;
  if (created !== undefined) rmSync(created, { recursive: true });
  throw new UnusableFileError(`${error.path} cannot be written: ${error.reason}.`);
}

/** Throws `UnusableFileError` if one of these paths in the project exists, even as a broken link. */
export function checkUnused(names: readonly string[]): void {
  for (const name of names)
    if (
      attempt(`${name} cannot be written`, () => lstatSync(inRoot(name), { throwIfNoEntry: false }))
    )
      throw new UnusableFileError(
        `${name} exists, so nothing was written. Move it away, or choose another ID with --id.`,
      );
}

function attempt<Value>(problem: string, action: () => Value): Value {
  try {
    return action();
  } catch (error) {
    throw new UnusableFileError(`${problem}: ${describeFsError(error)}.`);
  }
}
