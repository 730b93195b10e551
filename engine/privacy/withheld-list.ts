import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { isWithheld, type Manifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { isWithin } from "../paths/globs.ts";
import { listRunOutputs } from "../paths/outputs.ts";
import { resolveRealPath } from "../paths/real-path.ts";
import { manifestPath } from "../project.ts";

// The manifest's `withheld` list keeps a file private after the run that withheld it has let go of it.

export const listedReason = `the "withheld" list in ${manifestPath} has it`;

/**
 * Returns a test for whether the list has a file, or a path that leads to it today. Like git's ignore rules, the list is
 * read from the project.
 */
export function readWithheldList(root: string): (name: string) => boolean {
  const file = path.join(root, manifestPath);
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  const { withheld = [] }: Partial<Manifest> = text.includes('"withheld"') ? JSON.parse(text) : {};
  const targets = withheld.map((name) => findTarget(name, root));
  const names = new Set([...withheld, ...targets].map((name) => name.normalize()));
  return (name) => names.has(name.normalize());
}

/** Lists the files that the `former` runs withheld and no run withholds now, and takes the `published` ones off the list. */
export function withWithheldList(
  { withheld = [], ...manifest }: Manifest,
  former: readonly Run[],
  published: readonly string[] = [],
): Manifest {
  const current = new Set(manifest.runs.flatMap(listWithheldPaths));
  const released = former.flatMap(listWithheldPaths).filter((name) => !current.has(name));
  const names = new Set([...withheld, ...released].map((name) => name.normalize()));
  for (const name of published) names.delete(name.normalize());
  return names.size === 0 ? manifest : { ...manifest, withheld: [...names].sort() };
}

/** Lists the `chosen` paths that lead through a symbolic link, which may get another target. */
export function withWithheldLinks(
  manifest: Manifest,
  chosen: readonly string[],
  root: string,
): Manifest {
  const links = chosen.filter((name) => findTarget(name, root) !== name);
  if (links.length === 0) return manifest;
  return withWithheldList({ ...manifest, withheld: [...(manifest.withheld ?? []), ...links] }, []);
}

/** Returns the file in the project that a path leads to, or the path itself if it leaves the project. */
export function findTarget(name: string, root: string): string {
  const top = resolveRealPath(root);
  const target = path.relative(top, resolveRealPath(path.join(top, name)));
  return isWithin(target, "..") ? name : target;
}

/** Lists the inputs and outputs of a run by their paths, with their `publish` settings. */
export function listFileSettings(run: Run) {
  return [
    ...run.materials.map(({ name, publish }) => ({ path: name, publish })),
    ...listRunOutputs(run),
  ];
}

function listWithheldPaths(run: Run): readonly string[] {
  return listFileSettings(run)
    .filter(isWithheld)
    .map((file) => file.path);
}
