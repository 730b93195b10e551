import { readdirSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { removePlacedDirectory } from "../../ownership/placed-files.ts";
import { isWithin, listParents } from "../../paths/globs.ts";
import { listOutputPaths } from "../../paths/outputs.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { formatAcceptCommand } from "../../privacy/accept-command.ts";
import { inRoot, root } from "../../project.ts";
import { readContent } from "../../runs/inputs/content.ts";
import { getKindOnDisk } from "../../runs/inputs/project-view.ts";
import { createNameTest } from "../named-inputs.ts";
import type { FormerOutput } from "./former-outputs.ts";

// Git stores no empty directory, so a fresh clone loses a directory with its last output.

/** Finds the directories that have only obsolete copies, and that none of their users names. */
export function findEmptiedDirectories(
  obsolete: readonly FormerOutput[],
  runs: readonly Run[],
): ReadonlySet<string> {
  const files = new Set(obsolete.map(({ file }) => file));
  const taken = new Set(
    runs.flatMap((run) => [...listOutputPaths(run), `${run.directory}/.`]).flatMap(listParents),
  );
  const tests = new Map<Run, (name: string) => boolean>();
  const isNamedBy = (run: Run, name: string) => {
    const paths = [
      ...obsolete.flatMap((it) => (it.run.id === run.id ? it.file : [])),
      ...run.materials.map((it) => it.name),
      ...(run.directories ?? []),
    ];
    if (!paths.some((it) => isWithin(it, name))) return false;
    const test = tests.get(run) ?? createNameTest(run, readSource);
    tests.set(run, test);
    return test(name);
  };
  const emptied = new Set<string>();
  for (const name of listDeepestFirst(obsolete).filter((it) => !taken.has(it))) {
    const isEmptied = listEntries(name)?.every((it) => files.has(it) || emptied.has(it));
    if (isEmptied && !runs.some((run) => isNamedBy(run, name))) emptied.add(name);
  }
  return emptied;
}

/** Deletes the `emptied` directories that receipts created, once their copies are gone. Returns the lines that report it. */
export function removeEmptiedDirectories(
  obsolete: readonly FormerOutput[],
  emptied: ReadonlySet<string>,
  runs: readonly Run[],
): readonly string[] {
  return listDeepestFirst(obsolete).flatMap((name) => {
    if (getKindOnDisk(name) !== "directory" || listEntries(name)?.length !== 0) return [];
    if (emptied.has(name))
      return removePlacedDirectory(name)
        ? `deleted  ${name}/`
        : `warning: ${name} is now empty, and was kept because it may be your own. A fresh clone lacks it, so delete it, or commit a file in it.`;
    return runs
      .filter(
        ({ id, directories }) =>
          directories?.includes(name) && !obsolete.some(({ run }) => run.id === id),
      )
      .map(
        ({ id }) =>
          `warning: ${name} is now empty, but ${id} still gets it, because a command may use it. If it is obsolete, delete it, and remove it from "directories" in the manifest. Then run: ${formatAcceptCommand(id)}`,
      );
  });
}

function listDeepestFirst(obsolete: readonly FormerOutput[]): readonly string[] {
  const names = new Set(obsolete.flatMap(({ file }) => listParents(file)));
  return [...names]
    .filter((name) => name !== ".")
    .sort()
    .reverse();
}

/** Returns undefined for a directory that is unreadable or behind a symbolic link. */
function listEntries(name: string): readonly string[] | undefined {
  if (getKindOnDisk(name) === undefined) return [];
  if (resolveRealPath(inRoot(name)) !== path.join(resolveRealPath(root), name)) return undefined;
  try {
    return readdirSync(inRoot(name)).map((entry) => `${name}/${entry}`);
  } catch {
    return undefined;
  }
}

function readSource(name: string) {
  try {
    return readContent(inRoot(name));
  } catch {
    // Executing the run reports that.
    return undefined;
  }
}
