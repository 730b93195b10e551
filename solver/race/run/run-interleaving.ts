import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { RaceProblem } from "../problem.ts";
import type { RaceDatabaseState } from "./database-state.ts";
import { NeedsTemplateError } from "./execute.ts";
import { explainStuck } from "./explain-stuck.ts";
import { createNotifier } from "./notifier.ts";
import {
  type CallOutcome,
  createAbandonedError,
  getNextRequest,
  type Participant,
  type RaceCall,
} from "./participant.ts";
import { resumeProcess } from "./pause-process.ts";
import { createPoolSlots } from "./pool-slots.ts";
import { failInterleaving, type InterleavingState, waitUntilQuiet } from "./run-step.ts";
import type { QueryResponse, RaceSession } from "./session.ts";
import { startParticipant } from "./start-participant.ts";
import { createStepWatcher, type StepObservation } from "./step-watcher.ts";

/** A statement as the code sent it. */
export type SentStatement = {
  /** The BEGIN that was sent just before, if any. */
  readonly begin: string | undefined;
  readonly text: string;
  readonly parameters: readonly unknown[];
};

/** One step, as it happened. */
export type ExecutedStep = {
  readonly participantIndex: number;
  readonly statement: SentStatement;
  /**
   * The responses that arrived in this step, each with the index of its participant. The participant that took the
   * step comes first. A statement that waits for a lock has no response, and one that unblocks other statements leads
   * to several.
   */
  readonly responses: readonly (readonly [number, QueryResponse])[];
  /** For each participant: whether it can take the next step. */
  readonly enabled: readonly boolean[];
  /** What the step touched and committed, or `undefined` for a step that an earlier run has already observed. */
  readonly observation: StepObservation | undefined;
};

/** One interleaving, from the setup to its end. */
export type ExecutedInterleaving = {
  /** For each participant: whether it can take the first step. */
  readonly enabled: readonly boolean[];
  readonly steps: readonly ExecutedStep[];
  /** How each participant ended; `undefined` if it is blocked forever. */
  readonly ended: readonly (CallOutcome | undefined)[];
  /** A message for each participant that is blocked forever. */
  readonly stuckMessages: readonly string[];
  /** Whether a participant had to wait for a connection of the pool. */
  readonly wasPoolFull: boolean;
};

export type InterleavingOptions = {
  readonly level: RaceLevel["level"];
  /** Chooses the participant that takes the next step. It is called again from step 0 if the interleaving starts over. */
  readonly choose: (stepIndex: number, enabled: readonly number[]) => number;
  /** The leading steps that an earlier run has already observed. */
  readonly observedSteps: readonly ExecutedStep[];
  /** How many connections all participants may have at a time. */
  readonly connectionsMax: number;
  /**
   * Whether to record each step's footprint: the relations that it touches. Without footprints, every step depends on
   * every other.
   */
  readonly recordsFootprints?: boolean;
  /** Whether an autocommit write and its commit are separate steps. */
  readonly splitsAutocommit?: boolean;
  /** Called before the interleaving starts. */
  readonly before?: (() => unknown) | undefined;
};

/** Resets the database, and runs the statements of all participants in one interleaving. */
export async function runInterleaving(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: InterleavingOptions,
): Promise<ExecutedInterleaving> {
  try {
    return await attemptInterleaving(dbState, calls, options);
  } catch (error) {
    if (!(error instanceof NeedsTemplateError)) throw error;
    await dbState.saveTemplate();
    return attemptInterleaving(dbState, calls, options);
  }
}

