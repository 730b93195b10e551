import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { AssumptionError } from "../common/assumptions.ts";
import { getSqlState } from "../database/sql-state.ts";
import type { RaceDatabaseState } from "../scheduler/database-state.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import type { RaceCall } from "../scheduler/participant.ts";
import { type ExecutedInterleaving, runInterleaving } from "../scheduler/run-interleaving.ts";
import { implicitCommitResponse, implicitCommitText } from "../scheduler/run-step.ts";
import { definesOnlyTemporaryFunctions } from "../sql/hazards.ts";
import type { InterleavingRunner } from "./graph.ts";
import { checkWithRows } from "./observe-rows.ts";
import type { LevelProgress, PassOptions } from "./options.ts";

/** Returns a function that runs one interleaving and checks the rules on it. */
export function createRunner(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  { level, checkRules, splitsAutocommit, before, onRun, formatStatus, ...options }: PassOptions,
  progress: LevelProgress,
): InterleavingRunner {
  const { connectionsMax = Number.POSITIVE_INFINITY } = options;
  const recordsFootprints = !progress.failed.has("tablesIndependent");
  const loopCount = dbState.loops.length;
  const getBrokenRules = async (executed: ExecutedInterleaving) =>
    executed.stuckMessages.length > 0
      ? []
      : [...(await checkRules(withoutImplicitCommits(executed)))];
  // A new loop changes the steps that are possible in the known states.
  const createLoopError = () =>
    new AssumptionError("loopsKnown", { subject: dbState.loops.length });
  const onNewLoop = async (executed: ExecutedInterleaving) => {
    const isPolling = dbState.loops.slice(loopCount).every((loop) => !loop.isFinite);
    if (isPolling && (await getBrokenRules(executed)).length > 0) progress.isBrokenByPolling = true;
    throw createLoopError();
  };
  return async (choose, knownSteps) => {
    const interleavingOptions = {
      level,
      choose,
      observedSteps: knownSteps,
      connectionsMax,
      recordsFootprints,
      splitsAutocommit,
      before,
      varying: options.varying,
      onNewLoop,
    };
    const executed = await runInterleaving(dbState, calls, interleavingOptions);
    progress.runs += 1;
    onRun?.(progress.runs);
    // The reduction is unsafe in two cases. An exhausted pool serves calls in the order of their requests, and a newly
    // created SQL function may have effects that have not been analyzed.
    if (recordsFootprints && (executed.wasPoolFull || hasUnknownCode(dbState, executed, progress)))
      throw new AssumptionError("tablesIndependent");
    const { enabled, steps } = executed;
    recordProgress(progress, steps, calls);
    for (const reason of executed.stuckMessages) progress.stuckReasons.add(reason);
    const usesRows = recordsFootprints && progress.rows.isUsable && level !== "serializable";
    const check = () => getBrokenRules(executed);
    const checked = usesRows
      ? await checkWithRows(dbState, steps, knownSteps, check)
      : { steps, brokenRules: await check() };
    const { brokenRules, ...observed } = checked;
    // A serial order, which the default rule runs, may reveal a loop too.
    if (dbState.loops.length > loopCount) throw createLoopError();
    const statuses =
      formatStatus && executed.ended.map((outcome) => (outcome ? formatStatus(outcome) : "waits"));
    const end = {
      broken: brokenRules,
      ends: executed.ended.map(formatOutcome),
      ...(statuses && { statuses }),
    };
    options.onOutcome?.(end);
    return { enabled, ...observed, end, doesRuleReadIds: dbState.flags.areIdsObserved };
  };
}

function recordProgress(
  progress: LevelProgress,
  steps: readonly ExecutedStep[],
  calls: readonly RaceCall[],
): void {
  progress.hasAutocommit ||= steps.some(({ observation }) => observation?.mayHaveAutocommitted);
  progress.hasSplitAutocommit ||= steps.some(
    ({ statement }) => statement.text === implicitCommitText,
  );
  for (const step of steps) for (const note of getStepNotes(step, calls)) progress.notes.add(note);
}

/** Returns whether the calls have changed code in the database, other than by defining temporary functions. */
function hasUnknownCode(
  dbState: RaceDatabaseState,
  { steps }: ExecutedInterleaving,
  { definitions }: LevelProgress,
): boolean {
  for (const { statement, observation } of steps) {
    if (observation?.hazards.has("catalog"))
      definitions.add(
        definesOnlyTemporaryFunctions(statement.text) ? "temporary function" : "other",
      );
  }
  return dbState.isCodeChanged() && [...definitions].join() !== "temporary function";
}

/** Returns notes about any behavior in a step that the race does not explore. */
function getStepNotes(
  { participantIndex, observation }: ExecutedStep,
  calls: readonly RaceCall[],
): readonly string[] {
  const timeoutNote =
    "A statement or transaction timeout is set. Interleavings in which it expires were not explored.";
  const lockTimeoutNote =
    "A statement waits for a lock with lock_timeout set. Interleavings in which it expires were not explored.";
  const multiStatementNote = `${calls[participantIndex]?.name} sends a query text that runs several statements as one step. Other calls were not tried between them.`;
  return [
    ...(observation?.hazards.has("other timeout") ? [timeoutNote] : []),
    ...(observation?.hazards.has("timed wait") ? [lockTimeoutNote] : []),
    ...(observation?.isCompound ? [multiStatementNote] : []),
  ];
}

/** Removes the responses to implicit commits, because the calls never received those responses. */
function withoutImplicitCommits(executed: ExecutedInterleaving): ExecutedInterleaving {
  const steps = executed.steps.map((step) => ({
    ...step,
    responses: step.responses.filter(([, response]) => response !== implicitCommitResponse),
  }));
  return { ...executed, steps };
}

function formatOutcome(outcome: ExecutedInterleaving["ended"][number]): RaceEnd["ends"][number] {
  if (outcome === undefined) return "waits";
  if (outcome.ok) return "ok";
  const thrown = outcome.error;
  const code = getSqlState(thrown);
  if (code !== undefined) return code;
  const message = getErrorMessage(thrown);
  // A message must not be mistaken for one of the other outcomes.
  return /^(ok|waits|[0-9A-Z]{5})$/.test(message) ? `"${message}"` : message;
}
