import type { Violation } from "../common/violation.ts";
import { getSqlState } from "../database/sql-state.ts";
import { errorRule, type ResultRule, serialRule } from "../result/race-result.ts";
import type { CallOutcome } from "../scheduler/participant.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import { hasBackedOut } from "./backed-out.ts";
import { formatLoser } from "./backed-out-note.ts";
import {
  getGraphqlCause,
  hasGraphqlServerError,
  isSameFailure,
  listIncludedCalls,
  toFailureKey,
} from "./call-failures.ts";
import { readCallWrites } from "./call-writes.ts";
import { findDoubleAcceptance } from "./double-acceptance.ts";
import { isShownByFields } from "./returned-instances.ts";
import {
  type Comparison,
  describeDifference,
  hasConstantReturn,
  isEqual,
  toResponseSubject,
} from "./serial-comparison.ts";
import type { SerialOptions } from "./serial-options.ts";
import { createSerialRunner, type FinishedRun, type SerialRun } from "./serial-runs.ts";

/** A built-in rule, and how an interleaving breaks it. */
export type SerialFinding = ResultRule & { readonly violation: Violation };

const judgedByFieldsNote =
  "In some interleavings, a call's query results match no serial order, so the class instance that it returns was compared by its public fields. Private fields and getters were not compared: return a plain object to include them. With strict: true, this fails the test.";

const judgedByWritesNote =
  "In some interleavings, a call's writes and return value match a serial order, but its query results match none. If it acts on them outside the database, return its decision. With strict: true, this fails the test.";

/** The comparisons that can replace that of query results, the narrowest first. */
const fallbacks = [
  { comparesWrites: true, comparesFields: false, notes: [judgedByWritesNote] },
  { comparesWrites: false, comparesFields: true, notes: [judgedByFieldsNote] },
  { comparesWrites: true, comparesFields: true, notes: [judgedByWritesNote, judgedByFieldsNote] },
];

const returningHint =
  "A call updates a row and then reads it in another statement, so it can get a value that the other call wrote, such as the same ticket number. Read the value with update ... returning.";

/**
 * Applies the default rules. Unless the race is strict, a function that backs out counts like a serialization failure,
 * one that returns nothing is judged by its writes, and one that returns an instance by its public fields. These are
 * tried only after the plain comparison has failed.
 */
export async function judgeRun(
  finished: FinishedRun,
  comparison: Comparison,
): Promise<SerialFinding | undefined> {
  const { baseline, calls, dbState, comparesReturns, isStrict } = comparison;
  const { executed } = finished;
  const included = listIncludedCalls(executed);
  const finding = await compareCalls(finished, included, comparison);
  if (finding === undefined || !comparesReturns || finding.violation.harm === "reads")
    return finding;
  if (isStrict) return withHints(finding, executed, comparison);
  const serialRuns = await baseline.run(included);
  const losers = included.filter((index) => hasBackedOut(executed, index, serialRuns, comparison));
  const others = included.filter((index) => !losers.includes(index));
  const tolerate = (notes: readonly string[]): SerialFinding => ({
    ...serialRule,
    violation: {
      harm: "tolerated",
      closest: finding.violation.closest,
      notes,
      losers: losers.map((index) => formatLoser(calls[index]?.name, executed.ended[index])),
    },
  });
  // A conflict has a winner.
  if (others.length === 0) return finding;
  if (losers.length > 0 && !(await compareCalls(finished, others, comparison))) return tolerate([]);
  const hasFields = others.some((index) => isShownByFields(finished, index, dbState));
  for (const { notes, ...fallback } of fallbacks) {
    if (fallback.comparesFields && !hasFields) continue;
    const remaining = await compareCalls(finished, others, { ...comparison, ...fallback });
    if (remaining === undefined || remaining.violation.harm === "reads") return tolerate(notes);
  }
  return withHints(finding, executed, comparison);
}

/** Suggests RETURNING if only the result of a call is wrong, and the call reads back what it has updated. */
function withHints(
  finding: SerialFinding,
  { steps }: ExecutedInterleaving,
  { calls, dbState }: Comparison,
): SerialFinding {
  const { violation } = finding;
  const readsBack = calls.some(
    ({ name }, index) =>
      violation.closest?.differences.some(({ subject }) => subject === toResponseSubject(name)) &&
      readCallWrites(steps, index, dbState)?.readBacks.length,
  );
  if (violation.harm !== "response" || !readsBack) return finding;
  return { ...finding, violation: { ...violation, notes: [returningHint] } };
}

/**
 * Compares the `included` calls with their serial orders. `serialRule` is serializability: an interleaving's tables and results must
 * match those of some serial order, either of all calls or of the calls that succeeded. For `errorRule`, the calls that
 * fail must fail in the same way in some serial order. The other calls, such as one that ends in a serialization failure,
 * should be retried, and must leave no trace. Generated ids are compared up to a consistent renaming, because sequences are
 * not transactional.
 */
