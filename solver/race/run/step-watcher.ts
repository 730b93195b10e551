import type { TableSnapshot } from "./database-state.ts";
import { hasWritten } from "./execute.ts";
import { type AccessSet, computeFootprint, createEmptyAccessSet } from "./footprint.ts";
import type { Hazard, Hazards } from "./hazards.ts";
import { probeSession, type ServerLock, type SessionProbe } from "./locks.ts";
import type { Participant, StatementRequest } from "./participant.ts";
import {
  getSessionInfo,
  type InterleavingState,
  readSessionLocks,
  runStep,
  type StepActor,
} from "./run-step.ts";
import type { QueryResponse, RaceSession } from "./session.ts";
import { getStatementKind, isCompound } from "./sql-text.ts";

/** The observed effects of a step, apart from its responses. */
export type StepObservation = {
  /** The footprints of the participants that ran in the step. */
  readonly accessSets: readonly AccessSet[];
  /** The hazards of the code that may have run. */
  readonly hazards: Hazards;
  /** Whether a session was resumed after a wait. */
  readonly resumes: boolean;
  /** Whether a query in autocommit mode ran, and may have written. */
  readonly autocommits: boolean;
  /** Whether a table is locked against readers after the step, so that its rows cannot be read. */
  readonly hidesRows: boolean;
  /** Whether the step's text has several statements, or a write and its commit, that cannot be separated. */
  readonly isCompound: boolean;
  /** The tables before and after, where a transaction may have ended. */
  readonly committed: { readonly before: TableSnapshot; readonly after: TableSnapshot } | undefined;
};

/** A step as an earlier run executed it. */
type EarlierStep = {
  readonly answers: readonly (readonly [number, QueryResponse])[];
  readonly observation: StepObservation | undefined;
};

/** Takes steps, and observes what they touch and commit. */
export type StepWatcher = {
  readonly runObserved: (
    participant: Participant,
    request: StatementRequest,
  ) => Promise<StepObservation>;
  /** Takes a known step without observing it. */
  readonly runUnobserved: (
    participant: Participant,
    request: StatementRequest,
    earlier: EarlierStep,
  ) => Promise<undefined>;
};

/** Watches an interleaving from its first step on. Without `hasFootprints`, it observes only the committed rows. */
export function createStepWatcher(
  interleaving: InterleavingState,
  hasFootprints: boolean,
): StepWatcher {
  const { dbState } = interleaving;
  /** The locks of all sessions; `undefined` after a step that was not observed. */
  let locks: readonly ServerLock[] | undefined = [];
  let tables = dbState.initial;
  const setSendOptions = (wraps: boolean, probes: boolean) => {
    interleaving.sendOptions = {
      ...interleaving.sendOptions,
      wraps: wraps || interleaving.sendOptions.splits,
      probes,
    };
  };
  return {
    runUnobserved: async (participant, request, { answers, observation }) => {
      // A statement that waits may be resumed in an observed step.
      setSendOptions(hasFootprints && answers[0]?.[0] !== participant.index, false);
      await runStep(interleaving, participant, request, observation?.resumes === false);
      locks = undefined;
      return undefined;
    },
    runObserved: async (participant, request) => {
      const before = locks ?? (await readSessionLocks(interleaving));
      if (locks === undefined) tables = await dbState.readTables(tables, before);
      const baseline = hasFootprints
        ? await getBaselineProbe(interleaving, request.session)
        : undefined;
      const isAutocommit = request.session.state() === "none";
      const progressBefore = interleaving.participants.map(toProgressKey);
      setSendOptions(hasFootprints, hasFootprints);
      const after =
        (await runStep(interleaving, participant, request)) ??
        inferLocks(interleaving, request.session, before) ??
        (await readSessionLocks(interleaving));
      locks = after;
      const actors = [...interleaving.currentStep.actors];
      const footprints = actors.map(([session, actor]) => {
        const { running, answer } = actor;
        if (!hasFootprints)
          return {
            accessSets: [createEmptyAccessSet(actor.participantIndex, true)],
            hazards: running.hazards,
          };
        const isOwn = ({ process }: ServerLock) => process === session.process;
        const isResumed = session !== request.session;
        const observed = {
          ...running,
          participantIndex: actor.participantIndex,
          outcome: getOutcome(answer),
          isResumed,
          starts: running.starts && !isResumed,
          ends: actor.state === "none",
          before: before.filter(isOwn),
          after: after.filter(isOwn),
          baseline: isResumed ? undefined : baseline,
        };
        return computeFootprint(observed, dbState.schema);
      });
      // A call that advances without the server's help was woken by something outside the database.
      const wokenParticipants = interleaving.participants.filter(
        (each) =>
          progressBefore[each.index] !== toProgressKey(each) &&
          !actors.some(([, actor]) => actor.participantIndex === each.index),
      );
      const { text } = request.query;
      const previousTables = tables;
      const mayCommit = actors.some(
        ([, { state, running }]) => state !== "open" || running.kind === "other",
      );
      if (mayCommit) tables = await dbState.readTables(previousTables, after);
      return {
        accessSets: [
          ...footprints.flatMap(({ accessSets }) => accessSets),
          ...wokenParticipants.map(({ index }) => createEmptyAccessSet(index, true)),
        ],
        hazards: new Set<Hazard>(footprints.flatMap(({ hazards }) => [...hazards])),
        resumes: actors.length > 1,
        autocommits: actors.some(([, actor]) => mayHaveAutocommitted(actor)),
        hidesRows: after.some(({ mode }) => mode === "AccessExclusiveLock"),
        isCompound: getStatementKind(text) === "other" && isCompound(text, isAutocommit),
        committed: mayCommit ? { before: previousTables, after: tables } : undefined,
      };
    },
  };
}

/** Returns the probe of a session's transaction before its next statement, if it may be probed. */
async function getBaselineProbe(
  interleaving: InterleavingState,
  session: RaceSession,
): Promise<SessionProbe | undefined> {
  const { hasSnapshot, probe } = getSessionInfo(interleaving, session);
  return hasSnapshot ? (probe ?? probeSession(session)) : undefined;
}

/**
 * Infers the locks after a step without a round trip. That is possible if only one session ran, and either its probe
 * lists its locks or it has none left.
 */
function inferLocks(
  interleaving: InterleavingState,
  session: RaceSession,
  before: readonly ServerLock[],
): readonly ServerLock[] | undefined {
  const { actors } = interleaving.currentStep;
  const isOwn = ({ process }: ServerLock) => process === session.process;
  const hasNoLocks =
    actors.get(session)?.running.kind === "end" &&
    !before.some((lock) => isOwn(lock) && lock.kind === "advisory");
  const sessionLocks = hasNoLocks ? [] : getSessionInfo(interleaving, session).probe?.locks;
  if (sessionLocks === undefined || actors.size > 1) return undefined;
  return [...before.filter((lock) => !isOwn(lock)), ...sessionLocks];
}

function getOutcome(answer: QueryResponse | undefined): "answered" | "refused" | "waits" {
  if (answer === undefined) return "waits";
  return "refused" in answer ? "refused" : "answered";
}

function toProgressKey({ requests, ended }: Participant): string {
  return `${requests.length} ${ended === undefined}`;
}

function mayHaveAutocommitted({ running, answer, state }: StepActor): boolean {
  const { kind, probe } = running;
  if (kind !== "query" || getOutcome(answer) !== "answered") return false;
  return state === "none" && (probe === undefined || hasWritten(probe));
}
