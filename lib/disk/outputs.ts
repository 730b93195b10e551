import { realpathSync } from "node:fs";
import { sep } from "node:path";
import { describeFsError } from "./fs-error.ts";
import { type FileToWrite, type WriteError, writeFilesAtomic } from "./write.ts";
import {
  isSameFile,
  isSameTarget,
  resolveWriteTarget,
  statIfExists,
  type WriteTarget,
} from "./write-target.ts";

/** The files that a command reads and those that it is going to write. */
export type FileUse = {
  /**
   * The input paths. A directory counts as all of the files in it. A file that is both read and overwritten is listed
   * only in `writes`.
   */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
};

/** A function that writes a command's outputs, or the reason why they cannot be written. */
export type ClaimedOutputs =
  | {
      readonly ok: true;
      /** Writes either all of these files or none of them. Returns the error if writing fails. */
      readonly value: (files: readonly FileToWrite[]) => WriteError | undefined;
    }
  | { readonly ok: false; readonly error: WriteError };

/**
 * Checks, before a command runs, that none of its outputs would overwrite an input or another output, even through a
 * link or a different spelling of the path. It writes nothing itself, but returns a function that does:
 *
 *      const outputs = claimOutputs({ reads: ["events.json"], writes: ["result.json", "book.json"] });
 *      if (!outputs.ok) return reject(outputs.error);
 *      …
 *      const write = outputs.value;
 *      const error = write([{ path: "result.json", chunks: [result] }, …]);
 */
export function claimOutputs(fileUse: FileUse): ClaimedOutputs {
  const conflict = findConflict(fileUse);
  if (conflict !== undefined) return { ok: false, error: conflict };
  // Check again, since a link may have changed while the command ran.
  return { ok: true, value: (files) => findConflict(fileUse) ?? writeFilesAtomic(files) };
}

function findConflict({ reads, writes }: FileUse): WriteError | undefined {
  const earlierOutputs: { readonly path: string; readonly target: WriteTarget }[] = [];
  for (const path of writes) {
    try {
      const target = resolveWriteTarget(path);
      const input = reads.find((inputPath) => isInput(inputPath, target));
      if (input !== undefined) return { path, reason: formatInputConflict(path, input) };
      const other = earlierOutputs.find((output) => isSameTarget(output.target, target));
      if (other !== undefined) return { path, reason: formatOutputConflict(path, other.path) };
      earlierOutputs.push({ path, target });
    } catch (error) {
      return { path, reason: describeFsError(error) };
    }
  }
  return undefined;
}

/** Returns whether `target` is the input `path`, or lies inside that directory. */
function isInput(path: string, target: WriteTarget): boolean {
  const stat = statIfExists(path);
  if (stat?.isDirectory() === true) {
    return target.path.startsWith(`${realpathSync.native(path).replace(/[/\\]$/, "")}${sep}`);
  }
  if (stat === undefined) return isFutureInput(path, target);
  return target.kind === "file" && isSameFile(stat, target.stat);
}

/** Returns whether `target` is an input that does not exist yet, such as a directory that the command will create. */
function isFutureInput(path: string, target: WriteTarget): boolean {
  try {
    return isSameTarget(resolveWriteTarget(path), target);
  } catch {
    return false;
  }
}

function formatInputConflict(path: string, input: string): string {
  const subject = path === input ? "an input" : `the input ${input}`;
  return `it would overwrite ${subject}; choose a different output path`;
}

function formatOutputConflict(path: string, other: string): string {
  const subject = path === other ? "used for two outputs" : `the same file as the output ${other}`;
  return `it is ${subject}; give each output its own path`;
}