async function compareCalls(
  finished: FinishedRun,
  included: readonly number[],
  comparison: Comparison,
): Promise<SerialFinding | undefined> {
  const { baseline } = comparison;
  const { ended } = finished.executed;
  const failures = ended.map(toFailureKey);
  const succeeded = included.filter((index) => failures[index] === undefined);
  const serialRuns = await baseline.run(included);
  const matchingRuns = serialRuns.filter(({ executed }) =>
    included.every(
      (index) =>
        failures[index] === undefined || isSameFailure(ended[index], executed.ended[index]),
    ),
  );
  const hasNewError =
    (matchingRuns.length === 0 &&
      !included.every((index) => isSuccessOrExpected(ended[index], comparison))) ||
    hasGraphqlServerError(finished.executed, serialRuns, comparison);
  const findMatch = async (options: Comparison) => {
    const matches = (serial: SerialRun) => isEqual(finished, serial, succeeded, options);
    return matchingRuns.find(matches) ?? (await baseline.run(succeeded)).find(matches);
  };
  const match = hasNewError ? undefined : await findMatch(comparison);
  if (match === undefined)
    return classifyFailure(finished, { included, succeeded, hasNewError }, comparison);
  // A refusal may have the status of a success, and only lack the credential.
  const acceptance = findDoubleAcceptance(finished, serialRuns, comparison);
  if (acceptance?.harm === "accepted") {
    const { order } = describeDifference(finished, match, comparison);
    const closest = { order, differences: [acceptance.difference] };
    return { ...serialRule, violation: { harm: "accepted", closest } };
  }
  const readingCalls = succeeded.filter(
    (index) => comparison.comparesReturns && hasConstantReturn(index, serialRuns, comparison),
  );
  const withReads = { ...comparison, readingCalls };
  if (readingCalls.length === 0 || (await findMatch(withReads))) return undefined;
  const { order, differences } = describeDifference(finished, match, withReads);
  return { ...serialRule, violation: { harm: "reads", closest: { order, differences } } };
}

/**
 * Returns a function that checks whether an interleaving threw an exception, other than a database error, that no
 * serial order throws. A server error in a GraphQL response counts too, because no status would report it.
 */
export function createExceptionCheck(
  options: SerialOptions,
): (executed: ExecutedInterleaving) => Promise<boolean> {
  const baseline = createSerialRunner({ ...options, comparesOnlyErrors: true }).createBaseline();
  return async (executed) => {
    const thrown = [...executed.ended.entries()].filter(
      ([, outcome]) =>
        outcome?.ok === false &&
        getSqlState(outcome.error) === undefined &&
        !isSuccessOrExpected(outcome, options),
    );
    const hasCause = executed.ended.some((_, call) => getGraphqlCause(executed, call, options));
    if (thrown.length === 0 && !hasCause) return false;
    const serialRuns = await baseline.run([...options.calls.keys()]);
    if (hasGraphqlServerError(executed, serialRuns, options)) return true;
    return thrown.some(([participantIndex, outcome]) =>
      serialRuns.every(
        (run) => toFailureKey(run.executed.ended[participantIndex]) !== toFailureKey(outcome),
      ),
    );
  };
}

/** Finds the harm of an interleaving that matches no serial order. */
async function classifyFailure(
  finished: FinishedRun,
  {
    included,
    succeeded,
    hasNewError,
  }: Record<"included" | "succeeded", readonly number[]> & { readonly hasNewError: boolean },
  comparison: Comparison,
): Promise<SerialFinding> {
  const { baseline } = comparison;
  const serialRuns = await baseline.run(included);
  // The data is also right if a call has left no trace because it failed, or because it lost a conflict and said so.
  const isAccepted = ({ executed }: FinishedRun, index: number) =>
    !isRefusal(executed.ended[index], comparison);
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
  const toFinding = (harm: Violation["harm"]) => ({
    ...(hasNewError ? errorRule : serialRule),
    violation: { harm, closest },
  });
  if (rightRuns.length === 0) return toFinding(rowCount > 0 ? "rows" : "values");
  if (hasNewError) return toFinding("error");
  const acceptance = findDoubleAcceptance(finished, serialRuns, comparison);
  if (acceptance === undefined) return toFinding("response");
  const { difference, ...harm } = acceptance;
  const differences = [difference, ...closest.differences];
  return { ...serialRule, violation: { ...harm, closest: { ...closest, differences } } };
}

function isSuccessOrExpected(outcome: CallOutcome | undefined, options: SerialOptions): boolean {
  return outcome?.ok !== false || options.isExpectedError?.(outcome.error) === true;
}

function isRefusal(
  outcome: CallOutcome | undefined,
  { coverage, readReply }: SerialOptions,
): boolean {
  if (outcome?.ok !== true || outcome.value === undefined) return false;
  return (
    (coverage.getStatus?.(outcome.value) ?? 0) >= 400 || readReply?.(outcome)?.errors !== undefined
  );
}
