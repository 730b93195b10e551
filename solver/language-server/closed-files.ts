import { realpathSync } from "node:fs";
import path from "node:path";
import type { Files, FolderEntry } from "@receipts/command-line/world.ts";
import { librarySources } from "../bosatsu/library/sources.ts";
import { declaredName, importsIn } from "../bosatsu/library-selection.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { createDocument, openFiles, type Project } from "./project.ts";

// Keeps a project's closed files in step with the disk. Not every editor reports changes to them.

/** The server reads at most this many files of a workspace, and warns if there are more. */
const projectFilesMax = 10_000;

/** The number of directories searched for open files outside the workspace, such as one in `$HOME`. */
export const fallbackDirectoriesMax = 1000;

const libraryPackages = new Set(librarySources.map(declaredName));

/**
 * Rereads the workspace folders, and the directory of each open file that they do not cover. Returns a
 * warning if a limit was reached.
 */
export function readClosedFiles(
  project: Project,
  folders: readonly string[],
  files: Files,
): string | undefined {
  project.closed.clear();
  project.unreadable.clear();
  const { found, isComplete } = findSources(project, folders, files);
  // An editor keeps one buffer for a file and its symbolic links, and would apply each edit twice.
  const seen = new Set([...project.open.keys()].map(realPath));
  for (const file of found) {
    const real = realPath(file);
    if (seen.has(real) || project.isLibraryCopy(file) || files.kind(file) !== "file") continue;
    seen.add(real);
    if (project.closed.size >= projectFilesMax) {
      return `The workspace has more than ${projectFilesMax} Bosatsu files, and the rest are ignored. Open a smaller workspace folder.`;
    }
    const read = files.read(file);
    if (read.ok) project.closed.set(file, createDocument(read.text, null));
    else project.unreadable.set(file, read.why);
  }
  return isComplete
    ? undefined
    : `Only ${fallbackDirectoriesMax} directories below the open files were searched for Bosatsu files. Open the project as a workspace folder.`;
}

/**
 * Returns whether a program needs `readClosedFiles`: one of its closed files changed or is gone, or it
 * imports a package that a new file may declare. Cheap enough for each keystroke.
 */
export function isOutdated(project: Project, program: readonly Source[], files: Files): boolean {
  const declared = new Set(program.map(declaredName));
  const isMissing = (name: string) => !declared.has(name) && !libraryPackages.has(name);
  return program.some(({ path: file, text }) => {
    if (importsIn(text).some(isMissing)) return true;
    if (project.open.has(file)) return false;
    const read = files.read(file);
    return !read.ok || read.text !== project.closed.get(file)?.raw;
  });
}

/** Searches breadth first, so that a limit drops the most distant files. */
function findSources(project: Project, folders: readonly string[], files: Files) {
  const found: string[] = [];
  const visited = new Set<string>();
  const search = (roots: readonly string[], directoriesMax: number): boolean => {
    const queue = [...roots];
    const limit = visited.size + directoriesMax;
    for (const directory of queue) {
      if (visited.has(directory)) continue;
      if (visited.size >= limit) return false;
      visited.add(directory);
      const entries = entriesOf(directory, files);
      queue.push(...entries.directories);
      found.push(...entries.sources);
    }
    return true;
  };
  search(folders, Number.POSITIVE_INFINITY);
  const directories = openFiles(project).map((file) => path.posix.dirname(file));
  return { found, isComplete: search(directories, fallbackDirectoriesMax) };
}

/** Lists subdirectories and Bosatsu files in name order, without hidden entries and `node_modules`. */
function entriesOf(directory: string, files: Files) {
  const entries = list(directory, files).filter(
    ({ name }) => !name.startsWith(".") && name !== "node_modules",
  );
  const paths = (kind: FolderEntry["kind"]) =>
    entries
      .filter((it) => it.kind === kind)
      .map((it) => path.posix.join(directory, it.name))
      .sort();
  return {
    directories: paths("folder"),
    sources: paths("file").filter((it) => it.endsWith(".bosatsu")),
  };
}

function list(directory: string, files: Files): readonly FolderEntry[] {
  try {
    return files.list(directory);
  } catch {
    // The directory was removed, or this user may not read it.
    return [];
  }
}

function realPath(file: string): string {
  try {
    return realpathSync.native(file);
  } catch {
    // A new document is not on disk until it is saved.
    return file;
  }
}
