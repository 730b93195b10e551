import { existsSync, lstatSync, readlinkSync } from "node:fs";
import path from "node:path";
import { isWithin } from "../../../paths/globs.ts";
import { resolveRealPath } from "../../../paths/real-path.ts";

/** Absolute paths. `hidden` are real paths; the others may pass through symbolic links, or not exist. */
type SandboxView = {
  readonly hidden: readonly string[];
  readonly readable: readonly string[];
  readonly writable: readonly string[];
};

type Mount = "--tmpfs" | "--ro-bind" | "--bind";

/**
 * Returns the `bwrap` arguments that empty the hidden directories and put the other paths back. Symbolic links on
 * the way to a path are recreated, so that it resolves as it does outside the sandbox.
 */
export function getMountArguments({ hidden, readable, writable }: SandboxView): readonly string[] {
  const mounts = new Map<string, Mount>(hidden.map((directory) => [directory, "--tmpfs"]));
  const isHidden = (file: string) =>
    mounts.get(findInnermost(file, [...mounts.keys()]) ?? "") === "--tmpfs";
  const [toRead, toWrite] = [readable.filter(existsSync), writable.filter(existsSync)];
  for (const file of toWrite.map(resolveRealPath)) mounts.set(file, "--bind");
  // Sorting puts a directory before its contents.
  for (const file of toRead.map(resolveRealPath).sort())
    if (isHidden(file)) mounts.set(file, "--ro-bind");
  const links = [...new Set([...toRead, ...toWrite].flatMap(listLinksOnPath))].filter(isHidden);
  return [
    ...[...mounts]
      .sort(([left], [right]) => (left < right ? -1 : 1))
      .flatMap(([file, mount]) => formatMount(mount, file)),
    ...links.flatMap((link) => ["--symlink", readlinkSync(link), link]),
  ];
}

function formatMount(mount: Mount, file: string): readonly string[] {
  if (mount === "--tmpfs") return [mount, file];
  // bubblewrap would create the parents with mode 700, and under root a server runs as another user.
  const parents = mount === "--ro-bind" ? ["--dir", path.dirname(file)] : [];
  return [...parents, mount, file, file];
}

/** Returns the symbolic links that resolving an existing path passes through. */
function listLinksOnPath(file: string): readonly string[] {
  const parent = path.dirname(file);
  if (parent === file) return [];
  const current = path.join(resolveRealPath(parent), path.basename(file));
  if (lstatSync(current, { throwIfNoEntry: false })?.isSymbolicLink() !== true)
    return listLinksOnPath(parent);
  const target = path.resolve(path.dirname(current), readlinkSync(current));
  return [...listLinksOnPath(parent), current, ...listLinksOnPath(target)];
}

/** Returns the innermost of the directories that is, or contains, a path. */
export function findInnermost(file: string, directories: readonly string[]): string | undefined {
  return directories.filter((each) => isWithin(file, each)).sort((a, b) => b.length - a.length)[0];
}
