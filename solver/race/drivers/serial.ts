import { inspect } from "node:util";
import { CallFailure } from "../common/problem.ts";
import type { Difference, SerialDifference, Violation } from "../common/violation.ts";
import { getSqlState } from "../database/sql-state.ts";
import { type FactContext, getResponseFacts, getRowFacts } from "../result/facts.ts";
import { errorRule, type ResultRule, serialRule } from "../result/race-result.ts";
import { listTableDifferences } from "../result/serial-difference.ts";
import type { CallOutcome } from "../scheduler/participant.ts";
import { findPolledResponses } from "../scheduler/polling.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import type { VaryingValues } from "../scheduler/varying.ts";
import { type Fact, isEqualUpToRenaming } from "../search/renaming.ts";
import type { CoverageOptions } from "./coverage.ts";
import {
  type Baseline,
  createSerialRunner,
  type FinishedRun,
  type SerialRun,
  type SerialRunOptions,
} from "./serial-runs.ts";

export type SerialOptions = SerialRunOptions & {
  /** Whether to compare the calls' return values instead of the responses to their statements. */
  readonly comparesResults?: boolean;
  /** Recognizes the exceptions that a call may throw although it throws them in no serial order. */
  readonly isExpectedError?: (error: unknown) => boolean;
  readonly coverage: CoverageOptions;
  /** Returns the HTTP status or the exit code of a call. */
  readonly formatStatus?: (outcome: CallOutcome) => string;
  /** The oids of the tables that are not compared. */
  readonly ignoredOids: ReadonlySet<number>;
};

/** A built-in rule, and how an interleaving breaks it. */
export type SerialFinding = ResultRule & { readonly violation: Violation };

type Comparison = SerialOptions & { readonly masked: VaryingValues; readonly baseline: Baseline };

/**
 * Applies the default rules. `serialRule` is serializability: an interleaving's tables and responses must
 * match those of some serial order, either of all calls or of the calls that succeeded. For `errorRule`, the calls that
 * fail must fail in the same way in some serial order. A call that ends in a serialization failure is ignored, because
 * it should be retried. Generated ids are compared up to a consistent renaming, because sequences are not transactional.
 */
export async function judgeRun(
  finished: FinishedRun,
  comparison: Comparison,
): Promise<SerialFinding | undefined> {
  const { calls, baseline } = comparison;
  const { ended } = finished.executed;
  const failures = ended.map(toFailureKey);
  const succeeded = [...calls.keys()].filter((index) => failures[index] === undefined);
  const included = [...calls.keys()].filter((index) => failures[index] !== "40001");
  const matches = (serial: SerialRun) => isEqual(finished, serial, succeeded, comparison);
  const serialRuns = await baseline.run(included);
  const matchingRuns = serialRuns.filter(({ executed }) =>
    included.every(
      (index) =>
        failures[index] === undefined || failures[index] === toFailureKey(executed.ended[index]),
    ),
  );
  const hasNewError =
    matchingRuns.length === 0 &&
    !included.every((index) => isSuccessOrExpected(ended[index], comparison));
  if (!hasNewError && (matchingRuns.some(matches) || (await baseline.run(succeeded)).some(matches)))
    return undefined;
  // The data is also right if a call has left no trace because it failed, or because it lost a conflict and said so.
  const isAccepted = ({ executed }: FinishedRun, index: number) =>
    getStatus(executed.ended[index], comparison) < 400;
  const accepted = succeeded.filter(
    (index) => isAccepted(finished, index) || !serialRuns.some((run) => isAccepted(run, index)),
  );
  const candidates = new Set<SerialRun>();
  for (const callIndexes of [included, succeeded, accepted])
    for (const run of await baseline.run(callIndexes)) candidates.add(run);
  const rightRuns = [...candidates].filter((run) => isEqual(finished, run, [], comparison));
  const [{ rowCount = 0, ...closest } = { order: [], differences: [] }] = (
    rightRuns.length > 0 ? rightRuns : [...candidates]
  )
    .map((run) => describeDifference(finished, run, comparison))
    .sort(
      (one, other) =>
        one.rowCount - other.rowCount || one.differences.length - other.differences.length,
    );
  const dataHarm = rowCount > 0 ? "rows" : "values";
  const otherHarm = hasNewError ? "error" : "response";
  const violation = { harm: rightRuns.length > 0 ? otherHarm : dataHarm, closest } as const;
  return { ...(hasNewError ? errorRule : serialRule), violation };
}

