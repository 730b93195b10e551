import type { BigIntStats, PathLike } from "node:fs";
import {
  existsSync,
  lstatSync,
  readlinkSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, isAbsolute, join } from "node:path";
import { createStagingDirectory, deleteStagingDirectory } from "./staging.ts";

/** The destination of a path after all symbolic links are resolved. */
export type WriteTarget =
  | { readonly kind: "file"; readonly path: string; readonly stat: BigIntStats }
  /** The file does not exist, and can be created. */
  | { readonly kind: "missing"; readonly path: string; readonly parentStat: BigIntStats }
  /** A terminal, a pipe or a similar device. Writing to it overwrites no data. */
  | { readonly kind: "device"; readonly path: string };

const linksMax = 40;

/**
 * Resolves where a write to `path` would go. Throws a file system error, such as EISDIR, if the path cannot be
 * written.
 */
export function resolveWriteTarget(path: string, linkDepth = 0): WriteTarget {
  const stat = statIfExists(path);
  if (stat?.isDirectory() === true) throw createSystemError("EISDIR");
  if (stat?.isFile() === true) return { kind: "file", path: realpathSync.native(path), stat };
  if (stat !== undefined) return { kind: "device", path };
  if (basename(path) === "" || path.endsWith("/")) throw createSystemError("ENOENT");
  // Use the native `realpath`. Node's JavaScript version resolves `link/..` to the directory that contains the link,
  // which is not what the operating system does.
  const parent = realpathSync.native(dirname(path));
  const resolvedPath = join(parent, basename(path));
  if (lstatSync(resolvedPath, { throwIfNoEntry: false })?.isSymbolicLink() === true) {
    if (linkDepth === linksMax) throw createSystemError("ELOOP");
    const target = readlinkSync(resolvedPath);
    return resolveWriteTarget(isAbsolute(target) ? target : `${parent}/${target}`, linkDepth + 1);
  }
  const parentStat = statSync(parent, { bigint: true });
  if (!parentStat.isDirectory()) throw createSystemError("ENOTDIR");
  return { kind: "missing", path: resolvedPath, parentStat };
}

/** Returns whether two targets are the same file, even if they were reached through different links or spellings. */
export function isSameTarget(one: WriteTarget, other: WriteTarget): boolean {
  if (one.kind === "file" && other.kind === "file") return isSameFile(one.stat, other.stat);
  if (one.kind !== "missing" || other.kind !== "missing") return false;
  if (!isSameFile(one.parentStat, other.parentStat)) return false;
  const [name, otherName] = [basename(one.path), basename(other.path)];
  if (name === otherName) return true;
  return (
    foldName(name) === foldName(otherName) && areNamesEquivalent(dirname(one.path), name, otherName)
  );
}

export function isSameFile(one: BigIntStats, other: BigIntStats): boolean {
  return one.dev === other.dev && one.ino === other.ino;
}

/** Returns the stats of a path after following links, or undefined if the path does not exist. */
export function statIfExists(path: PathLike): BigIntStats | undefined {
  try {
    return statSync(path, { bigint: true, throwIfNoEntry: false });
  } catch (error) {
    // Ignore a symbolic link loop here. `resolveWriteTarget` reports it when it follows the links itself.
    if (error instanceof Error && "code" in error && error.code === "ELOOP") return undefined;
    throw error;
  }
}

/** Normalizes a name the way a file system that ignores case and Unicode normalization does. */
function foldName(name: string): string {
  return name.normalize("NFD").toUpperCase();
}

/**
 * Returns whether a directory treats two names as the same file. Creates a probe file, because case sensitivity can
 * vary by directory.
 */
function areNamesEquivalent(directory: string, name: string, otherName: string): boolean {
  const probeDirectory = createStagingDirectory(directory);
  try {
    writeFileSync(join(probeDirectory, `_${name}`), "");
    return existsSync(join(probeDirectory, `_${otherName}`));
  } finally {
    deleteStagingDirectory(probeDirectory);
  }
}

function createSystemError(code: string): Error {
  return Object.assign(new Error(code), { code });
}
