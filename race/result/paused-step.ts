import type { ResolvedStep } from "@receipts/formats/solver/race-graph.ts";
import { deadlockCode } from "../database/sql-state.ts";
import { describeStatement } from "../sql/describe.ts";

/**
 * Returns the index of the paused statement in an interleaving of the pause pass. A result stores it as a statement that
 * waits. Only such a statement can become a deadlock's victim in the very next step, unless that step releases locks.
 */
export function findPausedStep(steps: readonly ResolvedStep[]): number | undefined {
  const index = steps.findIndex(({ participantIndex: call, isWaiting }, position) => {
    const next = steps[position + 1];
    if (!isWaiting || next === undefined || describeStatement(next.statement.text).isCleanup)
      return false;
    return next.responses.some(
      ({ participantIndex, response }) =>
        participantIndex === call && "refused" in response && response.refused === deadlockCode,
    );
  });
  return index < 0 ? undefined : index;
}
