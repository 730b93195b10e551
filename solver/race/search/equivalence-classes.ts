import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { AssumptionError } from "../common/assumptions.ts";
import { sampleMax } from "../common/limits.ts";
import { UndecidedError } from "../common/problem.ts";
import {
  createBoundedReason,
  createNondeterminismReason,
  type UndecidedReason,
} from "../common/undecided.ts";
import type { AccessSet } from "../database/footprint.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import { type DependenceStrictness, isDependent } from "./dependence.ts";
import type {
  CheckedInterleaving,
  ExplorationResult,
  InterleavingRunner,
  StepComparer,
  StepGraph,
} from "./graph.ts";
import { forgetReliance, learnFindings, learnUnstableColumns } from "./row-dependence.ts";
import { sampleInterleavings } from "./sample.ts";
import { searchByPreemptions } from "./search.ts";
import {
  createStateSpace,
  type ExplorationState,
  type StateSpace,
  type StepEvent,
  toStepGraph,
} from "./states.ts";

export type ReductionOptions = {
  readonly runsMax: number;
  readonly preemptionsMax?: number | undefined;
  /** The number of loops that are known, during the whole exploration. */
  readonly loopCount: number;
  readonly comparer: StepComparer;
  /** The names of the participants. */
  readonly names: readonly string[];
  /**
   * Called after every interleaving once one of them has violated a rule. It may throw `UndecidedError` to stop the
   * exploration.
   */
  readonly onViolation: (graph: () => StepGraph) => void;
};

type Exploration = ReductionOptions & {
  readonly run: InterleavingRunner;
  readonly strictness: DependenceStrictness;
  states: StateSpace | undefined;
  runs: number;
  /** The executed interleavings, each as its comma-separated participant indexes. */
  readonly executedKeys: Set<string>;
  hasViolation: boolean;
};

/**
 * Covers every interleaving by partial-order reduction: it runs one from each equivalence class, whose members differ
 * only by swaps of independent steps. Before it reports that no rule is violated, it also runs a sample of the skipped
 * interleavings. Throws `AssumptionError` if a run contradicts `strictness` or a prediction.
 */
export async function exploreClasses(
  run: InterleavingRunner,
  options: ReductionOptions,
  strictness: DependenceStrictness,
): Promise<ExplorationResult> {
  forgetReliance(strictness.rows);
  const exploration: Exploration = {
    ...options,
    run,
    strictness,
    states: undefined,
    runs: 0,
    executedKeys: new Set(),
    hasViolation: false,
  };
  const runPrefix = async (interleaving: readonly number[], observesAllSteps = false) => {
    const { rows, tableRuns = Number.POSITIVE_INFINITY } = strictness;
    if (exploration.runs >= tableRuns && rows.hasHelped)
      throw new AssumptionError("tablesSuffice", { subject: options.loopCount });
    if (exploration.runs >= options.runsMax) {
      throw new UndecidedError({
        code: "run_limit",
        message: `the bound of ${options.runsMax} orders is reached`,
      });
    }
    return runAndRecord(exploration, interleaving, observesAllSteps);
  };
  let undecided: UndecidedReason | undefined;
  let preemptions: number | undefined;
  try {
    await runPrefix([]);
    // Repeat the first interleaving to learn which values, such as timestamps, differ between runs.
    const { root, predict } = await runPrefix([]);
    const onBound = (bound: number) => {
      preemptions = bound;
    };
    const { preemptionsMax = Number.POSITIVE_INFINITY } = options;
    const search = { root, predict, onBound };
    const isComplete = await searchByPreemptions(
      { ...search, runPrefix: async (interleaving) => void (await runPrefix(interleaving)) },
      preemptionsMax,
    );
    if (!exploration.hasViolation) await runSample(exploration, root, preemptionsMax);
    if (isComplete) preemptions = undefined;
    else undecided = createBoundedReason(preemptionsMax);
  } catch (error) {
    if (!(error instanceof UndecidedError)) throw error;
    undecided = error.reason;
  }
  const { states, runs } = exploration;
  const graph = states === undefined ? { steps: [], end: undefined } : toStepGraph(states.root);
  return { graph, undecided, runs, preemptions };
}

