import { lstatSync, mkdirSync } from "node:fs";
import path from "node:path";
import { describeFsError } from "@receipts/disk/fs-error.ts";
import { writeFilesAtomic } from "@receipts/disk/write.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../bytes.ts";
import { isCommitted } from "../git/tracked-files.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { formatAcceptCommand } from "../privacy/accept-command.ts";
import { describeLineEndingChange } from "../runs/comparison/line-endings.ts";
import {
  findStaleCopies,
  findTrackedCopies,
  type StaleCopy,
} from "../runs/comparison/tracked-copies.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { normalizeOutput } from "../runs/variation.ts";
import { UnusableFileError } from "../unusable-file.ts";

// Keeps the files that git tracks at the places of outputs current.

/** The new content of a tracked copy. `file` is its path in the project. */
export type CopyUpdate = Pick<StaleCopy, "file" | "realPath"> & { readonly bytes: Buffer };

type AcceptedResult = readonly [Run, Execution];

/**
 * Returns the tracked copies that differ from the results. `before` are all runs of the manifest as it was. Throws
 * `UnusableFileError` if an update would destroy content that is neither committed nor a previously accepted output.
 */
export function planCopyUpdates(
  results: readonly AcceptedResult[],
  before: readonly Run[],
): readonly CopyUpdate[] {
  const updating = results.filter(([run]) => run.trackedOutputs === "update");
  const copies = findTrackedCopies(updating.map(([run]) => run));
  const runs = before.map((entry) => results.find(([{ id }]) => id === entry.id)?.[0] ?? entry);
  const conflicts: string[] = [];
  const updates = updating.flatMap(([run, { products, rawProducts }]) =>
    findStaleCopies(run, products, () => copies).map((copy) => {
      const entry = before.find(({ id }) => id === run.id);
      const conflict = findRival(copy, run, runs) ?? findUnsavedContent(copy, run, entry);
      if (conflict !== undefined) conflicts.push(conflict);
      // A placeholder of `normalize` would show on the page, or break the file.
      return { ...copy, bytes: rawProducts?.get(copy.name) ?? copy.output };
    }),
  );
  if (conflicts.length === 0) return updates;
  throw new UnusableFileError([...conflicts, "Nothing was accepted."].join("\n"));
}

/** Writes all of the updates, or none. Throws `UnusableFileError`. */
export function writeCopyUpdates(updates: readonly CopyUpdate[]): void {
  for (const { file, realPath } of updates) {
    try {
      mkdirSync(path.dirname(realPath), { recursive: true });
    } catch (error) {
      throw new UnusableFileError(`${file}: cannot be written: ${describeFsError(error)}.`);
    }
  }
  const error = writeFilesAtomic(
    updates.map(({ realPath, bytes }) => ({ path: realPath, chunks: [bytes] })),
  );
  if (error === undefined) return;
  const failed = updates.find(({ realPath }) => realPath === error.path);
  throw new UnusableFileError(`${failed?.file}: cannot be written: ${error.reason}.`);
}

/** Returns a warning for each run that has a tracked copy, but no `trackedOutputs` setting. */
export function formatTrackedOutputWarnings(runs: readonly Run[]): readonly string[] {
  const undecided = runs.filter(({ trackedOutputs }) => trackedOutputs === undefined);
  const copies = findTrackedCopies(undecided);
  return undecided.flatMap((run) => {
    const files = run.products
      .map((it) => getOutputPath(run, it))
      .filter((file) => copies.has(file));
    if (files.length === 0) return [];
    return [
      `warning: git tracks ${files.join(", ")}, which ${run.id} writes, but receipts neither updates nor checks ${files.length === 1 ? "that copy" : "those copies"}.`,
      `  To turn that on: ${formatAcceptCommand(run.id, "--tracked-outputs=update")}`,
      `  To turn off this warning: ${formatAcceptCommand(run.id, "--tracked-outputs=ignore")}`,
    ].join("\n");
  });
}

/** Describes another run that keeps the same file current with other content. */
function findRival(
  { file, output }: StaleCopy,
  run: Run,
  runs: readonly Run[],
): string | undefined {
  const digest = sha256(output);
  const rival = runs.find(
    (other) =>
      other.id !== run.id &&
      other.trackedOutputs === "update" &&
      other.products.some(
        (it) => getOutputPath(other, it) === file && it.digest && it.digest.sha256 !== digest,
      ),
  );
  if (rival === undefined) return undefined;
  return `${file}: git tracks this file, but ${run.id} and ${rival.id} write different content to it. To leave it to ${rival.id}: ${formatAcceptCommand(run.id, "--tracked-outputs=ignore")}`;
}

function findUnsavedContent(copy: StaleCopy, run: Run, entry: Run | undefined): string | undefined {
  const { name, file, realPath, bytes } = copy;
  if (bytes === undefined) {
    const isAbsent = lstatSync(realPath, { throwIfNoEntry: false }) === undefined;
    return isAbsent
      ? undefined
      : `${file}: git tracks this output of ${run.id}, but it is not a readable file. Move or delete it.`;
  }
  const accepted = entry?.products.find((output) => output.name === name)?.digest?.sha256;
  const normalized = normalizeOutput(run, bytes);
  const wasAccepted =
    sha256(normalized) === accepted || describeLineEndingChange(normalized, accepted) !== undefined;
  if (wasAccepted || isCommitted(realPath)) return undefined;
  return `${file}: this output of ${run.id} has uncommitted changes, which accept would overwrite. Commit, restore or delete the file. To keep it as it is: ${formatAcceptCommand(run.id, "--tracked-outputs=ignore")}`;
}
