import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { diffRows } from "../explore/row-diff.ts";
import { toColumnKey, type VaryingValues } from "../explore/varying.ts";
import type { RuleChecker } from "../race-level.ts";
import type { CallOutcome } from "../run/participant.ts";
import type { ExecutedInterleaving, ExecutedStep } from "../run/run-interleaving.ts";
import type { RaceSchema } from "../run/schema.ts";
import { type ApplicationCall, getCallStatus } from "./calls.ts";

/** Tracks what the calls did in the executed interleavings. A request that is rejected in all of them proves nothing. */
export type CallCoverage = {
  readonly wrapChecker: (checkRules: RuleChecker) => RuleChecker;
  /** Returns the reason why a pass would prove nothing, if there is one. */
  readonly explainVacuousPass: () => string | undefined;
  /** Names the calls that never wrote. Some APIs reject a request with the status 200. */
  readonly notes: () => readonly string[];
};

export function watchCoverage(calls: readonly ApplicationCall[]): CallCoverage {
  const callStats = calls.map((call) => ({ call, statuses: new Set<number>(), hasWritten: false }));
  const record = ({ ended, steps }: ExecutedInterleaving) => {
    for (const [participantIndex, stats] of callStats.entries()) {
      const outcome = ended[participantIndex];
      if (outcome?.ok === true) stats.statuses.add(getCallStatus(outcome.value));
      stats.hasWritten ||= steps.some((step) => hasWrittenInStep(step, participantIndex));
    }
  };
  return {
    wrapChecker: (checkRules) => (executed) => {
      record(executed);
      return checkRules(executed);
    },
    explainVacuousPass: () => {
      // A redirect without a write is how a login page rejects a request.
      const { call } =
        callStats.find(({ statuses, hasWritten }) =>
          [...statuses].every((status) => status >= (hasWritten ? 400 : 300)),
        ) ?? {};
      if (call !== undefined) {
        return `${call.name} fails or is redirected in every interleaving, so nothing was tested. It last ended with ${call.describeLastOutcome()}`;
      }
      if (callStats.some(({ hasWritten }) => hasWritten)) return undefined;
      return `No call writes to a table in any interleaving, so nothing was tested. ${calls[0]?.name} last ended with ${calls[0]?.describeLastOutcome()}`;
    },
    notes: () =>
      callStats.flatMap(({ call, hasWritten }) =>
        hasWritten
          ? []
          : `${call.name} wrote to no table in any interleaving. If it should, check that its request is accepted.`,
      ),
  };
}

/** Names the columns that the default rule does not compare because they vary, apart from serial ids. */
export function getMaskedColumnsNote(
  { tables, serialColumns }: RaceSchema,
  { columns }: VaryingValues,
): readonly string[] {
  const names = tables.flatMap(({ name, oid, numbers, columns: tableColumns }) =>
    tableColumns.flatMap((column, index) => {
      const key = toColumnKey(oid, numbers[index] ?? 0);
      return columns.has(key) && !serialColumns.has(key) ? `${name}.${column}` : [];
    }),
  );
  if (names.length === 0) return [];
  return [
    `These columns differ between runs, and were not compared with serial orders: ${names.join(", ")}.`,
  ];
}

/**
 * Returns whether a participant wrote in a step. The command tag reveals a write that changes no value, and the rows
 * reveal a write made by a function.
 */
function hasWrittenInStep(
  { answers, observation }: ExecutedStep,
  participantIndex: number,
): boolean {
  const tag = /^(?:INSERT \d+|UPDATE|DELETE|MERGE) [1-9]/;
  const { before = [], after = [] } = observation?.committed ?? {};
  const ownAnswers = answers.filter(([responderIndex]) => responderIndex === participantIndex);
  return (
    ownAnswers.some(([, answer]) => "done" in answer && tag.test(answer.done)) ||
    (ownAnswers.length > 0 &&
      after.some(
        (rows, index) =>
          rows !== before[index] && Object.values(diffRows(before[index], rows)).flat().length > 0,
      ))
  );
}

/** Returns how a call ended, such as `HTTP 409` or `exit code 0`. */
export function formatCallStatus(outcome: CallOutcome): string {
  if (!outcome.ok) return getErrorMessage(outcome.error);
  const status = getCallStatus(outcome.value);
  return status === 0 ? "exit code 0" : `HTTP ${status}`;
}
