import { AssumptionError, retryWithoutFailedAssumptions } from "../common/assumptions.ts";
import { earlyReportRuns } from "../common/limits.ts";
import { UndecidedError } from "../common/problem.ts";
import { exploreClasses } from "./equivalence-classes.ts";
import { exploreExhaustively } from "./exhaustive.ts";
import { type ExplorationResult, hasViolation, type StepGraph } from "./graph.ts";
import { createDecisiveTest, type LevelSearch } from "./options.ts";
import { createRunner } from "./runner.ts";

/** Explores the interleavings, and starts again whenever a run contradicts an assumption. */
export function explorePass(
  search: LevelSearch,
  splitsAutocommit: boolean,
): Promise<ExplorationResult> {
  const { failed, rows, options } = search;
  // A second pass has other steps, so it makes its assumptions again. Only a reduction that has failed stays off.
  for (const entry of failed) if (entry !== "tablesIndependent") failed.delete(entry);
  search.hasBrokenRun = false;
  const attempt = async () => {
    const run = createRunner(search, splitsAutocommit);
    if (options.isExhaustive === true) return exploreExhaustively(search, run);
    const result = await exploreClasses(search, run, (graph) => reportViolation(search, graph));
    if (
      rows.hasHelped &&
      search.hasBrokenRun &&
      !hasViolation(result.graph, createDecisiveTest(options))
    )
      throw new AssumptionError("rowsIndependent", { evidence: "an earlier run broke a rule" });
    return result;
  };
  return retryWithoutFailedAssumptions("pass", failed, attempt, (failure) => {
    options.onFailedAssumption?.(failure);
    if (failure.assumption === "loopsKnown") search.hasBrokenRun = false;
    if (failure.assumption === "rowsIndependent") rows.isUsable = false;
    if (failure.assumption === "tablesIndependent" && failure.evidence !== undefined)
      search.notes.add(
        `No interleaving was skipped, because the calls depend on each other outside the database: ${failure.evidence}`,
      );
  });
}

/** Stops the search at its first violation if the options say so, and otherwise reports that of a long search once. */
function reportViolation(search: LevelSearch, graph: () => StepGraph): void {
  const { options, runs } = search;
  search.hasBrokenRun = true;
  if (options.stopsAtFirst || options.stopsAtWrongData)
    throw new UndecidedError({
      code: "first_violation",
      message: "stopped at the first violation",
    });
  if (search.hasReportedViolation || runs < earlyReportRuns) return;
  search.hasReportedViolation = true;
  const undecided = { code: "still_running", message: "still running" } as const;
  options.onViolation?.({ graph: graph(), undecided, runs });
}