/**
 * Returns a function that checks whether an interleaving threw an exception, other than a database error, that no
 * serial order throws.
 */
export function createExceptionCheck(
  options: SerialOptions,
): (executed: ExecutedInterleaving) => Promise<boolean> {
  const baseline = createSerialRunner(options).createBaseline();
  return async (executed) => {
    const thrown = [...executed.ended.entries()].filter(
      ([, outcome]) =>
        outcome?.ok === false &&
        getSqlState(outcome.error) === undefined &&
        !isSuccessOrExpected(outcome, options),
    );
    if (thrown.length === 0) return false;
    const serialRuns = await baseline.run([...options.calls.keys()]);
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

/** Returns the HTTP status of a call that has succeeded, and otherwise 0. */
function getStatus(outcome: CallOutcome | undefined, { coverage }: SerialOptions): number {
  if (outcome?.ok !== true || outcome.value === undefined) return 0;
  return coverage.getStatus?.(outcome.value) ?? 0;
}

/** Returns whether two runs have the same tables, and the same responses for the given calls. */
function isEqual(
  one: FinishedRun,
  other: FinishedRun,
  callIndexes: readonly number[],
  comparison: Comparison,
): boolean {
  const getFacts = (run: FinishedRun, counterpart: FinishedRun) => [
    ...getTableFacts(run, counterpart, comparison).flat(),
    ...callIndexes.flatMap((index) => getCallFacts(run, index, comparison)),
  ];
  return isEqualUpToRenaming(getFacts(one, other), getFacts(other, one));
}

/** Lists the differences from one serial run. `rowCount` is the number of tables with too many or too few rows. */
function describeDifference(
  finished: FinishedRun,
  serial: SerialRun,
  comparison: Comparison,
): SerialDifference & { readonly rowCount: number } {
  const { dbState, calls, formatStatus } = comparison;
  const getRows = (run: FinishedRun, counterpart: FinishedRun) =>
    getTableFacts(run, counterpart, comparison).map((facts) => facts.flatMap(({ rows }) => rows));
  const { rows, values } = listTableDifferences(
    dbState.schema.tables,
    getRows(finished, serial),
    getRows(serial, finished),
  );
  const responses = calls.flatMap(({ name }, index): readonly Difference[] => {
    const [actual, expected] = [finished, serial].map(({ executed: { ended } }, isSerial) => {
      if (isSerial && !serial.order.includes(index)) return "not running";
      const outcome = ended[index];
      const [status, failure] = [outcome && formatStatus?.(outcome), toFailureKey(outcome)];
      // Two server errors with the same status may have different causes.
      if (status && failure && status !== failure) return `${status} (${failure})`;
      return status ?? failure ?? "success";
    });
    const subject = `the response to ${name}`;
    if (actual !== expected)
      return [{ subject, text: `${name} ends with ${actual} instead of ${expected}` }];
    const [facts = [], serialFacts = []] = [finished, serial].map((run) =>
      getCallFacts(run, index, comparison),
    );
    return isEqualUpToRenaming(facts, serialFacts)
      ? []
      : [{ subject, text: `${name} gets another query result` }];
  });
  const order = serial.order.map((index) => calls[index]?.name ?? "");
  return { order, differences: [...rows, ...values, ...responses], rowCount: rows.length };
}

/** Returns the facts of each table. One that neither run wrote is the same array in both, and needs no comparison. */
function getTableFacts(run: FinishedRun, counterpart: FinishedRun, comparison: Comparison) {
  const tables = run.tables.map((rows, index) => (rows === counterpart.tables[index] ? [] : rows));
  return getRowFacts(tables, getFactContext(run, comparison));
}

/**
 * Returns what is compared of a call: either the value that it returned or the responses in its last transaction. The
 * failed attempts of a polling loop are left out.
 */
function getCallFacts(run: FinishedRun, index: number, comparison: Comparison): readonly Fact[] {
  const { steps, ended } = run.executed;
  const { dbState, varying, comparesResults } = comparison;
  if (comparesResults)
    return [{ text: JSON.stringify([index, ended[index]?.ok && ended[index]]), ids: [] }];
  const polled = findPolledResponses(steps, dbState.loops, varying);
  return getResponseFacts(steps, index, polled, getFactContext(run, comparison));
}

function getFactContext(
  { nameId }: FinishedRun,
  { dbState, masked, ignoredOids }: Comparison,
): FactContext {
  return { tables: dbState.schema.tables, varying: masked, nameId, ignoredOids };
}
