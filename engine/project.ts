import { existsSync, readFileSync, statSync } from "node:fs";
import path from "node:path";

export const manifestPath = "deploy-manifest.json";

/** The bytes that were accepted, one folder a run: what a changed result is compared with. */
export const acceptedFolder = "accepted";

/** The project's top folder: the nearest one from here upwards that holds a manifest, or else this one. */
export const root = projectAbove(process.cwd());

/** The git-ignored directory in which a project created by `receipts init` keeps its working files. */
export const workFolder = ".receipts";

const hasWorkFolder = usesWorkFolder();

/** The outputs of the last rerun, which are never committed. */
export const artifactsFolder = hasWorkFolder ? `${workFolder}/artifacts` : "artifacts";

/** The directory of the reports that `accept` writes. */
export const reportsFolder = hasWorkFolder ? workFolder : "build";

/** Returns an absolute path for one that is relative to the project. */
export function inRoot(...parts: readonly string[]): string {
  return path.join(root, ...parts);
}

/** Projects of earlier releases have no work directory. A fresh clone has only its line in `.gitignore`. */
function usesWorkFolder(): boolean {
  const statOf = (name: string) => statSync(inRoot(name), { throwIfNoEntry: false });
  if (statOf(workFolder)?.isDirectory()) return true;
  if (!statOf(".gitignore")?.isFile()) return false;
  return /^\/?\.receipts\/?\s*$/m.test(readFileSync(inRoot(".gitignore"), "utf8"));
}

function projectAbove(start: string): string {
  for (let folder = start; ; folder = path.dirname(folder)) {
    if (existsSync(path.join(folder, manifestPath))) return folder;
    if (path.dirname(folder) === folder) return start;
  }
}