async function attemptInterleaving(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  {
    level,
    choose,
    observedSteps,
    connectionsMax,
    recordsFootprints = false,
    splitsAutocommit = false,
    before,
  }: InterleavingOptions,
): Promise<ExecutedInterleaving> {
  await before?.();
  await dbState.reset(level);
  const notifier = createNotifier();
  const slots = createPoolSlots(connectionsMax);
  const participants: Participant[] = [];
  const interleaving: InterleavingState = {
    dbState,
    notifier,
    participants,
    currentStep: { responses: [], actors: new Map() },
    waitCount: 0,
    sendOptions: { wrapsAutocommit: false, probesLocks: false, splitsAutocommit, isOver: false },
    sessionInfos: new Map(),
    running: new Map(),
    failure: undefined,
  };
  const fail = (error: unknown) => failInterleaving(interleaving, error);
  const startedParticipants = calls.map((call, index) =>
    startParticipant(dbState, notifier, { index, call, slots, fail }),
  );
  participants.push(...startedParticipants.map(({ participant }) => participant));
  const watcher = createStepWatcher(interleaving, recordsFootprints);
  // The rows of a locked table are known only if the steps before the lock were observed.
  const stepsToSkip = observedSteps.some(({ observation }) => observation?.hasUnreadableTable)
    ? []
    : observedSteps;
  const steps: ExecutedStep[] = [];
  try {
    await waitUntilQuiet(interleaving);
    const initiallyEnabled = getEnabled(participants);
    for (
      let enabled = initiallyEnabled;
      enabled.includes(true);
      enabled = getEnabled(participants)
    ) {
      const participantIndex = choose(
        steps.length,
        [...enabled.keys()].filter((index) => enabled[index]),
      );
      const participant = participants[participantIndex];
      const request = participant === undefined ? undefined : getNextRequest(participant);
      if (participant === undefined || request === undefined)
        throw new Error(`${participantIndex} can't go after ${steps.length} turns`);
      const knownStep = stepsToSkip[steps.length];
      const observation = await (knownStep === undefined
        ? watcher.runObserved(participant, request)
        : watcher.runUnobserved(participant, request, knownStep));
      const { text, values = [] } = request.query;
      steps.push({
        participantIndex,
        statement: { begin: request.begin, text, parameters: values },
        responses: interleaving.currentStep.responses.toSorted(
          ([one], [other]) =>
            getSortRank(one, participantIndex) - getSortRank(other, participantIndex),
        ),
        enabled: getEnabled(participants),
        observation,
      });
    }
    rethrowRaceProblems(participants);
    const ended = participants.map((participant) =>
      participant.requests.length > 0 ? undefined : participant.ended,
    );
    const stuckMessages = ended.includes(undefined) ? await explainStuck(interleaving, slots) : [];
    return { enabled: initiallyEnabled, steps, ended, stuckMessages, wasPoolFull: slots.wasFull };
  } finally {
    for (const { abandon } of startedParticipants) abandon();
    for (const wake of slots.queue.splice(0)) wake();
    await abortInterleaving(interleaving);
  }
}

/** Rethrows a participant's `RaceProblem`, which is an error in the race and not an outcome. */
function rethrowRaceProblems(participants: readonly Participant[]): void {
  for (const { ended } of participants) {
    if (ended?.ok === false && ended.error instanceof RaceProblem) throw ended.error;
  }
}

/** Ranks the participant that took the step first, and the others by index. */
function getSortRank(index: number, participantIndex: number): number {
  return index === participantIndex ? -1 : index;
}

function getEnabled(participants: readonly Participant[]): readonly boolean[] {
  return participants.map((participant) => getNextRequest(participant) !== undefined);
}

/** Cancels waiting statements and rolls back open transactions, so that the next interleaving can begin. */
async function abortInterleaving(interleaving: InterleavingState): Promise<void> {
  const { dbState, participants, running } = interleaving;
  interleaving.sendOptions = { ...interleaving.sendOptions, isOver: true };
  for (const request of participants.flatMap(({ requests }) => [...requests])) {
    if (!running.has(request)) {
      request.settle({ ok: false, error: createAbandonedError() });
      continue;
    }
    resumeProcess(request.session.process);
    await dbState.observer.query("select pg_cancel_backend($1)", [request.session.process]);
  }
  const rollBack = (session: RaceSession) =>
    session.state() === "none" ? undefined : session.send({ text: "rollback" });
  const pendingBySession = new Map([...running].map(([{ session }, { done }]) => [session, done]));
  const rollbacks = dbState.sessions.flat().map(async (session) => {
    await pendingBySession.get(session);
    await rollBack(session);
  });
  await Promise.all([...rollbacks, ...pendingBySession.values()]);
}
