// Decides whether a call has failed in the same way as in a serial order.

import { inspect } from "node:util";
import { shortenMiddle } from "../common/abridge.ts";
import { CallFailure } from "../common/problem.ts";
import { getSqlState } from "../database/sql-state.ts";
import type { CallOutcome } from "../scheduler/participant.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import type { SerialOptions } from "./serial-options.ts";
import type { SerialRun, SerialRunner } from "./serial-runs.ts";
import { hasThrown, isSameError, replacesClientError } from "./thrown-errors.ts";

export type FailureComparison = SerialOptions & Pick<SerialRunner, "maskedReturns">;

const errorCharactersMax = 80;

/** Returns the SQLSTATE of a call that failed, or else its masked error message. */
export function toFailureKey(outcome: CallOutcome | undefined): string | undefined {
  return outcome?.ok === false
    ? (getSqlState(outcome.error) ?? toMessageKey(outcome.error))
    : undefined;
}

/** Lists the calls that did not end in a serialization failure, after which a call should be retried. */
export function listIncludedCalls({ ended }: ExecutedInterleaving): readonly number[] {
  return [...ended.keys()].filter((index) => toFailureKey(ended[index]) !== "40001");
}

/** Returns whether a call has failed in an interleaving in the same way as in a serial order. */
export function failsAsInOrder(
  executed: ExecutedInterleaving,
  serial: ExecutedInterleaving,
  call: number,
  { areFunctions, maskedReturns }: FailureComparison,
): boolean {
  const isSimilar = isSimilarFailure(executed.ended[call], serial.ended[call]);
  if (!areFunctions || !hasThrown(serial.ended[call])) return isSimilar;
  const pair = { executed, serial, call, varying: maskedReturns };
  if (hasThrown(executed.ended[call])) return isSameError(pair);
  return isSimilar && !replacesClientError(pair);
}

/** Returns whether both calls failed with the same SQLSTATE, or with messages that differ at most in words with digits. */
function isSimilarFailure(one: CallOutcome | undefined, other: CallOutcome | undefined): boolean {
  if (one?.ok !== false || other?.ok !== false) return false;
  // A function may answer a constraint violation with its usual exception, and attach the violation as the cause.
  const isTranslated =
    !(one.error instanceof CallFailure) &&
    getSqlState(one.error)?.startsWith("23") &&
    getSqlState(other.error) === undefined;
  return (isTranslated ? toMessageKey(one.error) : toFailureKey(one)) === toFailureKey(other);
}

/** Returns the SQLSTATE of the last statement that failed in a call, if its response has GraphQL errors. */
export function getGraphqlCause(
  { steps, ended }: ExecutedInterleaving,
  call: number,
  { readReply }: SerialOptions,
): string | undefined {
  if (readReply?.(ended[call])?.errors === undefined) return undefined;
  const codes = steps
    .flatMap(({ responses }) => responses)
    .flatMap(([index, response]) =>
      index === call && "refused" in response ? response.refused : [],
    );
  // 25P02 only repeats that the transaction has failed.
  return codes.findLast((code) => code !== "25P02");
}

/** Returns whether a call reports a failed statement with GraphQL errors that it has in no serial order. */
export function hasGraphqlServerError(
  executed: ExecutedInterleaving,
  serialRuns: readonly SerialRun[],
  options: SerialOptions,
): boolean {
  return executed.ended.some((_, call) => {
    const getErrors = ({ ended }: ExecutedInterleaving) => options.readReply?.(ended[call])?.errors;
    return (
      getGraphqlCause(executed, call, options) !== undefined &&
      serialRuns.every((run) => getErrors(run.executed) !== getErrors(executed))
    );
  });
}

/** Formats how a call ended, such as `HTTP 500 (23505)`. */
export function formatCallEnd(
  { ended }: ExecutedInterleaving,
  call: number,
  { formatStatus, readReply }: SerialOptions,
): string {
  const outcome = ended[call];
  const [status, failure] = [outcome && formatStatus?.(outcome), toFailureKey(outcome)];
  const errors = readReply?.(outcome)?.errors;
  if (errors !== undefined)
    return `${status} (errors: ${JSON.stringify(shortenMiddle(errors, errorCharactersMax))})`;
  // Two server errors with the same status may have different causes.
  if (status && failure && status !== failure) return `${status} (${failure})`;
  return status ?? failure ?? "success";
}

/** Masks the ids, times and amounts in a message. */
export function maskVaryingWords(message: string): string {
  return message.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? "#" : word));
}

function toMessageKey(thrown: unknown): string {
  if (thrown instanceof CallFailure) return thrown.message;
  return maskVaryingWords(
    thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : inspect(thrown),
  );
}
