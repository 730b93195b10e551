import { stripVTControlCharacters } from "node:util";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type { ExecutedInterleaving } from "../../scheduler/run-interleaving.ts";
import type { RuleChecker } from "../../search/options.ts";

/** What one call (a concurrent function of the race) did across the executed interleavings. */
type CallStats = {
  hasSentNothing: boolean;
  hasSucceeded: boolean;
  thrown: { readonly error: unknown } | undefined;
};

/**
 * Detects calls that fail in every interleaving or send no statement. A test with such a call would pass without
 * proving anything.
 */
export function trackParticipation(names: readonly string[]): {
  readonly wrapChecker: (checkRules: RuleChecker) => RuleChecker;
  /** Returns an error message if a call sent no statement in any interleaving. */
  readonly getSilentCallError: () => string | undefined;
  /** Returns an error message, with what the call threw, if a call failed in every interleaving. */
  readonly getFailingCallError: () => string | undefined;
} {
  const callStats = names.map(
    (): CallStats => ({ hasSentNothing: true, hasSucceeded: false, thrown: undefined }),
  );
  const record = (
    stats: CallStats,
    { ended: callOutcomes, steps }: ExecutedInterleaving,
    index: number,
  ): void => {
    const outcome = callOutcomes[index];
    // A call that waits forever is reported elsewhere.
    if (outcome === undefined || steps.some(({ participantIndex }) => participantIndex === index))
      stats.hasSentNothing = false;
    if (outcome === undefined || outcome.ok) stats.hasSucceeded = true;
    else stats.thrown ??= { error: outcome.error };
  };
  return {
    wrapChecker: (checkRules) => (executed) => {
      for (const [index, stats] of callStats.entries()) record(stats, executed, index);
      return checkRules(executed);
    },
    getSilentCallError: () => {
      const index = callStats.findIndex(
        ({ hasSentNothing, hasSucceeded }) => hasSentNothing && hasSucceeded,
      );
      if (index === -1) return undefined;
      return `"${names[index]}" sent no statements to the pool it was given, so nothing was tested. Check that it uses that pool and returns its promise.`;
    },
    getFailingCallError: () => {
      const index = callStats.findIndex(
        ({ hasSucceeded, thrown }) => !hasSucceeded && thrown !== undefined,
      );
      const error = callStats[index]?.thrown?.error;
      if (index === -1) return undefined;
      const message = stripVTControlCharacters(getErrorMessage(error));
      return `"${names[index]}" fails in every interleaving, so nothing was tested: ${message}`;
    },
  };
}
