import { existsSync, lstatSync, readlinkSync, realpathSync } from "node:fs";
import path from "node:path";

/** Absolute paths. `hidden` are real paths; the others may pass through symbolic links, or not exist. */
type View = {
  readonly hidden: readonly string[];
  readonly readable: readonly string[];
  readonly writable: readonly string[];
};

type Mount = "--tmpfs" | "--ro-bind" | "--bind";

/**
 * Returns the `bwrap` arguments that empty the hidden directories and put the other paths back. Symbolic links on
 * the way to a path are recreated, so that it resolves as it does outside the sandbox.
 */
export function mountArguments({ hidden, readable, writable }: View): readonly string[] {
  const mounts = new Map<string, Mount>(hidden.map((folder) => [folder, "--tmpfs"]));
  const isHidden = (file: string) =>
    mounts.get(innermost(file, [...mounts.keys()]) ?? "") === "--tmpfs";
  const [toRead, toWrite] = [readable.filter(existsSync), writable.filter(existsSync)];
  for (const file of toWrite.map(realPath)) mounts.set(file, "--bind");
  // Sorting puts a directory before its contents.
  for (const file of toRead.map(realPath).sort()) if (isHidden(file)) mounts.set(file, "--ro-bind");
  const links = [...new Set([...toRead, ...toWrite].flatMap(linksTo))].filter(isHidden);
  return [
    ...[...mounts]
      .sort(([left], [right]) => (left < right ? -1 : 1))
      .flatMap(([file, mount]) => argumentsOf(mount, file)),
    ...links.flatMap((link) => ["--symlink", readlinkSync(link), link]),
  ];
}

function argumentsOf(mount: Mount, file: string): readonly string[] {
  if (mount === "--tmpfs") return [mount, file];
  // bubblewrap would create the parents with mode 700, and under root a server runs as another user.
  const parents = mount === "--ro-bind" ? ["--dir", path.dirname(file)] : [];
  return [...parents, mount, file, file];
}

/** Returns the symbolic links that resolving an existing path passes through. */
function linksTo(file: string): readonly string[] {
  const parent = path.dirname(file);
  if (parent === file) return [];
  const here = path.join(realPath(parent), path.basename(file));
  if (lstatSync(here, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return linksTo(parent);
  const target = path.resolve(path.dirname(here), readlinkSync(here));
  return [...linksTo(parent), here, ...linksTo(target)];
}

/** Returns the innermost of the directories that is, or contains, a path. */
export function innermost(file: string, folders: readonly string[]): string | undefined {
  return folders
    .filter((folder) => file === folder || file.startsWith(`${folder}${path.sep}`))
    .sort((left, right) => right.length - left.length)[0];
}

/** Resolves symbolic links. Returns a path that does not exist unchanged. */
export function realPath(file: string): string {
  return existsSync(file) ? realpathSync(file) : file;
}
