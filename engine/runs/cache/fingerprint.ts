import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { sha256 } from "../../bytes.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { acceptedDirectory, inRoot } from "../../project.ts";
import type { Footprint } from "../execution/tracing/footprint.ts";
import { getFileStamp } from "../inputs/content.ts";
import { isSearchable, type ProjectView } from "../inputs/project-view.ts";

/** Returns a function that digests the current state of machine paths. It looks at each path once. */
export function createMachineFingerprinter(): (paths: Footprint["machine"]) => string {
  const states = new Map<string, string>();
  const getState = (entry: string) => {
    const file = entry.slice(1);
    if (entry.startsWith("t")) return listTreeStamps(file).join();
    return entry.startsWith("c") ? getFileStamp(file) : String(existsSync(file));
  };
  return (paths) => {
    for (const entry of paths) if (!states.has(entry)) states.set(entry, getState(entry));
    return sha256(Buffer.from(paths.map((entry) => states.get(entry)).join("\n")));
  };
}

/** Digests the current listings and absences in the project. */
export function getProjectFingerprint(paths: Footprint["project"], view: ProjectView): string {
  const states = paths.map((entry) =>
    entry.startsWith("c")
      ? view.listEntries(entry.slice(1)).filter((name) => name !== acceptedDirectory)
      : view.getKind(entry.slice(1)),
  );
  return sha256(Buffer.from(JSON.stringify(states)));
}

/** Lists a directory of the project and those below it that a wildcard leads into, including hidden ones. */
export function listSearchedDirectories(
  view: ProjectView,
  directory = ".",
  above: readonly string[] = [],
): readonly string[] {
  const real = resolveRealPath(inRoot(directory));
  // A symbolic link may lead to a directory that contains it.
  if (above.includes(real)) return [];
  const below = view
    .listEntries(directory)
    .filter((name) => view.getKind(name) === "directory" && isSearchable(name));
  return [directory, ...below.flatMap((it) => listSearchedDirectories(view, it, [...above, real]))];
}

function listTreeStamps(directory: string): readonly string[] {
  if (!existsSync(`${directory}/.`)) return [getFileStamp(directory)];
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(directory, entry.name);
    return entry.isDirectory() ? listTreeStamps(file) : [entry.name + getFileStamp(file)];
  });
}
