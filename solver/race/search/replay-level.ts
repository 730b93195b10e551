import { retryWithoutFailedAssumptions } from "../common/assumptions.ts";
import { UndecidedError } from "../common/problem.ts";
import { replayedReason } from "../common/undecided.ts";
import type { RaceDatabaseState } from "../scheduler/database-state.ts";
import type { RaceCall } from "../scheduler/participant.ts";
import type { ReplayRequest } from "../scheduler/race-mode.ts";
import type { CheckedInterleaving, ExplorationResult, StepGraph } from "./graph.ts";
import type { LevelOptions, LevelProgress } from "./options.ts";
import { assertSameIds, assertSameSteps, chooseScheduledCall } from "./replay-fit.ts";
import { createRunner } from "./runner.ts";

/**
 * Runs the interleaving of a schedule and checks the rules on it. The result is always undecided, so that nothing can
 * take it for a race that passed. Throws if the schedule does not fit the calls.
 */
export async function replayLevel(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: LevelOptions & ReplayRequest,
  progress: LevelProgress,
): Promise<ExplorationResult> {
  const { schedule, print } = options;
  assertSameIds(schedule, dbState.mode.ignoredOrders?.includes("ids") ?? false);
  const names = calls.map(({ name }) => name);
  const before = async () => {
    await options.before?.();
    print?.("yichus: the replay starts\n");
  };
  const checkRules: LevelOptions["checkRules"] = (executed) => {
    assertSameSteps(schedule, names, executed.steps);
    print?.(
      "yichus: the replay has ended; checking it may run the calls again, in serial orders\n",
    );
    return options.checkRules(executed);
  };
  const { splitsAutocommit } = schedule;
  const passOptions = { ...options, before, checkRules, splitsAutocommit };
  const attempt = () =>
    createRunner(
      dbState,
      calls,
      passOptions,
      progress,
    )((stepIndex, enabled) => chooseScheduledCall(schedule, names, stepIndex, enabled), []);
  try {
    const checked = await retryWithoutFailedAssumptions("pass", progress.failed, attempt);
    // The rules are not checked if a call is blocked forever.
    assertSameSteps(schedule, names, checked.steps);
    return { graph: toGraph(checked), undecided: replayedReason, runs: progress.runs };
  } catch (error) {
    if (!(error instanceof UndecidedError)) throw error;
    return { graph: { steps: [], end: undefined }, undecided: error.reason, runs: 0 };
  }
}

function toGraph({ steps, end }: CheckedInterleaving): StepGraph {
  return steps.reduceRight<StepGraph>(
    (next, step) => ({ steps: [{ step, next }], end: undefined }),
    { steps: [], end },
  );
}
