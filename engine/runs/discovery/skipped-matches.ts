import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { matchesGlob } from "../../paths/globs.ts";
import { findWithheldFiles, isPrivate } from "../../privacy/withheld-files.ts";
import { root } from "../../project.ts";
import type { ExecutedRun } from "../execution/execute-run.ts";
import { getOutputFiles, isAsDeclared } from "../execution/execution.ts";
import type { Executor } from "../execution/executor.ts";
import type { Observation } from "./observe.ts";

// `add` infers `data/*.csv` for a command that reads `data/towns-*.csv`, so the glob may later match an unrelated file.

/** Returns whether a command lists the directory of a glob's match, and reads other matches but not this one. */
export function isSkippedMatch(name: string, run: Run, used: Observation["used"]): boolean {
  const glob = getInferredGlob(name);
  const wasRead = (file: string) => used?.get(file)?.uses.has("read");
  if (!run.globs?.includes(glob) || !used?.get(path.posix.dirname(name))?.uses.has("list"))
    return false;
  return (
    !wasRead(name) && run.materials.some((it) => matchesGlob(glob, it.name) && wasRead(it.name))
  );
}

/**
 * Executes a run again without the new matches that it skips, and without their globs, if they would make it private.
 * Returns that execution if it has the same result. Discovery still finds any later file that the command reads.
 */
export async function withoutSkippedMatches(
  executed: ExecutedRun,
  { runs, isolate }: Executor,
): Promise<ExecutedRun> {
  const { run, execution } = executed;
  const { globs = [], materials } = run;
  const accepted = materials.filter(({ digest }) => digest);
  if (accepted.length === 0 || accepted.some(isWithheld)) return executed;
  const used = execution.traced?.accesses?.withoutGit;
  const skipped = materials.filter(
    ({ name, digest, from }) => !digest && !from && isSkippedMatch(name, run, used),
  );
  if (skipped.length === 0 || !isAsDeclared(run, execution)) return executed;
  const { inputs } = findWithheldFiles([...runs.filter(({ id }) => id !== run.id), run], root);
  const dropped = new Set(skipped.map(({ name }) => getInferredGlob(name)));
  const kept = globs.filter((glob) => !dropped.has(glob));
  const isMatched = ({ name }: { name: string }) => kept.some((glob) => matchesGlob(glob, name));
  if (!skipped.some(({ name }) => isPrivate(inputs.get(name))) || skipped.some(isMatched))
    return executed;
  const { globs: _, ...plain } = run;
  const narrowed = {
    ...plain,
    ...(kept.length > 0 && { globs: kept }),
    materials: materials.filter((input) => !skipped.includes(input)),
  };
  const again = await isolate(narrowed);
  const isSame = isDeepStrictEqual(getOutputFiles(again), getOutputFiles(execution));
  return isSame && isAsDeclared(narrowed, again) ? { run: narrowed, execution: again } : executed;
}

function getInferredGlob(name: string): string {
  return path.posix.join(path.posix.dirname(name), `*${path.extname(name)}`);
}