/** Runs some of the skipped interleavings, to check the predictions. */
async function runSample(
  exploration: Exploration,
  root: ExplorationState,
  preemptionsMax: number,
): Promise<void> {
  const wasExecuted = (interleaving: readonly number[]) =>
    exploration.executedKeys.has(interleaving.join());
  for (const interleaving of sampleInterleavings(root, sampleMax, wasExecuted, preemptionsMax))
    await runAndRecord(exploration, interleaving, true);
}

/** Blames a wrong prediction on the row footprints if they were in use, since those of tables may still be right. */
function createMisprediction({ strictness }: Exploration, evidence: string): AssumptionError {
  const usesRows = strictness.tableRuns === undefined && strictness.rows.hasHelped;
  return new AssumptionError(usesRows ? "rowsIndependent" : "tablesIndependent", { evidence });
}

/**
 * Runs an interleaving that begins with the given steps, checks its steps against the predictions, and records the new
 * ones.
 */
async function runAndRecord(
  exploration: Exploration,
  interleaving: readonly number[],
  observesAllSteps: boolean,
): Promise<StateSpace> {
  const { strictness, comparer } = exploration;
  const plannedEvents = getEventsOnPath(exploration.states?.root, interleaving);
  const knownSteps = observesAllSteps ? [] : plannedEvents.map(({ step }) => step);
  exploration.runs += 1;
  const executed = await exploration.run(createChooser(interleaving), knownSteps);
  assertStrictEnough(strictness, executed);
  const dependence = (one: readonly AccessSet[], other: readonly AccessSet[]) =>
    isDependent(one, other, strictness);
  const states = exploration.states ?? createStateSpace(executed.enabled, dependence);
  exploration.states = states;
  if (executed.enabled.join() !== states.root.enabled.join()) {
    const name =
      exploration.names[
        executed.enabled.findIndex((isEnabled, index) => isEnabled !== states.root.enabled[index])
      ];
    throw new UndecidedError(
      createNondeterminismReason(name, "it sends a statement only in some runs"),
    );
  }
  let state = states.root;
  for (const [index, step] of executed.steps.entries()) {
    const edge =
      states.predict(state, step.participantIndex) ?? states.add(state, step, executed.steps);
    state = edge.state;
    if (edge.event.step === step) continue;
    const failure = learnUnstableColumns(strictness.rows, edge.event.step, step);
    if (failure !== undefined && strictness.tableRuns === undefined) throw failure;
    await verifyPrediction(exploration, edge, executed.steps.slice(0, index + 1));
  }
  // The rule may have failed only because part of a value differs between runs. If that value occurs in no other
  // interleaving, only a rerun can reveal this.
  const needsRerun =
    state.end === undefined && isBroken(executed.end) && comparer.hasPartiallyVaryingValues();
  const end = needsRerun ? await rerunInterleaving(exploration, executed.steps) : executed.end;
  recordOutcome(exploration, state, { ...executed, end });
  // Wait for the second run, which shows whether the code is deterministic, before reporting a violation.
  if (exploration.hasViolation && exploration.runs > 1)
    exploration.onViolation(() => toStepGraph(states.root));
  return states;
}

/**
 * Returns a function that picks the participant for each step. It follows the given interleaving where possible, and
 * otherwise prefers the participant of the previous step.
 */
function createChooser(interleaving: readonly number[]): Parameters<InterleavingRunner>[0] {
  const choices: number[] = [];
  return (index, enabled) => {
    const preferred = [interleaving[index], choices[index - 1]].find(
      (participantIndex) => participantIndex !== undefined && enabled.includes(participantIndex),
    );
    choices[index] = preferred ?? enabled[0] ?? -1;
    return choices[index];
  };
}

function getEventsOnPath(
  root: ExplorationState | undefined,
  interleaving: readonly number[],
): readonly StepEvent[] {
  const events: StepEvent[] = [];
  let state = root;
  for (const participantIndex of interleaving) {
    const edge = state?.next[participantIndex];
    if (edge !== undefined) events.push(edge.event);
    state = edge?.state;
  }
  return events;
}

/**
 * Throws if the code turns out to read transaction ids or transaction start times, or to depend on the order of rows,
 * which the strictness did not allow for.
 */
