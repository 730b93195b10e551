import type { Run } from "@receipts/formats/engine/manifest.ts";
import { everyFile, matchesGlob } from "../../paths/globs.ts";

// If `add` cannot find a command's inputs, it assumes that it reads every file. A change in one of them is then a reason
// to execute the run, but only its outputs decide the verdict.

/** Returns whether a run's inputs are all files of the project, most of which it never reads. */
export function hasAssumedInputs({ globs = [] }: Run): boolean {
  return globs.includes(everyFile);
}

/** Returns whether a run has the glob `**` of earlier releases, which matches untracked files and publishes tracked ones. */
export function publishesEveryFile(run: Run): boolean {
  return hasAssumedInputs(run) && run.inputRule === undefined;
}

/**
 * Returns the inputs that a run has only because a glob matches them: all assumed ones, and the matches that its
 * manifest entry does not list yet. Any of them may be a new output that the author has built in the project.
 */
export function listGuessedInputs(run: Run, runs: readonly Run[]): ReadonlySet<string> {
  const entry = runs.find(({ id }) => id === run.id) ?? run;
  const listed = new Set(entry.materials.map(({ name }) => name));
  const isGuessed = (name: string) =>
    hasAssumedInputs(run) ||
    (!listed.has(name) && (run.globs ?? []).some((glob) => matchesGlob(glob, name)));
  const inputs = run.materials.filter(({ name, from }) => from === undefined && isGuessed(name));
  return new Set(inputs.map(({ name }) => name));
}

/** Returns a run with the input files and links of another version of it, if its inputs are assumed. */
export function withAssumedInputs(run: Run, { materials, links }: Run): Run {
  if (!hasAssumedInputs(run)) return run;
  const { links: _, ...rest } = run;
  return { ...rest, materials, ...(links && { links }) };
}
