import { type Dirent, existsSync, readdirSync, statSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { isWithin } from "../../../paths/globs.ts";
import { resolveRealPath } from "../../../paths/real-path.ts";
import { findInnermost } from "./mounts.ts";

/** Beside a directory of programs, one of these marks an installation: Python, conda, a JDK, TeX Live. */
const libraries = ["lib", "lib64", "libexec", "texmf-dist"];

/** Directories of launchers for programs that are stored beside them: pyenv, asdf, `node_modules`. */
const launchers = ["shims", ".bin"];

/**
 * Returns the paths that the programs in some directories need, where `hidden` directories would conceal them.
 * Never includes a hidden directory itself, or all of `~/.local`, `~/.local/share` or `~/share`.
 */
export function findInstallations(
  directories: readonly string[],
  hidden: readonly string[],
): readonly string[] {
  const needed = new Set<string>();
  const visited = new Set<string>();
  const visit = (directory: string): void => {
    const real = resolveRealPath(directory);
    if (hidden.includes(real)) return;
    needed.add(directory);
    const owner = findInnermost(real, hidden);
    if (owner === undefined || visited.has(real)) return;
    visited.add(real);
    const enclosing = findEnclosingInstallation(real, hidden);
    for (const each of [...enclosing, ...findSharedData(real, hidden)]) needed.add(each);
    for (const link of findNearbyLinks(real, owner, hidden)) {
      needed.add(link);
      const target = path.dirname(resolveRealPath(link));
      if (path.basename(target) === "bin") visit(target);
    }
  };
  for (const directory of directories) visit(directory);
  return [...needed];
}

/** Returns the installation that a directory of programs belongs to, or only its libraries if it is shared. */
function findEnclosingInstallation(
  directory: string,
  hidden: readonly string[],
): readonly string[] {
  const parent = path.dirname(directory);
  // As in bin/x86_64-linux.
  const prefix = path.basename(parent) === "bin" ? path.dirname(parent) : parent;
  if (hidden.includes(prefix) || findInnermost(prefix, hidden) === undefined) return [];
  const own = libraries.map((name) => path.join(prefix, name)).filter(existsSync);
  if (path.basename(prefix) === ".local") return own;
  return own.length > 0 || launchers.includes(path.basename(directory)) ? [prefix] : [];
}

/**
 * Returns the `share` directory beside a `bin` directory. Where it holds personal data, returns only the
 * subdirectories that are named after one of the programs.
 */
function findSharedData(directory: string, hidden: readonly string[]): readonly string[] {
  const share = path.join(path.dirname(directory), "share");
  if (path.basename(directory) !== "bin" || !existsSync(share)) return [];
  const homes = [os.homedir(), ...hidden];
  const personal = [
    ...homes.map((home) => path.join(home, ".local", "share")),
    path.join(os.homedir(), "share"),
    ...hidden,
  ].map(resolveRealPath);
  const isSafe = (file: string) =>
    existsSync(file) && !personal.some((each) => isWithin(each, resolveRealPath(file)));
  if (isSafe(share)) return [share];
  return listEntries(directory)
    .map(({ name }) => path.join(share, name))
    .filter(isSafe);
}

/**
 * Returns the symbolic links to programs that stay in the same top-level directory of `owner`, as those of pipx and uv
 * from `~/.local/bin` into `~/.local/share` do.
 */
function findNearbyLinks(
  directory: string,
  owner: string,
  hidden: readonly string[],
): readonly string[] {
  // Their whole installation is visible already.
  if (launchers.includes(path.basename(directory))) return [];
  const top = path.join(owner, path.relative(owner, directory).split(path.sep)[0] ?? "");
  return listEntries(directory)
    .filter((entry) => entry.isSymbolicLink())
    .map(({ name }) => path.join(directory, name))
    .filter(
      (link) => isFile(link) && findInnermost(resolveRealPath(link), [top, ...hidden]) === top,
    );
}

function listEntries(directory: string): readonly Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    // PATH often names directories that do not exist or cannot be listed.
    return [];
  }
}

function isFile(file: string): boolean {
  return existsSync(file) && statSync(file).isFile();
}
