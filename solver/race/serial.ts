import { inspect } from "node:util";
import type { Race, RaceLevel, RaceResponse } from "@receipts/formats/solver/race.ts";
import { compareSteps, type VaryingValues } from "./explore/varying.ts";
import { CallFailure } from "./problem.ts";
import type { RuleChecker } from "./race-level.ts";
import { type MaskingContext, toCommittedState, toRaceAnswer } from "./result/committed.ts";
import type { RaceDatabaseState, TableSnapshot } from "./run/database-state.ts";
import type { CallOutcome, RaceCall } from "./run/participant.ts";
import { type ExecutedInterleaving, runInterleaving } from "./run/run-interleaving.ts";
import { getSqlState } from "./sql-state.ts";

/** The name of the default rule, serializability. */
export const serialRule = "it ends as if one had gone after the other";

/** The name of the rule that a result gains when a call fails only under concurrency. */
export const errorRule = "no error occurs that no serial order produces";

/** A finished interleaving, with its final tables. */
type FinishedRun = { readonly executed: ExecutedInterleaving; readonly tables: TableSnapshot };

export type SerialOptions = {
  readonly level: RaceLevel["level"];
  readonly varying: VaryingValues;
  readonly connectionsMax?: number;
  /** Called before every serial order. */
  readonly before?: (() => unknown) | undefined;
  /** Whether to compare what the calls return, in place of the responses to their statements. */
  readonly comparesResults?: boolean;
};

/**
 * Creates the default rule checker. Rule 0 is serializability: an interleaving's tables and responses must match those
 * of some serial order, either of all calls or of those that succeeded. Rule 1 is `errorRule`: the calls that fail
 * must fail in the same way in some serial order. A call with a serialization failure is ignored, since it should be
 * retried. Values from sequences are not compared, since sequences are not transactional.
 */
export function createSerialChecker(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: SerialOptions,
): RuleChecker {
  const { schema } = dbState;
  const runSerialOrders = createSerialRunner(dbState, calls, options);
  return async (executed) => {
    const finished = { executed, tables: await dbState.readTables() };
    const failures = executed.ended.map(toFailureKey);
    const succeededCalls = [...calls.keys()].filter((index) => failures[index] === undefined);
    const includedCalls = [...calls.keys()].filter((index) => failures[index] !== "40001");
    const matches = (serialRuns: readonly FinishedRun[]) => {
      const varying = withSerialColumns(options.varying, schema.serialColumns);
      const toKey = options.comparesResults === true ? toResultsKey : toAnswersKey;
      const getKey = (one: FinishedRun) =>
        toKey(one, succeededCalls, { tables: schema.tables, varying });
      const expectedKey = getKey(finished);
      return serialRuns.some((one) => getKey(one) === expectedKey);
    };
    if (includedCalls.length === succeededCalls.length)
      return matches(await runSerialOrders(includedCalls)) ? [] : [0];
    const matchingRuns = (await runSerialOrders(includedCalls)).filter(({ executed: { ended } }) =>
      includedCalls.every(
        (position) =>
          failures[position] === undefined || failures[position] === toFailureKey(ended[position]),
      ),
    );
    if (matchingRuns.length === 0) return [1];
    return matches(matchingRuns) || matches(await runSerialOrders(succeededCalls)) ? [] : [0];
  };
}

/** Returns a check for exceptions that are not database errors and that no serial order throws. */
export function createExceptionCheck(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: SerialOptions,
): (executed: ExecutedInterleaving) => Promise<boolean> {
  const runSerialOrders = createSerialRunner(dbState, calls, options);
  return async (executed) => {
    const thrown = [...executed.ended.entries()].filter(
      ([, outcome]) => outcome?.ok === false && getSqlState(outcome.error) === undefined,
    );
    if (thrown.length === 0) return false;
    const serialRuns = await runSerialOrders([...calls.keys()]);
    return thrown.some(([position, outcome]) =>
      serialRuns.every(
        (one) => toFailureKey(one.executed.ended[position]) !== toFailureKey(outcome),
      ),
    );
  };
}

/** Returns the rules of a race without explicit ones. `errorRule` is listed only if an interleaving breaks it. */
export function withDefaultRules(race: Race): Race {
  const isUsed = race.nodes.some((node) => !Array.isArray(node) && node.broken.includes(1));
  const names = isUsed ? [serialRule, errorRule] : [serialRule];
  return { ...race, rules: names.map((name) => ({ name, sql: null })) };
}

