import { inspect } from "node:util";
import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { listPermutations } from "../common/permutations.ts";
import { CallFailure } from "../common/problem.ts";
import { createIdNamerReader, type IdNamer } from "../database/generated-ids.ts";
import { getSqlState } from "../database/sql-state.ts";
import { getResponseFacts, getRowFacts } from "../result/facts.ts";
import { errorRule, type ResultRule, serialRule } from "../result/race-result.ts";
import type { RaceDatabaseState, TableSnapshot } from "../scheduler/database-state.ts";
import type { CallOutcome, RaceCall } from "../scheduler/participant.ts";
import { findPolledResponses } from "../scheduler/polling.ts";
import { type ExecutedInterleaving, runInterleaving } from "../scheduler/run-interleaving.ts";
import { compareSteps, type VaryingValues } from "../scheduler/varying.ts";
import { type Fact, isEqualUpToRenaming } from "../search/renaming.ts";

/** A finished interleaving, with its final tables. */
type FinishedRun = {
  readonly executed: ExecutedInterleaving;
  readonly tables: TableSnapshot;
  readonly nameId: IdNamer;
};

export type SerialOptions = {
  readonly level: RaceLevel["level"];
  readonly varying: VaryingValues;
  readonly connectionsMax?: number;
  /** Called before every serial order. */
  readonly before?: (() => unknown) | undefined;
  /** Whether to compare the calls' return values instead of the responses to their statements. */
  readonly comparesResults?: boolean;
  /** Recognizes the exceptions that a call may throw although it throws them in no serial order. */
  readonly isExpectedError?: (error: unknown) => boolean;
};

/**
 * Creates the check of the default rules. `serialRule` is serializability: an interleaving's tables and responses must
 * match those of some serial order, either of all calls or of the calls that succeeded. For `errorRule`, the calls that
 * fail must fail in the same way in some serial order. A call that ends in a serialization failure is ignored, because
 * it should be retried. Generated ids are compared up to a consistent renaming, because sequences are not transactional.
 */
export function createSerialCheck(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: SerialOptions,
): (executed: ExecutedInterleaving) => Promise<readonly ResultRule[]> {
  const finish = createFinisher(dbState, options);
  const runSerialOrders = createSerialRunner(dbState, calls, options);
  return async (executed) => {
    const finished = await finish(executed);
    const failures = executed.ended.map(toFailureKey);
    const succeededCalls = [...calls.keys()].filter((index) => failures[index] === undefined);
    const includedCalls = [...calls.keys()].filter((index) => failures[index] !== "40001");
    const matchesAnySerialRun = (serialRuns: readonly FinishedRun[]) => {
      // A table that none of these runs wrote is the same array in all of them, and needs no comparison.
      const isUnwritten = finished.tables.map((rows, index) =>
        serialRuns.every(({ tables }) => tables[index] === rows),
      );
      const getFacts = (run: FinishedRun) => {
        const tables = run.tables.map((rows, index) => (isUnwritten[index] ? [] : rows));
        return getOutcomeFacts(dbState, { ...run, tables }, succeededCalls, options);
      };
      const facts = getFacts(finished);
      return serialRuns.some((run) => isEqualUpToRenaming(facts, getFacts(run)));
    };
    if (includedCalls.length === succeededCalls.length)
      return matchesAnySerialRun(await runSerialOrders(includedCalls)) ? [] : [serialRule];
    const matchingRuns = (await runSerialOrders(includedCalls)).filter(({ executed: { ended } }) =>
      includedCalls.every(
        (participantIndex) =>
          failures[participantIndex] === undefined ||
          failures[participantIndex] === toFailureKey(ended[participantIndex]),
      ),
    );
    const areAllExpected = includedCalls.every((index) =>
      isSuccessOrExpected(executed.ended[index], options),
    );
    if (matchingRuns.length === 0 && !areAllExpected) return [errorRule];
    return matchesAnySerialRun(matchingRuns) ||
      matchesAnySerialRun(await runSerialOrders(succeededCalls))
      ? []
      : [serialRule];
  };
}

/**
 * Returns a function that checks whether an interleaving threw an exception, other than a database error, that no
 * serial order throws.
 */
