import type { Rerun } from "../public-rerun.ts";
import type { ReportedRerun, RerunResult } from "../runs/report/rerun-result.ts";

/** Restores the internal result from the one that `refresh` returned. */
export function toRerunResult(rerun: Rerun): ReportedRerun {
  // The cast is safe: `refresh` copied the internal fields from a `RerunResult`.
  const internal = rerun as Rerun & Omit<RerunResult, "comparisons">;
  const comparisons = rerun.runs.map(({ id, ...outcome }) => {
    const run = internal.after.runs.find((each) => each.id === id);
    const report = internal.report.runs.find((each) => each.id === id);
    if (run === undefined || report === undefined) {
      throw new TypeError(
        `receipts publishInto: "${id}" is not a run of this result. Pass the result of refresh unchanged.`,
      );
    }
    return { ...outcome, run };
  });
  return { ...internal, comparisons };
}
