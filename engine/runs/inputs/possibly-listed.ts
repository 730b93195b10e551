import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isGlob, isWithin, listParents } from "../../paths/globs.ts";

/**
 * Returns the directories that a run may have listed, if no trace shows them: the run's own, those that its entry names,
 * and those that lead to them. One above the run's own counts only if it has an input or a glob itself.
 */
export function listPossiblyListed(run: Run): readonly string[] {
  const { directory, materials, globs = [], directories = [] } = run;
  const bases = globs.map((glob) => listParents(glob).findLast((it) => !isGlob(it)) ?? ".");
  const named = [...materials.map(({ name }) => path.posix.dirname(name)), ...bases];
  const all = [directory, ...named, ...directories];
  return [...all, ...all.flatMap(listParents).filter((name) => !isWithin(directory, name))];
}
