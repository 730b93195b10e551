import type { Verdict } from "@receipts/formats/engine/manifest.ts";

/**
 * The number of runs with each verdict. `mark` is the overall verdict, which sets the colour and shape of the summary
 * badge.
 */
export type RunTally = {
  readonly all: number;
  /** The number of runs that reproduced their accepted output. */
  readonly good: number;
  readonly notRun: number;
  readonly recorded: number;
  readonly mark: "good" | "unavailable" | "bad";
};

/** Counts runs by verdict. A run that was not executed is neither reproduced nor a mismatch. */
export function tallyRuns(runs: readonly { readonly verdict: Verdict }[]): RunTally {
  const count = (expectedVerdict: Verdict) =>
    runs.filter(({ verdict }) => verdict === expectedVerdict).length;
  const counts = {
    all: runs.length,
    good: count("good"),
    notRun: count("unavailable"),
    recorded: count("recorded"),
  };
  if (counts.good + counts.notRun + counts.recorded < counts.all) return { ...counts, mark: "bad" };
  return { ...counts, mark: counts.notRun > 0 ? "unavailable" : "good" };
}
