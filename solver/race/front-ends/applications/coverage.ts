import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { diffRows } from "../../common/row-diff.ts";
import type { ExecutedStep } from "../../scheduler/executed-step.ts";
import type { CallOutcome } from "../../scheduler/participant.ts";
import type { ExecutedInterleaving } from "../../scheduler/run-interleaving.ts";
import type { RuleChecker } from "../../search/options.ts";
import { type ApplicationCall, getCallStatus } from "./calls.ts";
import { trackRequestCoverage } from "./request-coverage.ts";

/**
 * Tracks what the calls (the racing requests or commands) did across the executed interleavings. If a request is
 * rejected in every interleaving, a passing race proves nothing.
 */
export type CallCoverage = {
  readonly wrapChecker: (checkRules: RuleChecker) => RuleChecker;
  /** Returns the reason why a passing result would prove nothing, or undefined if the result is meaningful. */
  readonly explainVacuousPass: () => string | undefined;
  /**
   * Returns a note for each call that never wrote to a table. This matters because some APIs reject a request with
   * status 200.
   */
  readonly getNotes: () => readonly string[];
  /** Returns notes on the error responses after which a command continued. */
  readonly getRequestNotes: () => readonly string[];
};

export function trackCallCoverage(calls: readonly ApplicationCall[]): CallCoverage {
  const callStats = calls.map((call) => ({
    call,
    statuses: new Set<number>(),
    hasWritten: false,
    requests: trackRequestCoverage(call.name),
  }));
  const record = ({ ended: callOutcomes, steps }: ExecutedInterleaving) => {
    for (const [participantIndex, stats] of callStats.entries()) {
      const outcome = callOutcomes[participantIndex];
      if (outcome?.ok === true) stats.statuses.add(getCallStatus(outcome.value));
      stats.requests.record(stats.call.getEarlierRequests?.() ?? []);
      stats.hasWritten ||= steps.some((step) => hasWrittenInStep(step, participantIndex));
    }
  };
  return {
    wrapChecker: (checkRules) => (executed) => {
      record(executed);
      return checkRules(executed);
    },
    explainVacuousPass: () => {
      // Treat a redirect without a write as a rejection, because that is how an application sends a request to its
      // login page.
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
    getRequestNotes: () => callStats.flatMap(({ requests }) => requests.getNotes()),
    getNotes: () =>
      callStats.flatMap(({ call, hasWritten }) =>
        hasWritten
          ? []
          : `${call.name} wrote to no table in any interleaving. If it should, check that its request is accepted.`,
      ),
  };
}

/**
 * Returns whether a participant wrote to a table in a step. PostgreSQL's command tag (`done`) reveals a write that
 * changes no value, and comparing the rows reveals a write made inside a function.
 */
function hasWrittenInStep(
  { responses, observation }: ExecutedStep,
  participantIndex: number,
): boolean {
  const writeTagPattern = /^(?:INSERT \d+|UPDATE|DELETE|MERGE) [1-9]/;
  const { before = [], after = [] } = observation?.committed ?? {};
  const ownResponses = responses.filter(([responderIndex]) => responderIndex === participantIndex);
  return (
    ownResponses.some(
      ([, response]) => "done" in response && writeTagPattern.test(response.done),
    ) ||
    (ownResponses.length > 0 &&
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
