import { realpathSync } from "node:fs";
import { sep } from "node:path";
import { isSameFile, isSameTarget, statOf, type Target, targetOf } from "./target.ts";
import { whyNot } from "./why.ts";
import { type NewFile, type WriteFault, writeTogether } from "./write.ts";

/** The files that a command reads and those that it is going to write. */
export type FileUse = {
  /** A folder stands for all files in it. A file that is also overwritten belongs only in `writes`. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
};

/** What a command may write, or why it may not. */
export type Outputs =
  | {
      readonly ok: true;
      /** Writes all of these files or none. Returns the failure, if any. */
      readonly write: (files: readonly NewFile[]) => WriteFault | undefined;
    }
  | { readonly ok: false; readonly fault: WriteFault };

/**
 * Looks, before a command begins, whether its outputs would overwrite one of its inputs or each other,
 * whatever links and spellings their paths are made of. Writes nothing itself:
 *
 *     const outputs = claimOutputs({ reads: ["events.json"], writes: ["result.json", "book.json"] });
 *     if (!outputs.ok) return refuse(outputs.fault);
 *     …
 *     const fault = outputs.write([{ path: "result.json", pieces: [result] }, …]);
 */
export function claimOutputs(use: FileUse): Outputs {
  const fault = faultOf(use);
  if (fault !== undefined) return { ok: false, fault };
  // A link may lead elsewhere by the time that the command is done.
  return { ok: true, write: (files) => faultOf(use) ?? writeTogether(files) };
}

function faultOf({ reads, writes }: FileUse): WriteFault | undefined {
  const taken: { readonly path: string; readonly place: Target }[] = [];
  for (const path of writes) {
    try {
      const place = targetOf(path);
      const read = reads.find((it) => isRead(it, place));
      if (read !== undefined) return { path, why: inputWords(path, read) };
      const other = taken.find((it) => isSameTarget(it.place, place));
      if (other !== undefined) return { path, why: outputWords(path, other.path) };
      taken.push({ path, place });
    } catch (error) {
      return { path, why: whyNot(error) };
    }
  }
  return undefined;
}

/** Tells whether `place` is the input `path`, or lies inside that folder. */
function isRead(path: string, place: Target): boolean {
  const stat = statOf(path);
  if (stat?.isDirectory() === true) {
    return place.path.startsWith(`${realpathSync.native(path).replace(/[/\\]$/, "")}${sep}`);
  }
  if (stat === undefined) return isToBeThere(path, place);
  return place.holds === "file" && isSameFile(stat, place.stat);
}

/**
 * Tells whether `place` is an input that does not exist yet, such as a folder the command will create.
 */
function isToBeThere(path: string, place: Target): boolean {
  try {
    return isSameTarget(targetOf(path), place);
  } catch {
    return false;
  }
}

function inputWords(path: string, input: string): string {
  const which = path === input ? "an input" : `the input ${input}`;
  return `it would overwrite ${which}; choose a different output path`;
}

function outputWords(path: string, other: string): string {
  const which = path === other ? "used for two outputs" : `the same file as the output ${other}`;
  return `it is ${which}; give each output its own path`;
}
