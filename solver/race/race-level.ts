import type { RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { exploreClasses, MispredictionError } from "./explore/classes.ts";
import { exploreExhaustively } from "./explore/exhaustive.ts";
import {
  type ExplorationResult,
  hasViolation,
  type InterleavingRunner,
  type StepComparer,
  type StepGraph,
} from "./explore/graph.ts";
import {
  compareSteps,
  hasPartiallyVaryingValues,
  hasUnmaskedValues,
  toColumnKey,
  type VaryingValues,
} from "./explore/varying.ts";
import { earlyReportRuns } from "./limits.ts";
import { UndecidedError } from "./problem.ts";
import type { RaceDatabaseState } from "./run/database-state.ts";
import type { CallOutcome, RaceCall } from "./run/participant.ts";
import {
  type ExecutedInterleaving,
  type ExecutedStep,
  runInterleaving,
} from "./run/run-interleaving.ts";
import { implicitCommitResponse, implicitCommitText } from "./run/run-step.ts";
import { getSqlState } from "./sql-state.ts";
import { createNondeterminismReason } from "./undecided.ts";

/** Returns the indexes of the rules that an interleaving breaks. */
export type RuleChecker = (executed: ExecutedInterleaving) => Promise<readonly number[]>;

export type LevelOptions = {
  readonly level: RaceLevel["level"];
  readonly checkRules: RuleChecker;
  /** Collects the values that vary between runs. */
  readonly varying: VaryingValues;
  /** Whether to run every interleaving with the exhaustive explorer, which tests use as the oracle for the reduction. */
  readonly isEach?: boolean;
  /** Whether the calls are known to depend on each other outside the database, so that no interleaving may be skipped. */
  readonly sharesMemory?: boolean;
  readonly runsMax: number;
  /** Whether to stop at the first interleaving that is broken. */
  readonly stopsAtFirst?: boolean | undefined;
  /** How many connections all calls may have at a time. */
  readonly connectionsMax?: number;
  /** Called with the reasons when calls are blocked forever. */
  readonly onStuck?: (reasons: readonly string[]) => void;
  /** Called when an interleaving contradicts the reduction, before the reduction is turned off. */
  readonly onSurprise?: () => void;
  /** Returns the HTTP status or the exit code of a call, for the result. */
  readonly statusOf?: (ended: CallOutcome) => string;
  /** Called before every interleaving. */
  readonly before?: (() => unknown) | undefined;
  /** Called after every interleaving. */
  readonly onRun?: (runs: number) => void;
  /** Called once with the interleavings so far, when one breaks a rule while the exploration is still running. */
  readonly onViolation?: ((partial: ExplorationResult) => void) | undefined;
};

/** The interleavings of one isolation level. */
export type ExploredLevel = ExplorationResult & {
  /** The second pass, in which an autocommit write and its commit are separate steps. */
  readonly overlap?: ExplorationResult | undefined;
  /** Notes that qualify the verdict. */
  readonly notes?: readonly string[] | undefined;
};

/** What the passes over one level have seen. */
type LevelProgress = {
  runs: number;
  hasAutocommit: boolean;
  hasSplit: boolean;
  isReduced: boolean;
  isReported: boolean;
  readonly notes: Set<string>;
};

/** Decides every interleaving of some calls at one isolation level. `runs` counts the interleavings of all passes. */
export async function raceLevel(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: LevelOptions,
): Promise<ExploredLevel & { readonly isBroken: boolean }> {
  const progress: LevelProgress = {
    runs: 0,
    hasAutocommit: false,
    hasSplit: false,
    isReduced: options.isEach !== true && options.sharesMemory !== true,
    isReported: false,
    notes: new Set(),
  };
  maskLogNumbers(dbState, options.varying);
  const first = await explorePass(dbState, calls, { ...options, splits: false }, progress);
  const needsSecondPass =
    progress.hasAutocommit && !hasViolation(first.graph) && first.undecided === undefined;
  const second = needsSecondPass
    ? await explorePass(dbState, calls, { ...options, splits: true }, progress)
    : undefined;
  // Without footprints, only the second pass shows whether the autocommit statements write.
  const overlap = progress.hasSplit || isInconclusive(second) ? second : undefined;
  const { runs, notes } = progress;
  const isBroken = hasViolation((overlap ?? first).graph);
  return { ...first, runs, overlap, notes: [...notes].sort(), isBroken };
}

function isInconclusive(pass: ExplorationResult | undefined): boolean {
  return pass !== undefined && (pass.undecided !== undefined || hasViolation(pass.graph));
}

/** Masks the sequence numbers of log tables. They depend on the order of the rows, which does not matter. */
function maskLogNumbers({ schema }: RaceDatabaseState, varying: VaryingValues): void {
  for (const { oid, numbers } of schema.tables) {
    const keys = schema.logs.has(oid) ? numbers.map((number) => toColumnKey(oid, number)) : [];
    for (const key of keys) if (schema.serialColumns.has(key)) varying.columns.add(key);
  }
}

type PassOptions = LevelOptions & { readonly splits: boolean };

/** Explores with the reduction, and again without it if it turns out not to apply. */
async function explorePass(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: PassOptions,
  progress: LevelProgress,
): Promise<ExplorationResult> {
  const { runsMax, stopsAtFirst, onViolation } = options;
  const run = createRunner(dbState, calls, options, progress);
  const comparer = createComparer(dbState, calls, options.varying);
  if (options.isEach === true) return exploreExhaustively(run, runsMax, comparer.learn);
  const onBroken = (graph: () => StepGraph) => {
    if (stopsAtFirst === true)
      throw new UndecidedError({
        code: "first_violation",
        message: "stopped at the first violation",
      });
    if (progress.isReported || progress.runs < earlyReportRuns) return;
    progress.isReported = true;
    onViolation?.({
      graph: graph(),
      undecided: { code: "still_running", message: "still running" },
      runs: progress.runs,
    });
  };
  const names = calls.map(({ name }) => name);
  const strictness = { areIdsRead: !progress.isReduced, areStartsRead: !progress.isReduced };
  try {
    return await exploreClasses(run, { runsMax, comparer, names, onBroken }, strictness);
  } catch (error) {
    if (!(error instanceof MispredictionError || error instanceof NotReducibleError)) throw error;
    if (!progress.isReduced) throw error;
    if (error instanceof MispredictionError) {
      options.onSurprise?.();
      progress.notes.add(
        `No interleaving was skipped, because the calls depend on each other outside the database: ${error.message}`,
      );
    }
    progress.isReduced = false;
    return explorePass(dbState, calls, options, progress);
  }
}

/** Turns the reduction off where footprints cannot show how steps depend on each other. */
class NotReducibleError extends Error {}

function createRunner(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  { level, checkRules, splits, before, onStuck, onRun, statusOf, ...options }: PassOptions,
  progress: LevelProgress,
): InterleavingRunner {
  const { connectionsMax = Number.POSITIVE_INFINITY } = options;
  const hasFootprints = progress.isReduced;
  return async (choose, knownSteps) => {
    const interleavingOptions = {
      level,
      choose,
      known: knownSteps,
      connectionsMax,
      hasFootprints,
      splits,
      before,
    };
    const executed = await runInterleaving(dbState, calls, interleavingOptions);
    progress.runs += 1;
    onRun?.(progress.runs);
    // A full pool serves calls in the order of their requests, and new functions have unknown hazards.
    if (hasFootprints && (executed.wasPoolFull || dbState.isCodeChanged()))
      throw new NotReducibleError();
    const { enabled, steps } = executed;
    progress.hasAutocommit ||= steps.some(({ observation }) => observation?.autocommits);
    progress.hasSplit ||= steps.some(({ statement }) => statement.text === implicitCommitText);
    for (const step of steps)
      for (const note of getStepNotes(step, calls)) progress.notes.add(note);
    if (executed.stuck.length > 0) onStuck?.(executed.stuck);
    const broken =
      executed.stuck.length > 0 ? [] : [...(await checkRules(withoutImplicitCommits(executed)))];
    const statuses = statusOf && executed.ended.map((each) => (each ? statusOf(each) : "waits"));
    const end = { broken, ends: executed.ended.map(formatOutcome), ...(statuses && { statuses }) };
    return { enabled, steps, end, doesRuleReadIds: dbState.flags.areIdsObserved };
  };
}

/** Returns notes on the behavior in a step that is not explored. */
function getStepNotes(
  { participantIndex, observation }: ExecutedStep,
  calls: readonly RaceCall[],
): readonly string[] {
  const timeout =
    "A statement or transaction timeout is set. Interleavings in which it expires were not explored.";
  const compound = `${calls[participantIndex]?.name} sends a query text that runs several statements as one step. Other calls were not tried between them.`;
  return [
    ...(observation?.hazards.has("other timeout") ? [timeout] : []),
    ...(observation?.isCompound ? [compound] : []),
  ];
}

/** Removes the responses that the calls did not receive. */
function withoutImplicitCommits(executed: ExecutedInterleaving): ExecutedInterleaving {
  const steps = executed.steps.map((step) => ({
    ...step,
    answers: step.answers.filter(([, answer]) => answer !== implicitCommitResponse),
  }));
  return { ...executed, steps };
}

function createComparer(
  { schema }: RaceDatabaseState,
  calls: readonly RaceCall[],
  varying: VaryingValues,
): StepComparer {
  return {
    learn: (before, current) => {
      const difference = compareSteps(before, current, varying, schema.tables);
      if (difference === undefined) return undefined;
      return createNondeterminismReason(calls[before.participantIndex]?.name, difference);
    },
    check: (before, current) => {
      const observed: VaryingValues = { columns: new Set(), places: new Set() };
      if (compareSteps(before, current, observed, schema.tables) !== undefined) return "more";
      return hasUnmaskedValues(observed, varying) ? "values" : "nothing";
    },
    hasPartiallyVaryingValues: () => hasPartiallyVaryingValues(varying),
  };
}

function formatOutcome(ended: ExecutedInterleaving["ended"][number]): RaceEnd["ends"][number] {
  if (ended === undefined) return "waits";
  if (ended.ok) return "ok";
  const thrown = ended.error;
  const code = getSqlState(thrown);
  if (code !== undefined) return code;
  const message = getErrorMessage(thrown);
  // A message must not be mistaken for one of the other outcomes.
  return /^(ok|waits|[0-9A-Z]{5})$/.test(message) ? `"${message}"` : message;
}
