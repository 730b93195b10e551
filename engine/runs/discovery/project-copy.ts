import { accessSync, constants, existsSync, lstatSync, statSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isCovered } from "../../paths/globs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { inRoot, manifestPath } from "../../project.ts";
import type { Executor } from "../execution/executor.ts";
import { findGitDirectory } from "../execution/git-directory.ts";
import { hasBubblewrap } from "../execution/sandbox/bubblewrap.ts";
import { findWorkingTracer } from "../execution/tracing/strace.ts";
import type { WorkspaceLayout } from "../execution/workspace.ts";
import { isLogIndex } from "../inputs/databases.ts";
import { homeLibraries, isDependencyDirectory } from "../inputs/dependencies.ts";
import { resolveLinks } from "../inputs/links.ts";

export type ProjectCopy = WorkspaceLayout & {
  /** The directories of libraries among the read-only ones. */
  readonly libraries: readonly string[];
  /** Files that could not be copied because their names are not UTF-8. */
  readonly unnamed: readonly string[];
};

/**
 * Plans a scratch copy of the project as a run sees it, without the paths in `omitted`. Libraries,
 * caches and directories outside the project can be huge, so they are shown read-only instead of being copied. Without bubblewrap
 * or a tracer, caches are left out and linked directories are copied.
 */
export function planProjectCopy(
  run: Run,
  { view, readOutput, readStoredOutput, hasFailed, unsaved }: Executor,
  omitted: readonly string[],
): ProjectCopy {
  const files = new Map<string, Buffer | { file: string; length: number }>();
  const directories = [...(run.directories ?? [])];
  const libraries = new Set([...homeLibraries, ...(run.dependencies ?? [])]);
  const mounted = hasBubblewrap() ? [manifestPath] : [];
  // Only a trace shows a read in a mounted directory.
  const canMount = hasBubblewrap() && findWorkingTracer() !== undefined;
  const unnamed: string[] = [];
  const links = [...(run.links ?? [])];
  // A wildcard must not skip the output of a failed run unnoticed. Its reader fails once that is an input.
  const readLatest = (id: string, name: string) =>
    (hasFailed(id) ? readStoredOutput : readOutput)(id, name);
  const addFile = (name: string) => {
    const producer = run.materials.find((input) => input.name === name)?.from;
    const from = producer ?? view.getProducers(name)[0];
    const file = inRoot(name);
    try {
      const content = from === undefined ? unsaved.get(name) : readLatest(from, name);
      if (content === undefined) accessSync(file, constants.R_OK);
      files.set(name, content ?? { file, length: statSync(file).size });
    } catch {
      // The command could not read it either.
      if (name.includes("\ufffd")) unnamed.push(name);
    }
  };
  const addDirectory = (name: string, above: readonly string[]): void => {
    const real = resolveRealPath(inRoot(name));
    if (libraries.has(name) || isDependencyDirectory(name)) libraries.add(name);
    else if (canMount && isLeftInPlace(name, run)) mounted.push(name);
    else if (!above.includes(real) && !isCache(name)) {
      directories.push(name);
      visit(name, [...above, real]);
    }
  };
  const visit = (directory: string, above: readonly string[]): void => {
    for (const name of view.listEntries(directory).filter((each) => !isCovered(each, omitted))) {
      const [link] = resolveLinks(name, run).links;
      if (link !== undefined) links.push(link);
      else if (view.getKind(name) !== "file") addDirectory(name, above);
      else if (!isLogIndex(name)) addFile(name);
    }
  };
  visit(".", [resolveRealPath(inRoot())]);
  const readOnly = [...libraries, ...mounted];
  const repository = findGitDirectory();
  const writable = run.modifiedInputs ?? [];
  return {
    files,
    directories,
    readOnly,
    links,
    writable,
    repository,
    watchesReads: true,
    libraries: [...libraries],
    unnamed,
  };
}

/** A cache or a linked directory stays in place, unless the run writes into it. */
function isLeftInPlace(name: string, { directories = [], directory }: Run): boolean {
  if ([...directories, directory].some((each) => `${each}/`.startsWith(`${name}/`))) return false;
  const file = inRoot(name);
  const isLink = lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
  return isLink || isCache(name);
}

/** Returns whether a directory of the project is a cache, by the Cache Directory Tagging Specification. */
export function isCache(name: string): boolean {
  return existsSync(path.join(inRoot(name), "CACHEDIR.TAG"));
}
