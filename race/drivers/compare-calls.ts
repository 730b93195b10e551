// Compares some calls of an interleaving with their serial orders, and finds the harm of a difference.

import type { Violation } from "../common/violation.ts";
import { errorRule, type ResultRule, serialRule } from "../result/race-result.ts";
import type { CallOutcome } from "../scheduler/participant.ts";
import { failsAsInOrder, hasGraphqlServerError, toFailureKey } from "./call-failures.ts";
import { findDoubleAcceptance } from "./double-acceptance.ts";
import {
  type Comparison,
  describeDifference,
  hasConstantReturn,
  isEqual,
} from "./serial-comparison.ts";
import type { SerialOptions } from "./serial-options.ts";
import type { FinishedRun, SerialRun } from "./serial-runs.ts";
import { hasThrown } from "./thrown-errors.ts";

/** A built-in rule, and how an interleaving breaks it. */
export type SerialFinding = ResultRule & { readonly violation: Violation };

/**
 * Compares the `included` calls with their serial orders. `serialRule` is serializability: an interleaving's tables and results must
 * match those of some serial order, either of all calls or of the calls that succeeded. For `errorRule`, the calls that
 * fail must fail in the same way in some serial order. The other calls, such as one that ends in a serialization failure,
 * should be retried, and must leave no trace. Generated ids are compared up to a consistent renaming, because sequences are
 * not transactional.
 */
export async function compareCalls(
  finished: FinishedRun,
  included: readonly number[],
  comparison: Comparison,
): Promise<SerialFinding | undefined> {
  const { baseline } = comparison;
  const { ended } = finished.executed;
  const failures = ended.map(toFailureKey);
  const succeeded = included.filter((index) => failures[index] === undefined);
  const serialRuns = await baseline.run(included);
  const hasSameFailures = ({ executed, order }: SerialRun) =>
    order.every(
      (index) =>
        failures[index] === undefined ||
        failsAsInOrder(finished.executed, executed, index, comparison),
    );
  const matchingRuns = serialRuns.filter(hasSameFailures);
  // A function that throws is left out only if it reports a declared conflict.
  const remaining = included.filter(
    (index) => succeeded.includes(index) || (comparison.areFunctions && hasThrown(ended[index])),
  );
  const hasNewError =
    (matchingRuns.length === 0 && succeeded.length < included.length) ||
    hasGraphqlServerError(finished.executed, serialRuns, comparison);
  const findMatch = async (options: Comparison) => {
    const matches = (serial: SerialRun) => isEqual(finished, serial, succeeded, options);
    return (
      matchingRuns.find(matches) ??
      (await baseline.run(remaining)).filter(hasSameFailures).find(matches)
    );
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

function isRefusal(
  outcome: CallOutcome | undefined,
  { coverage, readReply }: SerialOptions,
): boolean {
  if (outcome?.ok !== true || outcome.value === undefined) return false;
  return (
    (coverage.getStatus?.(outcome.value) ?? 0) >= 400 || readReply?.(outcome)?.errors !== undefined
  );
}