export function createExceptionCheck(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: SerialOptions,
): (executed: ExecutedInterleaving) => Promise<boolean> {
  const runSerialOrders = createSerialRunner(dbState, calls, options);
  return async (executed) => {
    const thrown = [...executed.ended.entries()].filter(
      ([, outcome]) =>
        outcome?.ok === false &&
        getSqlState(outcome.error) === undefined &&
        !isSuccessOrExpected(outcome, options),
    );
    if (thrown.length === 0) return false;
    const serialRuns = await runSerialOrders([...calls.keys()]);
    return thrown.some(([participantIndex, outcome]) =>
      serialRuns.every(
        (run) => toFailureKey(run.executed.ended[participantIndex]) !== toFailureKey(outcome),
      ),
    );
  };
}

function isSuccessOrExpected(outcome: CallOutcome | undefined, options: SerialOptions): boolean {
  return outcome?.ok !== false || options.isExpectedError?.(outcome.error) === true;
}

/**
 * Returns a key for comparing failures: the SQLSTATE, or else the error message with its ids, times and amounts
 * masked.
 */
function toFailureKey(outcome: CallOutcome | undefined): string | undefined {
  if (outcome?.ok !== false) return undefined;
  const thrown = outcome.error;
  if (thrown instanceof CallFailure) return getSqlState(thrown) ?? thrown.message;
  const text = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : inspect(thrown);
  return getSqlState(thrown) ?? text.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? "#" : word));
}

/** Returns a function that runs a subset of the calls in every serial order, and caches the results. */
function createSerialRunner(
  dbState: RaceDatabaseState,
  calls: readonly RaceCall[],
  options: SerialOptions,
): (participantIndexes: readonly number[]) => Promise<readonly FinishedRun[]> {
  const { schema } = dbState;
  const { varying } = options;
  const finish = createFinisher(dbState, options);
  const cache = new Map<string, readonly FinishedRun[]>();
  const runSerially = async (participantIndexes: readonly number[]): Promise<FinishedRun> => {
    const selectedCalls = calls.map(({ name, run }, participantIndex) => {
      return {
        name,
        run: participantIndexes.includes(participantIndex) ? run : async () => undefined,
      };
    });
    const choose = (_: number, enabled: readonly number[]) =>
      participantIndexes.find((index) => enabled.includes(index)) ?? -1;
    return finish(await runInterleaving(dbState, selectedCalls, { ...options, choose }));
  };
  const runAllPermutations = async (
    participantIndexes: readonly number[],
  ): Promise<readonly FinishedRun[]> => {
    const serialRuns: FinishedRun[] = [];
    for (const order of listPermutations(participantIndexes))
      serialRuns.push(await runSerially(order));
    const [first] = serialRuns;
    // Repeat the first serial order to see which values vary.
    const rerun = first === undefined ? undefined : await runSerially(participantIndexes);
    for (const [stepIndex, step] of (first?.executed.steps ?? []).entries()) {
      const other = rerun?.executed.steps[stepIndex];
      if (other !== undefined) compareSteps(step, other, varying, schema.tables);
    }
    return serialRuns;
  };
  return async (participantIndexes) => {
    const serialRuns =
      cache.get(participantIndexes.join()) ?? (await runAllPermutations(participantIndexes));
    cache.set(participantIndexes.join(), serialRuns);
    return serialRuns;
  };
}

/** Returns a function that reads the final state of the interleaving that has just ended. */
function createFinisher(
  { observer, schema, initial, readTables }: RaceDatabaseState,
  { varying }: SerialOptions,
): (executed: ExecutedInterleaving) => Promise<FinishedRun> {
  const readIdNamer = createIdNamerReader(observer, schema, initial, varying.columns);
  return async (executed) => ({
    executed,
    tables: await readTables(),
    nameId: await readIdNamer(),
  });
}

/**
 * Returns what is compared of an outcome: the final tables, and either the values that the calls returned or the
 * responses in each call's last transaction. The failed attempts of a polling loop are left out.
 */
function getOutcomeFacts(
  { schema, loops }: RaceDatabaseState,
  { executed: { steps, ended }, tables, nameId }: FinishedRun,
  participantIndexes: readonly number[],
  { varying, comparesResults = false }: SerialOptions,
): readonly Fact[] {
  const context = { tables: schema.tables, varying, nameId };
  const polled = findPolledResponses(steps, loops, varying);
  const callFacts = comparesResults
    ? [{ text: JSON.stringify(participantIndexes.map((index) => ended[index])), ids: [] }]
    : participantIndexes.flatMap((index) => getResponseFacts(steps, index, polled, context));
  return [...getRowFacts(tables, context), ...callFacts];
}
