import { AssumptionError, retryWithoutFailedAssumptions } from "../common/assumptions.ts";
import { earlyReportRuns, tableRunsMax } from "../common/limits.ts";
import { UndecidedError } from "../common/problem.ts";
import { createNondeterminismReason } from "../common/undecided.ts";
import type { RaceDatabaseState } from "../scheduler/database-state.ts";
import type { RaceCall } from "../scheduler/participant.ts";
import {
  compareSteps,
  hasPartiallyVaryingValues,
  hasUnmaskedValues,
  type VaryingValues,
} from "../scheduler/varying.ts";
import { exploreClasses } from "./equivalence-classes.ts";
import { exploreExhaustively } from "./exhaustive.ts";
import {
  type ExplorationResult,
  hasViolation,
  type StepComparer,
  type StepGraph,
} from "./graph.ts";
import type { LevelProgress, PassOptions } from "./options.ts";
import { createRunner } from "./runner.ts";

/** Explores the interleavings, and starts again whenever a run contradicts an assumption. */
export function explorePass(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: PassOptions,
  progress: LevelProgress,
): Promise<ExplorationResult> {
  const { failed, rows } = progress;
  // A second pass has other steps, so it makes its assumptions again. Only a reduction that has failed stays off.
  for (const entry of failed) if (entry !== "tablesIndependent") failed.delete(entry);
  progress.hasBrokenRun = false;
  const attempt = () => attemptPass(dbState, calls, options, progress);
  return retryWithoutFailedAssumptions("pass", failed, attempt, (failure) => {
    options.onFailedAssumption?.(failure);
    if (failure.assumption === "loopsKnown") progress.hasBrokenRun = false;
    if (failure.assumption === "rowsIndependent") rows.isUsable = false;
    if (failure.assumption === "tablesIndependent" && failure.evidence !== undefined)
      progress.notes.add(
        `No interleaving was skipped, because the calls depend on each other outside the database: ${failure.evidence}`,
      );
  });
}

async function attemptPass(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: PassOptions,
  progress: LevelProgress,
): Promise<ExplorationResult> {
  const { runsMax, stopsAtFirst, onViolation } = options;
  const run = createRunner(dbState, calls, options, progress);
  const comparer = createComparer(dbState, calls, options.varying);
  if (options.isExhaustive === true) return exploreExhaustively(run, runsMax, comparer.learn);
  const onBroken = (graph: () => StepGraph) => {
    progress.hasBrokenRun = true;
    if (stopsAtFirst === true)
      throw new UndecidedError({
        code: "first_violation",
        message: "stopped at the first violation",
      });
    if (progress.hasReportedViolation || progress.runs < earlyReportRuns) return;
    progress.hasReportedViolation = true;
    onViolation?.({
      graph: graph(),
      undecided: { code: "still_running", message: "still running" },
      runs: progress.runs,
    });
  };
  const { failed, rows } = progress;
  const loopCount = dbState.loops.length;
  const isReduced = !failed.has("tablesIndependent");
  const triesTables = !options.isSqlOnly && !failed.has(`tablesSuffice ${loopCount}`);
  const names = calls.map(({ name }) => name);
  const { preemptionsMax } = dbState.mode;
  const result = await exploreClasses(
    run,
    { runsMax, preemptionsMax, loopCount, comparer, names, onViolation: onBroken },
    {
      areIdsRead: !isReduced || failed.has("idsUnread"),
      areStartsRead: !isReduced || failed.has("startsUnread"),
      rows,
      tableRuns: triesTables ? Math.min(tableRunsMax, runsMax) : undefined,
    },
  );
  if (rows.hasHelped && progress.hasBrokenRun && !hasViolation(result.graph))
    throw new AssumptionError("rowsIndependent", { evidence: "an earlier run broke a rule" });
  return result;
}

function createComparer(
  { schema }: RaceDatabaseState,
  calls: readonly RaceCall[],
  varying: VaryingValues,
): StepComparer {
  return {
    learn: (previous, current) => {
      const difference = compareSteps(previous, current, varying, schema.tables);
      if (difference === undefined) return undefined;
      return createNondeterminismReason(calls[previous.participantIndex]?.name, difference);
    },
    check: (previous, current) => {
      const observed: VaryingValues = { columns: new Set(), positions: new Set() };
      if (compareSteps(previous, current, observed, schema.tables) !== undefined) return "more";
      return hasUnmaskedValues(observed, varying) ? "values" : "nothing";
    },
    hasPartiallyVaryingValues: () => hasPartiallyVaryingValues(varying),
  };
}
