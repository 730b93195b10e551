import { existsSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { listParents } from "../../paths/globs.ts";
import { inRoot } from "../../project.ts";

/** The places in the home directory where package managers install libraries and toolchains. */
export const homeLibraries = [
  "~/.cache/R/renv",
  "~/.cargo",
  "~/.local/lib",
  "~/.rustup",
  "~/R",
  "~/Library/Python",
  "~/Library/R",
  "~/go/pkg/mod",
];

/** A file or directory that marks a virtualenv, a conda environment or the output of `cargo vendor`. */
const markers = ["pyvenv.cfg", "conda-meta", ".cargo-checksum.json"];

/** Returns whether a directory of the project contains installed libraries. */
export function isDependencyDirectory(name: string): boolean {
  if (/(?:^|\/)(?:node_modules|renv\/library)$/.test(name)) return true;
  return markers.some((marker) => existsSync(inRoot(name, marker)));
}

/** Returns whether a directory, by its absolute path or its name in the project, is a virtualenv. */
export function isVirtualenv(directory: string): boolean {
  return existsSync(path.resolve(inRoot(), directory, "pyvenv.cfg"));
}

/** Returns the dependency directory of the project that is or contains a path. */
export function findEnclosingDependency(name: string): string | undefined {
  return [...listParents(name), name].find(isDependencyDirectory);
}

export function isInHome(dependency: string): boolean {
  return dependency.startsWith("~/");
}

/** Returns where a dependency directory is on this machine. */
export function getDependencyPath(dependency: string): string {
  return isInHome(dependency) ? path.join(os.homedir(), dependency.slice(2)) : inRoot(dependency);
}
