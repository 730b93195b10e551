import { existsSync, readFileSync, statSync } from "node:fs";
import path from "node:path";

export const manifestPath = "deploy-manifest.json";

/** The accepted outputs, in one directory per run. */
export const acceptedDirectory = "accepted";

/** The project root: the nearest enclosing directory with a manifest, or else the working directory. */
export let root = findProjectRoot(process.cwd());

/** The git-ignored directory in which a project created by `receipts init` keeps its working files. */
export const workDirectory = ".receipts";

/** The backups and recovered files of a project without a work directory. Its `build/` may be published or cleaned. */
export const fallbackBackupsDirectory = ".receipts-backups";

/** The outputs of the last rerun, which are never committed. */
export let artifactsDirectory: string;

/** The directory of the reports that `accept` writes. */
export let reportsDirectory: string;

openProject(root);

/**
 * Selects the project that contains `directory`, instead of the one that contains the working directory. Returns the
 * project's absolute path, and the relative path of its latest outputs.
 */
export function openProject(directory: string): {
  readonly root: string;
  readonly artifacts: string;
} {
  root = findProjectRoot(path.resolve(directory));
  const hasWorkDirectory = usesWorkDirectory();
  artifactsDirectory = hasWorkDirectory ? `${workDirectory}/artifacts` : "artifacts";
  reportsDirectory = hasWorkDirectory ? workDirectory : "build";
  return { root, artifacts: artifactsDirectory };
}

/** Returns an absolute path for one that is relative to the project. */
export function inRoot(...parts: readonly string[]): string {
  return path.join(root, ...parts);
}

/** Projects of earlier releases have no work directory. A fresh clone has only its line in `.gitignore`. */
function usesWorkDirectory(): boolean {
  const stat = (name: string) => statSync(inRoot(name), { throwIfNoEntry: false });
  if (stat(workDirectory)?.isDirectory()) return true;
  if (!stat(".gitignore")?.isFile()) return false;
  return /^\/?\.receipts\/?\s*$/m.test(readFileSync(inRoot(".gitignore"), "utf8"));
}

export function findProjectRoot(start: string): string {
  for (let directory = start; ; directory = path.dirname(directory)) {
    if (existsSync(path.join(directory, manifestPath))) return directory;
    if (path.dirname(directory) === directory) return start;
  }
}

/** Reads a file of the project. Returns undefined if it is missing or unreadable. */
export function readProjectFile(name: string): Buffer | undefined {
  try {
    return existsSync(inRoot(name)) ? readFileSync(inRoot(name)) : undefined;
  } catch {
    return undefined;
  }
}
