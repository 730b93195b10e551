import { statSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { acceptedDirectory, inRoot, readProjectFile } from "../project.ts";
import { withLists } from "../runs/discovery/declare.ts";
import { CannotRecordError, type Observation, observe } from "../runs/discovery/observe.ts";
import { findResultDifferences } from "../runs/discovery/results.ts";
import { createExecutor, type ExecutorContext } from "../runs/execution/executor.ts";
import { formatHiddenCopyError } from "../runs/inputs/accepted-copies.ts";

/** A larger input is taken for data, and not searched. */
const scriptBytesMax = 2 ** 20;

/**
 * Throws `CannotRecordError` if a script mentions `accepted/`, and gives another result when it can see the copies
 * there. This covers what a trace cannot show: there is no tracer, or the directory also has the user's own files.
 */
export async function checkWithAcceptedCopies(
  run: Run,
  observation: Observation,
  context: ExecutorContext,
): Promise<void> {
  const mayHaveLooked = observation.accesses?.withoutGit.has(acceptedDirectory) ?? true;
  if (!mayHaveLooked) return;
  if (!run.materials.some(({ name }) => mentionsAccepted(name))) return;
  const seeing = withLists(run, { directories: [acceptedDirectory] });
  const other = await observe(seeing, createExecutor(seeing, context));
  if (findResultDifferences(run, observation, other, Infinity).length > 0)
    throw new CannotRecordError(formatHiddenCopyError(run, acceptedDirectory));
}

function mentionsAccepted(name: string): boolean {
  const size = statSync(inRoot(name), { throwIfNoEntry: false })?.size ?? Infinity;
  return size <= scriptBytesMax && (readProjectFile(name)?.includes(acceptedDirectory) ?? false);
}
