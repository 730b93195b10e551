import type { Verdict } from "@receipts/formats/engine/manifest.ts";

/** The counts of a set of runs, and the verdict whose colour and shape stand for all of them. */
export type RunTally = {
  readonly all: number;
  readonly good: number;
  readonly notRun: number;
  readonly mark: "good" | "unavailable" | "bad";
};

/** Counts runs by verdict. A run that was not executed is neither reproduced nor a mismatch. */
export function tally(runs: readonly { readonly verdict: Verdict }[]): RunTally {
  const count = (wanted: Verdict) => runs.filter(({ verdict }) => verdict === wanted).length;
  const counts = { all: runs.length, good: count("good"), notRun: count("unavailable") };
  if (counts.good + counts.notRun < counts.all) return { ...counts, mark: "bad" };
  return { ...counts, mark: counts.notRun > 0 ? "unavailable" : "good" };
}
