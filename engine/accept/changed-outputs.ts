import { existsSync } from "node:fs";
import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { findGitIgnored } from "../privacy/git-ignored.ts";
import { artifactsDirectory, inRoot, root } from "../project.ts";
import { findTrackedCopies } from "../runs/comparison/tracked-copies.ts";

// `accept` neither creates nor deletes files in the project, so the user must follow a change in the set of outputs.

/** Returns a warning for each output that git does not track, beside a tracked output with the same extension. */
export function formatUntrackedOutputWarnings(runs: readonly Run[]): readonly string[] {
  const updating = runs.filter((run) => run.trackedOutputs === "update" && run.products.length > 1);
  const copies = findTrackedCopies(updating);
  const getKind = (file: string) => `${path.posix.dirname(file)}/*${path.posix.extname(file)}`;
  const untracked = updating.flatMap((run) => {
    const outputs = run.products.map((it) => ({ ...it, id: run.id, file: getOutputPath(run, it) }));
    const tracked = outputs.filter(({ file }) => copies.has(file));
    const kinds = new Set(tracked.map(({ file }) => getKind(file)));
    return outputs.filter(
      (it) => !copies.has(it.file) && kinds.has(getKind(it.file)) && !isWithheld(it),
    );
  });
  const ignored = findGitIgnored(
    untracked.map(({ file }) => file),
    root,
  );
  return untracked
    .filter(({ file }) => !ignored.has(file))
    .map(
      ({ id, name, file }) =>
        `warning: ${id} writes ${file}, which git does not track, so it is neither updated nor checked. Copy it from ${artifactsDirectory}/${id}/${name} and \`git add\` it, or add it to .gitignore.`,
    );
}

/** Returns a warning for each tracked file that a run wrote before, and that no run writes now. */
export function formatDroppedOutputWarnings(
  before: readonly Run[],
  after: readonly Run[],
): readonly string[] {
  const written = new Set(after.flatMap((run) => run.products.map((it) => getOutputPath(run, it))));
  return before
    .filter(({ trackedOutputs }) => trackedOutputs === "update")
    .flatMap((run) => {
      const products = run.products.filter((it) => !written.has(getOutputPath(run, it)));
      return [...findTrackedCopies([{ ...run, products }]).keys()]
        .filter((file) => existsSync(inRoot(file)))
        .map(
          (file) =>
            `warning: git tracks ${file}, which ${run.id} no longer writes, so it is no longer checked. Delete it with \`git rm\` if it is obsolete.`,
        );
    });
}