/** Adds `errorRule` after the explicit rules of a race, if an interleaving breaks it. */
export function withErrorRule(race: Race): Race {
  const index = race.rules.length;
  const isUsed = race.nodes.some((node) => !Array.isArray(node) && node.broken.includes(index));
  return isUsed ? { ...race, rules: [...race.rules, { name: errorRule, sql: null }] } : race;
}

/** Identifies a failure by its SQLSTATE, or by its message without the ids, times and amounts in it. */
function toFailureKey(ended: CallOutcome | undefined): string | undefined {
  if (ended?.ok !== false) return undefined;
  const thrown = ended.error;
  if (thrown instanceof CallFailure) return getSqlState(thrown) ?? thrown.message;
  const text = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : inspect(thrown);
  return getSqlState(thrown) ?? text.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? "#" : word));
}

/** Returns a function that runs some of the calls in each serial order, and remembers the results. */
function createSerialRunner(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: SerialOptions,
): (participantIndexes: readonly number[]) => Promise<readonly FinishedRun[]> {
  const { schema } = dbState;
  const { varying } = options;
  const cache = new Map<string, readonly FinishedRun[]>();
  const runSerially = async (participantIndexes: readonly number[]): Promise<FinishedRun> => {
    const selectedCalls = calls.map(({ name, run }, position) => {
      return { name, run: participantIndexes.includes(position) ? run : async () => undefined };
    });
    const choose = (_: number, enabled: readonly number[]) =>
      participantIndexes.find((index) => enabled.includes(index)) ?? -1;
    const { level, connectionsMax = Number.POSITIVE_INFINITY } = options;
    const interleavingOptions = {
      level,
      connectionsMax,
      choose,
      known: [],
      before: options.before,
    };
    const executed = await runInterleaving(dbState, selectedCalls, interleavingOptions);
    return { executed, tables: await dbState.readTables() };
  };
  const runAllPermutations = async (
    participantIndexes: readonly number[],
  ): Promise<readonly FinishedRun[]> => {
    const all: FinishedRun[] = [];
    for (const order of listPermutations(participantIndexes)) all.push(await runSerially(order));
    const [first] = all;
    // Repeat the first serial order to see which values vary.
    const rerun = first === undefined ? undefined : await runSerially(participantIndexes);
    for (const [position, step] of (first?.executed.steps ?? []).entries()) {
      const other = rerun?.executed.steps[position];
      if (other !== undefined) compareSteps(step, other, varying, schema.tables);
    }
    return all;
  };
  return async (participantIndexes) => {
    const serialRuns =
      cache.get(participantIndexes.join()) ?? (await runAllPermutations(participantIndexes));
    cache.set(participantIndexes.join(), serialRuns);
    return serialRuns;
  };
}

function withSerialColumns(
  varying: VaryingValues,
  serialColumns: ReadonlySet<string>,
): VaryingValues {
  return { ...varying, columns: new Set([...varying.columns, ...serialColumns]) };
}

/** Returns the observable outcome of an interleaving: the tables, and the responses of each call's last transaction. */
function toAnswersKey(
  { executed, tables }: FinishedRun,
  participantIndexes: readonly number[],
  masking: MaskingContext,
): string {
  const answersByCall = new Map<number, RaceResponse[]>();
  const texts = new Map<number, string>();
  for (const { participantIndex, statement, answers } of executed.steps) {
    // Discard the responses of an earlier attempt.
    if (statement.begin !== undefined) answersByCall.set(participantIndex, []);
    texts.set(participantIndex, statement.text);
    for (const [responderIndex, answer] of answers) {
      const list = answersByCall.get(responderIndex) ?? [];
      answersByCall.set(responderIndex, [
        ...list,
        toRaceAnswer(texts.get(responderIndex) ?? "", answer, masking),
      ]);
    }
  }
  return JSON.stringify([
    toCommittedState(tables, masking),
    participantIndexes.map((index) => answersByCall.get(index)),
  ]);
}

/** Returns the tables that an interleaving left, and the values that its calls returned. */
function toResultsKey(
  { executed, tables }: FinishedRun,
  participantIndexes: readonly number[],
  masking: MaskingContext,
): string {
  return JSON.stringify([
    toCommittedState(tables, masking),
    participantIndexes.map((index) => executed.ended[index]),
  ]);
}

function listPermutations(participantIndexes: readonly number[]): readonly (readonly number[])[] {
  if (participantIndexes.length < 2) return [participantIndexes];
  return participantIndexes.flatMap((first) =>
    listPermutations(participantIndexes.filter((index) => index !== first)).map((rest) => [
      first,
      ...rest,
    ]),
  );
}
