import { spawnSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { isWithin } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { inRoot, root } from "../../project.ts";
import { findEnclosingDependency } from "../inputs/dependencies.ts";
import { UnavailableError } from "../requirements.ts";
import { linkLibraries } from "./linked-libraries.ts";

// `find`, `du` and `grep -r` do not follow a symbolic link, so a recorded run gets copies of its libraries. Hard links
// would be faster, but they let a command write to the user's files, and change the times that the run cache compares.

/** More is written to disk first, so that the writeback does not disturb a timing. */
const unflushedBytesMax = 16 * 1024 * 1024;

/** Copies directories of libraries into a copy of the project, with their modes, times and links. Throws `UnavailableError`. */
export function copyLibraries(names: readonly string[], copy: string): void {
  const top = resolveRealPath(root);
  const hardLinks = new Map<string, string>();
  let bytes = 0;
  const copyFile = (source: string, target: string, stats: fs.Stats) => {
    const identity = `${stats.dev}:${stats.ino}`;
    const first = hardLinks.get(identity);
    if (first !== undefined) return fs.linkSync(first, target);
    if (stats.nlink > 1) hardLinks.set(identity, target);
    bytes += stats.size;
    fs.copyFileSync(source, target, fs.constants.COPYFILE_FICLONE);
  };
  const copyEntry = (name: string): void => {
    const [source, target] = [path.join(top, name), path.join(copy, name)];
    const stats = fs.lstatSync(source);
    if (stats.isSymbolicLink()) fs.symlinkSync(getLinkText(name, top, names), target);
    else if (stats.isFile()) copyFile(source, target, stats);
    else if (stats.isDirectory()) {
      fs.mkdirSync(target, { recursive: true });
      for (const entry of fs.readdirSync(source)) copyEntry(`${name}/${entry}`);
    } else return;
    fs.lutimesSync(target, stats.atimeMs / 1000, stats.mtimeMs / 1000);
  };
  for (const name of names) {
    fs.mkdirSync(path.dirname(path.join(copy, name)), { recursive: true });
    try {
      // It is a link in the project too.
      if (fs.lstatSync(inRoot(name)).isSymbolicLink()) linkLibraries(name, copy);
      else copyEntry(name);
    } catch (error) {
      throw new UnavailableError(
        `a recording needs a copy of ${name}: ${getErrorMessage(error)}. Make its files readable, or set TMPDIR to a directory with more space.`,
      );
    }
  }
  if (bytes > unflushedBytesMax) spawnSync("sync", ["-f", copy]);
}

/** A link to the project's sources or to a copied library stays in the copy. Any other leads to the original. */
function getLinkText(name: string, top: string, copied: readonly string[]): string {
  const text = fs.readlinkSync(path.join(top, name));
  const directory = resolveRealPath(path.dirname(path.join(top, name)));
  const original = path.resolve(directory, text);
  const target = path.relative(top, original);
  const isInCopy =
    copied.some((library) => isWithin(target, library)) ||
    !(isWithin(target, "..") || findEnclosingDependency(target));
  if (!isInCopy) return original;
  return path.isAbsolute(text) ? path.relative(directory, original) || "." : text;
}
