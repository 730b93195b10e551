import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getRunPolicy } from "@receipts/formats/engine/run-policy.ts";
import { type ExecutedRun, SummarizedError } from "../execution/execute-run.ts";
import type { Executor } from "../execution/executor.ts";
import { defaultSettings } from "../execution/settings.ts";
import type { Observation } from "./observe.ts";
import { findResultDifferences, indent } from "./results.ts";
import { compareWithObservation, toObservedResults } from "./verify.ts";

// In isolation, all inputs have one modification time, so a command that takes the newest file gets any of them.
// Such a command looks at the other files without reading them.

export const timesCause =
  "the modification times of files, which git does not keep. Select files by name. Leave times out of an archive of new or large files, as `gzip -n` and `tar --mtime=@0` do.";

const reversedProblem = "the result changes (+) when the oldest input becomes the newest:";

/** Throws `SummarizedError` if a new command's result changes when the order of the files' times is reversed. */
export async function checkObservedTimes(
  run: Run,
  observation: Observation,
  executor: Executor,
): Promise<void> {
  const { accesses, copy } = observation;
  if (getRunPolicy(run).prefersReadFiles) {
    // The files that lost a comparison of times are no inputs, so only the whole project has them.
    if (copy.files.size < 2) return;
    const reversed = await executor.executeInCopy(copy, run, { times: "reversed" });
    return refuseIfAny(findResultDifferences(run, observation, reversed, Infinity));
  }
  const wasRead = (name: string) => accesses?.project.get(name)?.uses.has("read");
  if (run.materials.length < 2 || run.materials.every(({ name }) => wasRead(name))) return;
  const reversed = await executor.isolate(run, { ...defaultSettings, times: "reversed" });
  refuseIfAny(compareWithObservation(observation, run, reversed, Infinity));
}

/** Does the same for a run that has been added, and may have gained an input since. */
export async function checkExecutedTimes(
  { run, execution, second = execution }: ExecutedRun,
  { isolate }: Executor,
): Promise<void> {
  const isOnlyProbed = ({ name }: { readonly name: string }) => {
    const uses = execution.traced?.accesses?.withoutGit.get(name)?.uses;
    return uses?.has("probe") && !uses.has("read");
  };
  if (!run.materials.some(isOnlyProbed) || run.materials.length < 2) return;
  const stored = toObservedResults(run, execution);
  // A result that varies anyway has its own finding.
  if (compareWithObservation(stored, run, second).length > 0) return;
  const real = await isolate(run, { ...defaultSettings, times: "real" });
  const reversed = await isolate(run, { ...defaultSettings, times: "reversed" });
  refuseIfAny(compareWithObservation(toObservedResults(run, real), run, reversed, Infinity));
  refuseIfAny(
    compareWithObservation(stored, run, real, Infinity),
    "the result changes (+) when the inputs have their real times:",
  );
}

function refuseIfAny(differences: readonly string[], problem = reversedProblem): void {
  if (differences.length === 0) return;
  throw new SummarizedError(
    [problem, ...indent(differences), `Likely cause: ${timesCause}`].join("\n"),
    "depends on the modification times of files. Make it select them by name",
  );
}
