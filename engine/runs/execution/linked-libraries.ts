import fs from "node:fs";
import path from "node:path";
import { isWithin } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { inRoot, root } from "../../project.ts";
import { findEnclosingDependency } from "../inputs/dependencies.ts";

/**
 * Shows a directory of libraries in a copy of the project without mounting it. The link to a workspace package leads to
 * the package in the copy, as it does in a mount, so that its files are found as inputs.
 */
export function linkLibraries(name: string, copy: string): void {
  const target = path.join(copy, name);
  fs.mkdirSync(path.dirname(target), { recursive: true });
  const entries = listPackages(name);
  if (!entries.some((entry) => findWorkspaceSource(entry) !== undefined)) {
    fs.symlinkSync(resolveRealPath(inRoot(name)), target);
    return;
  }
  for (const entry of entries) {
    const [link, source] = [path.join(copy, entry), findWorkspaceSource(entry)];
    fs.mkdirSync(path.dirname(link), { recursive: true });
    fs.symlinkSync(source === undefined ? inRoot(entry) : path.join(copy, source), link);
  }
}

/** Lists the entries of a `node_modules` directory, with those of each scope and of `.bin` in its place. */
function listPackages(directory: string): readonly string[] {
  if (path.basename(directory) !== "node_modules") return [];
  return fs.readdirSync(inRoot(directory), { withFileTypes: true }).flatMap((entry) => {
    const name = `${directory}/${entry.name}`;
    const isGroup = entry.isDirectory() && (entry.name.startsWith("@") || entry.name === ".bin");
    return isGroup ? fs.readdirSync(inRoot(name)).map((each) => `${name}/${each}`) : name;
  });
}

/** Returns the path among the project's sources that a link leads to, if any. */
function findWorkspaceSource(name: string): string | undefined {
  if (!fs.lstatSync(inRoot(name)).isSymbolicLink()) return undefined;
  const source = path.relative(resolveRealPath(root), resolveRealPath(inRoot(name)));
  return isWithin(source, "..") || findEnclosingDependency(source) ? undefined : source;
}
