import { realpathSync } from "node:fs";
import path from "node:path";
import type { DirectoryEntry, FileReader } from "@receipts/command-line/context.ts";
import { librarySources } from "../bosatsu/library/sources.ts";
import { scanImports, scanPackageName } from "../bosatsu/library-selection.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { createDocument, type EditorProject, getOpenFiles } from "./project.ts";

// Keeps a project's closed files in sync with the disk. Not every editor reports changes to them.

/** The server reads at most this many files of a workspace, and warns if there are more. */
const projectFilesMax = 10_000;

/**
 * The maximum number of directories to search below open files that are outside the workspace, such as a file in
 * `$HOME`. The deepest are skipped, with a warning.
 */
export const fallbackDirectoriesMax = 1000;

const libraryPackages = new Set(librarySources.map(scanPackageName));

/**
 * Rereads the workspace folders, and the directory of each open file that they do not cover. Returns a
 * warning if a limit was reached.
 */
export function readClosedFiles(
  project: EditorProject,
  folders: readonly string[],
  files: FileReader,
): string | undefined {
  project.closed.clear();
  project.unreadable.clear();
  const { sourcePaths, isComplete } = findSources(project, folders, files);
  // An editor keeps one buffer for a file and its symbolic links, and would apply each edit twice.
  const visitedPaths = new Set([...project.open.keys()].map(resolveRealPath));
  for (const file of sourcePaths) {
    const resolvedPath = resolveRealPath(file);
    if (
      visitedPaths.has(resolvedPath) ||
      project.isLibraryCopy(file) ||
      files.kind(file) !== "file"
    )
      continue;
    visitedPaths.add(resolvedPath);
    if (project.closed.size >= projectFilesMax) {
      return `The workspace has more than ${projectFilesMax} Bosatsu files, and the rest are ignored. Open a smaller workspace folder.`;
    }
    const readResult = files.read(file);
    if (readResult.ok) project.closed.set(file, createDocument(readResult.value, null));
    else project.unreadable.set(file, readResult.error);
  }
  return isComplete
    ? undefined
    : `Only ${fallbackDirectoriesMax} directories below the open files were searched for Bosatsu files. Open the project as a workspace folder.`;
}

/**
 * Returns whether `readClosedFiles` must run before a program is used. That is the case if one of its closed files has
 * changed or was deleted, or if it imports a missing package that a new file may declare. The check is cheap enough to
 * run on each keystroke.
 */
export function isOutdated(
  project: EditorProject,
  program: readonly Source[],
  files: FileReader,
): boolean {
  const declaredPackages = new Set(program.map(scanPackageName));
  const isMissing = (name: string) => !declaredPackages.has(name) && !libraryPackages.has(name);
  return program.some(({ path: file, text }) => {
    if (scanImports(text).some(isMissing)) return true;
    if (project.open.has(file)) return false;
    const readResult = files.read(file);
    return !readResult.ok || readResult.value !== project.closed.get(file)?.raw;
  });
}

/**
 * Finds the project's Bosatsu files. The search is breadth first, so that the directory limit drops the most distant
 * files.
 */
function findSources(project: EditorProject, folders: readonly string[], files: FileReader) {
  const sourcePaths: string[] = [];
  const visited = new Set<string>();
  const search = (roots: readonly string[], directoriesMax: number): boolean => {
    const queue = [...roots];
    const limit = visited.size + directoriesMax;
    for (const directory of queue) {
      if (visited.has(directory)) continue;
      if (visited.size >= limit) return false;
      visited.add(directory);
      const entries = listSourceEntries(directory, files);
      queue.push(...entries.directories);
      sourcePaths.push(...entries.sources);
    }
    return true;
  };
  search(folders, Number.POSITIVE_INFINITY);
  const directories = getOpenFiles(project).map((file) => path.posix.dirname(file));
  return { sourcePaths, isComplete: search(directories, fallbackDirectoriesMax) };
}

/** Lists subdirectories and Bosatsu files in name order, without hidden entries and `node_modules`. */
function listSourceEntries(directory: string, files: FileReader) {
  const entries = tryList(directory, files).filter(
    ({ name }) => !name.startsWith(".") && name !== "node_modules",
  );
  const getPathsOfKind = (kind: DirectoryEntry["kind"]) =>
    entries
      .filter((it) => it.kind === kind)
      .map((it) => path.posix.join(directory, it.name))
      .sort();
  return {
    directories: getPathsOfKind("folder"),
    sources: getPathsOfKind("file").filter((it) => it.endsWith(".bosatsu")),
  };
}

function tryList(directory: string, files: FileReader): readonly DirectoryEntry[] {
  try {
    return files.list(directory);
  } catch {
    // The directory was removed, or this user may not read it.
    return [];
  }
}

function resolveRealPath(file: string): string {
  try {
    return realpathSync.native(file);
  } catch {
    // A new document is not on disk until it is saved.
    return file;
  }
}
