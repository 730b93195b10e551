import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isLibraryListName } from "@receipts/formats/engine/package-files.ts";
import { everyFile, isWithin, matchesGlob } from "../../paths/globs.ts";
import type { Finding } from "../comparison/finding.ts";

// An edit of a package file, such as package.json or uv.lock, only warns. `recorded.upgradable` lists these files.

/** Returns the run with the list of its package files, except those that it declared `before` its observation. */
export function withUpgradableInputs(run: Run, before: Run = run): Run {
  const names = listPackageFiles(run).filter((name) => !isDeclared(before, name));
  const upgradable = names.sort().map((name) => ({ name }));
  const { upgradable: _, ...recorded } = run.recorded ?? {};
  return { ...run, recorded: { ...recorded, ...(upgradable.length > 0 && { upgradable }) } };
}

export function isUpgradable({ recorded }: Run, name: string): boolean {
  return recorded?.upgradable?.some((file) => file.name === name) ?? false;
}

/** Returns whether a change only warns. A lock file may even disappear, as it does with a new package manager. */
export function isPackageEdit(run: Run, { code, name }: Finding): boolean {
  if (code === "missing-input" && isPackageJson(name)) return false;
  return isUpgradable(run, name);
}

/** Returns whether a recorded run passes in spite of a changed input. */
export function mayChange(run: Run, change: Finding): boolean {
  return run.recorded?.historical === true || isPackageEdit(run, change);
}

/** Returns whether `--reads` declared a package file. `add` stores that as a glob, such as `package.json` or `lib/**`. */
function isDeclared(run: Run, name: string): boolean {
  // An inferred glob, such as `*.json`, declares nothing.
  if (isUpgradable(run, name)) return false;
  // A recording of release 0.7.0 has no such glob, so an accepted input that is off the list stays off it.
  if (run.recorded && run.materials.some((it) => it.name === name && it.digest)) return true;
  return (run.globs ?? []).some((glob) => glob !== everyFile && matchesGlob(glob, name));
}

/** Leaves out the `package.json` of a nested package, unless the run starts in it or loads its libraries. */
function listPackageFiles({ observed, materials, directory, dependencies = [] }: Run): string[] {
  const isOwn = (place: string) =>
    place === "." || isWithin(directory, place) || dependencies.includes(`${place}/node_modules`);
  return materials
    .filter(({ name, from }) => observed && from === undefined && isLibraryListName(name))
    .map(({ name }) => name)
    .filter((name) => !isPackageJson(name) || isOwn(path.posix.dirname(name)));
}

function isPackageJson(name: string): boolean {
  return path.posix.basename(name) === "package.json";
}
