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
import {
  exploreClasses,
  MispredictionError,
  RowMispredictionError,
} from "./equivalence-classes.ts";
import { exploreExhaustively } from "./exhaustive.ts";
import {
  type ExplorationResult,
  hasViolation,
  type StepComparer,
  type StepGraph,
} from "./graph.ts";
import type { LevelProgress, PassOptions } from "./options.ts";
import { createRunner, NewLoopError, NotReducibleError } from "./runner.ts";

/** Explores the interleavings, and starts again whenever one of them reveals a loop. */
export async function explorePass(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: PassOptions,
  progress: LevelProgress,
): Promise<ExplorationResult> {
  for (;;) {
    progress.hasBrokenRun = false;
    try {
      return await attemptPass(dbState, calls, options, progress);
    } catch (error) {
      if (!(error instanceof NewLoopError)) throw error;
    }
  }
}

/**
 * Explores the interleavings with partial-order reduction. If the reduction turns out not to apply, starts again
 * with conflicts by tables instead of rows, or without it.
 */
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
  const names = calls.map(({ name }) => name);
  const { isReduced, rows } = progress;
  const tableRuns = options.isSqlOnly ? undefined : Math.min(tableRunsMax, runsMax);
  const strictness = { areIdsRead: !isReduced, areStartsRead: !isReduced, rows, tableRuns };
  try {
    const result = await exploreClasses(
      run,
      {
        runsMax,
        preemptionsMax: dbState.mode.preemptionsMax,
        comparer,
        names,
        onViolation: onBroken,
      },
      strictness,
    );
    if (rows.hasHelped && progress.hasBrokenRun && !hasViolation(result.graph))
      throw new RowMispredictionError("an earlier run broke a rule");
    return result;
  } catch (error) {
    weakenReduction(error, options, progress);
    return attemptPass(dbState, calls, options, progress);
  }
}

/** Turns off the part of the reduction that has caused an error. Rethrows any other error. */
function weakenReduction(error: unknown, options: PassOptions, progress: LevelProgress): void {
  if (error instanceof RowMispredictionError) {
    options.onRowMisprediction?.(error.message);
    progress.rows.isUsable = false;
    return;
  }
  if (!(error instanceof MispredictionError || error instanceof NotReducibleError)) throw error;
  if (!progress.isReduced) throw error;
  if (error instanceof MispredictionError) {
    options.onMisprediction?.();
    progress.notes.add(
      `No interleaving was skipped, because the calls depend on each other outside the database: ${error.message}`,
    );
  }
  progress.isReduced = false;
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
