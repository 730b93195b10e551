import type { Run } from "./manifest.ts";

// A run keeps the behavior of the release that added it, which four fields of its manifest entry record. Only this file
// interprets them.

/** How the inputs and outputs of a run are treated. */
export type RunPolicy = {
  /** Takes a file that the command only checks for as an input only if the result needs it. */
  readonly prefersReadFiles: boolean;
  /** Limits the glob `**` to the files that git tracks, and publishes none of them. */
  readonly limitsAssumedInputs: boolean;
  /** Tells the files that the command reads from those that it, or git, only looks at. */
  readonly separatesUnreadInputs: boolean;
  /** Keeps the outputs that git tracks current in their places. */
  readonly updatesTrackedCopies: boolean;
  /** Keeps all outputs current in their places. */
  readonly updatesAllCopies: boolean;
  /** Warns about a tracked copy, because the author has not chosen whether to update it. */
  readonly warnsOfTrackedCopies: boolean;
  /** Fails, instead of warning, if a built site shows an old result. */
  readonly rejectsOldResults: boolean;
  /** Withholds the outputs that git ignores, if the run reads anything withheld. */
  readonly withholdsIgnoredOutputs: boolean;
  /** Withholds standard output and error, if the run writes files and reads anything withheld. */
  readonly withholdsStreams: boolean;
  /** Counts an input as withheld data even if it is withheld only because the command examined it without reading it. */
  readonly countsExaminedInputs: boolean;
  /** Keeps a file withheld when it is renamed or dropped, or when another run uses it. */
  readonly propagatesWithholding: boolean;
};

export function getRunPolicy(run: Run): RunPolicy {
  const { trackedOutputs, ignoredOutputs, inputRule, outputRule, observed } = run;
  const isManaged = outputRule === "managed";
  const updatesAllCopies = isManaged && trackedOutputs !== "ignore";
  return {
    prefersReadFiles: inputRule === "read",
    limitsAssumedInputs: inputRule === "read",
    separatesUnreadInputs: isManaged,
    updatesTrackedCopies: updatesAllCopies || trackedOutputs === "update",
    updatesAllCopies,
    warnsOfTrackedCopies: !isManaged && !observed && trackedOutputs === undefined,
    rejectsOldResults: isManaged,
    withholdsIgnoredOutputs: isManaged || ignoredOutputs === "withhold" || !!run.recorded?.network,
    withholdsStreams: isManaged,
    // Up to 0.7.0, `add` wrote `ignoredOutputs` beside `outputRule`. Without a trace, a read can go unnoticed.
    countsExaminedInputs: !isManaged || ignoredOutputs === "withhold" || inputRule === "read",
    propagatesWithholding: isManaged,
  };
}

/** Returns whether adding a run again would change how its output files are treated. */
export function hasEarlierOutputPolicy({ observed, outputRule, products }: Run): boolean {
  return observed === true && outputRule === undefined && products.length > 0;
}
