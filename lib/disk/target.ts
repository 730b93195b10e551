import type { BigIntStats, PathLike } from "node:fs";
import {
  existsSync,
  lstatSync,
  mkdtempSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, isAbsolute, join } from "node:path";

/** Where a path leads through all its links. */
export type Target =
  | { readonly holds: "file"; readonly path: string; readonly stat: BigIntStats }
  /** A file can be made here. */
  | { readonly holds: "nothing"; readonly path: string; readonly folder: BigIntStats }
  /** A terminal, a pipe and the like, which lose nothing when they are written to. */
  | { readonly holds: "device"; readonly path: string };

const linksMax = 40;

/** Resolves the place that writing to `path` would write to. Throws the system's error. */
export function targetOf(path: string, links = 0): Target {
  const stat = statOf(path);
  if (stat?.isDirectory() === true) throw refusal("EISDIR");
  if (stat?.isFile() === true) return { holds: "file", path: realpathSync.native(path), stat };
  if (stat !== undefined) return { holds: "device", path };
  if (basename(path) === "" || path.endsWith("/")) throw refusal("ENOENT");
  // Node's own `realpath` takes `link/..` for the folder that holds the link; the system does not.
  const parent = realpathSync.native(dirname(path));
  const here = join(parent, basename(path));
  if (lstatSync(here, { throwIfNoEntry: false })?.isSymbolicLink() === true) {
    if (links === linksMax) throw refusal("ELOOP");
    const target = readlinkSync(here);
    return targetOf(isAbsolute(target) ? target : `${parent}/${target}`, links + 1);
  }
  const folder = statSync(parent, { bigint: true });
  if (!folder.isDirectory()) throw refusal("ENOTDIR");
  return { holds: "nothing", path: here, folder };
}

/** Tells whether two targets are the same file, whatever links and spellings led to them. */
export function isSameTarget(one: Target, other: Target): boolean {
  if (one.holds === "file" && other.holds === "file") return isSameFile(one.stat, other.stat);
  if (one.holds !== "nothing" || other.holds !== "nothing") return false;
  if (!isSameFile(one.folder, other.folder)) return false;
  const [name, otherName] = [basename(one.path), basename(other.path)];
  if (name === otherName) return true;
  return folded(name) === folded(otherName) && isOneSpelling(dirname(one.path), name, otherName);
}

export function isSameFile(one: BigIntStats, other: BigIntStats): boolean {
  return one.dev === other.dev && one.ino === other.ino;
}

/** Returns the status of a path after following links, or undefined if nothing is there. */
export function statOf(path: PathLike): BigIntStats | undefined {
  try {
    return statSync(path, { bigint: true, throwIfNoEntry: false });
  } catch (error) {
    // `targetOf` reports a loop of links when it follows them.
    if (error instanceof Error && "code" in error && error.code === "ELOOP") return undefined;
    throw error;
  }
}

/** Returns a name as a file system compares it that ignores case and Unicode normalization. */
function folded(name: string): string {
  return name.normalize("NFD").toUpperCase();
}

/** Tells whether a folder treats two names as one. Tries it out, since each folder may differ. */
function isOneSpelling(folder: string, name: string, otherName: string): boolean {
  const trial = mkdtempSync(join(folder, ".unfinished-"));
  try {
    writeFileSync(join(trial, name), "");
    return existsSync(join(trial, otherName));
  } finally {
    rmSync(trial, { recursive: true });
  }
}

function refusal(code: string): Error {
  return Object.assign(new Error(code), { code });
}
