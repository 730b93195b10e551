import type { AdmissionMode } from "../../decide/decide.ts";
import { findBatchHazard, numbersByOrdinal } from "./batch-hazards.ts";
import type { PlanNode } from "./query-plan.ts";
import type { WriteSchedule } from "./write-schedule.ts";

// FROZEN, like `batch-hazards.ts`. These rules give the command without `writesPer` the data that it got in 0.6.0.

type Write = {
  readonly sql: string;
  readonly label: string;
  readonly plan: PlanNode | undefined;
};

/**
 * Returns the schedule for a command whose rules omit `writesPer`. The statements run once for the batch, unless one has
 * a hazard, as `update stats set sales = sales + 1` has. The operations are then decided one at a time. That would
 * disable `--mode maximum` and make `max(n) + ordinal` skip numbers, so with those the writes run for each operation instead.
 */
export function scheduleUnsetWrites(
  writes: readonly Write[],
  isBatchable: readonly boolean[],
  mode: AdmissionMode,
): WriteSchedule {
  const unproven = writes.filter((_, index) => !isBatchable[index]);
  const [hazard] = unproven.flatMap(describeHazard);
  const isNumbering = writes.some(({ sql }) => numbersByOrdinal(sql));
  const prefersOperation = mode === "maximum" || isNumbering;
  const runsForEach = hazard !== undefined && prefersOperation;
  return {
    writesPer: runsForEach ? "operation" : undefined,
    countsOrdinal: isBatchable.map((runsOnce) => runsOnce || (!runsForEach && !isNumbering)),
    prefersOperation,
    serialCause: runsForEach ? undefined : hazard,
    warnings: unproven.slice(0, 1).map(formatUnsetWarning),
  };
}

function describeHazard({ plan, sql, label }: Write): readonly string[] {
  const hazard = plan && findBatchHazard(plan, sql);
  return hazard === undefined ? [] : [`${label} ${hazard}`];
}

function formatUnsetWarning({ label }: Write): string {
  return `Warning: the result of ${label} may depend on which operations share a batch. Set "writesPer" in the rules: "operation" runs the writes for each operation, and "batch" runs them once for the batch.`;
}
