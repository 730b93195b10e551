// Finds the calls that report a declared conflict, and the effects of such a call that no table shows.

import type { Difference } from "../common/violation.ts";
import { getSqlState } from "../database/sql-state.ts";
import type { CallOutcome } from "../scheduler/participant.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import { listCalledNames } from "../sql/hazards.ts";
import { formatExplicitStep, isExplicitStep } from "../sql/step-text.ts";
import { readCallWrites } from "./call-writes.ts";
import { type Comparison, toResponseSubject } from "./serial-comparison.ts";

/**
 * Lists those of the `included` calls that report a declared conflict. A result that matches in every serial order
 * reports nothing: with `conflicts: [undefined]`, any lost update of a function without a result would pass.
 */
export async function listReporters(
  { ended }: ExecutedInterleaving,
  included: readonly number[],
  { conflicts, baseline }: Comparison,
  { includesViolations }: { readonly includesViolations: boolean },
): Promise<readonly number[]> {
  if (conflicts === undefined) return [];
  const serialRuns = await baseline.run(included);
  const reports = (outcome: CallOutcome | undefined) =>
    conflicts.isConflict(outcome) && (includesViolations || !hasDatabaseError(outcome));
  return included.filter(
    (call) =>
      reports(ended[call]) && !serialRuns.every(({ executed }) => reports(executed.ended[call])),
  );
}

/** Describes a loser's explicit step or committed notification, if it has one. */
export function listOutsideEffects(
  { steps }: ExecutedInterleaving,
  call: number,
  { calls, dbState }: Comparison,
): readonly Difference[] {
  const name = calls[call]?.name ?? "";
  const step = steps.find(
    ({ participantIndex, statement }) =>
      participantIndex === call && isExplicitStep(statement.text),
  );
  const notifies = readCallWrites(steps, call, dbState)?.kept.some(
    ({ statement: { text } }) =>
      /^\s*notify\b/i.test(text) || listCalledNames(text).includes("pg_notify"),
  );
  if (step === undefined && !notifies) return [];
  const effect = step ? `"${formatExplicitStep(step.statement.text)}"` : "a notification";
  return [{ subject: toResponseSubject(name), text: `${name} reports a conflict after ${effect}` }];
}

function hasDatabaseError(outcome: CallOutcome | undefined): boolean {
  return outcome?.ok === false && getSqlState(outcome.error) !== undefined;
}