function assertStrictEnough(
  { areIdsRead, areStartsRead, rows, tableRuns }: DependenceStrictness,
  { steps, doesRuleReadIds, rowFindings }: CheckedInterleaving,
): void {
  const reads = (hazard: "ids" | "start time") =>
    steps.some(({ observation }) => observation?.hazards.has(hazard));
  const readsIds = areIdsRead || doesRuleReadIds || reads("ids");
  // The system column xmax shows the locks on a row.
  const rowFailure = learnFindings(rows, readsIds ? undefined : rowFindings);
  if (readsIds && !areIdsRead) throw new AssumptionError("idsUnread");
  if (reads("start time") && !areStartsRead) throw new AssumptionError("startsUnread");
  if (rowFailure !== undefined && tableRuns === undefined) throw rowFailure;
}

/**
 * Checks the last of the given steps against the event that predicted it. If the event was recorded in the same
 * interleaving, a difference means that the code is not deterministic. If it was recorded in another interleaving, a
 * difference means that the reduction missed a dependence.
 */
async function verifyPrediction(
  exploration: Exploration,
  { event, state }: { readonly event: StepEvent; readonly state: ExplorationState },
  steps: readonly ExecutedStep[],
): Promise<void> {
  const { comparer } = exploration;
  const step = steps.at(-1) ?? event.step;
  if (
    steps.every(
      ({ participantIndex }, index) => event.origin[index]?.participantIndex === participantIndex,
    )
  ) {
    recordVaryingValues(exploration, event.step, step);
    return;
  }
  // A value may differ because it is random, or because of the interleaving. Rerunning the interleaving in which the
  // event was first observed tells the two apart.
  if (comparer.check(event.step, step) === "values")
    await rerunInterleaving(exploration, event.origin);
  if (
    comparer.check(event.step, step) === "nothing" &&
    step.enabled.join() === state.enabled.join()
  )
    return;
  const name = exploration.names[step.participantIndex];
  throw createMisprediction(
    exploration,
    `${name} behaved differently in an equivalent interleaving, at: ${step.statement.text}`,
  );
}

/** Runs an interleaving again to see which of its values vary, and returns its outcome. */
async function rerunInterleaving(
  exploration: Exploration,
  steps: readonly ExecutedStep[],
): Promise<RaceEnd> {
  exploration.runs += 1;
  const rerun = await exploration.run(
    createChooser(steps.map(({ participantIndex }) => participantIndex)),
    [],
  );
  for (const [index, step] of steps.entries())
    recordVaryingValues(exploration, step, rerun.steps[index] ?? step);
  return rerun.end;
}

function recordVaryingValues(
  { comparer, names }: Exploration,
  before: ExecutedStep,
  current: ExecutedStep,
): void {
  const reason = comparer.learn(before, current);
  if (reason !== undefined) throw new UndecidedError(reason);
  const participantIndex = before.enabled.findIndex(
    (isEnabled, index) => isEnabled !== current.enabled[index],
  );
  if (participantIndex < 0) return;
  throw new UndecidedError(
    createNondeterminismReason(
      names[participantIndex],
      `it sends another statement only in some runs, after: ${current.statement.text}`,
    ),
  );
}

function recordOutcome(
  exploration: Exploration,
  state: ExplorationState,
  executed: CheckedInterleaving,
): void {
  const interleaving = executed.steps.map(({ participantIndex }) => participantIndex).join();
  const isRepeated = exploration.executedKeys.has(interleaving);
  exploration.executedKeys.add(interleaving);
  if (
    state.end !== undefined &&
    !isRepeated &&
    toVerdictKey(state.end) !== toVerdictKey(executed.end)
  ) {
    throw createMisprediction(exploration, "two equivalent interleavings ended differently");
  }
  if (state.end === undefined || !isBroken(state.end)) state.end = executed.end;
  exploration.hasViolation ||= isBroken(executed.end);
}

/** Returns a key for comparing outcomes. Omits the messages of rules and exceptions, which may contain random values. */
function toVerdictKey(end: RaceEnd): string {
  const transactionStatuses = end.ends.map((status) =>
    /^(?:ok|waits|[0-9A-Z]{5})$/.test(status) ? status : "threw",
  );
  return `${isBroken(end)} ${transactionStatuses.join()} ${end.statuses}`;
}
