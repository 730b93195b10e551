import { judgeLimits, waiveLaterLimits } from "../commit/broken-limits.ts";
import type { RowSnapshot } from "../commit/decide-rows.ts";
import { decideRows } from "../commit/decide-rows.ts";
import type { Dependencies } from "../commit/dependencies.ts";
import { hasInputConditions, indexInputFailures } from "../commit/input-conditions.ts";
import type { BatchEntry } from "../commit/model.ts";
import { isLockTimeout, isRaised, isRejection } from "../commit/retry.ts";
import { computeScope } from "../commit/scope.ts";
import { isAdmitted, isDeferredUntried, toStep, toUntriedStep } from "../commit/serial-steps.ts";
import { type DecidedStep, parseBalances } from "../commit/steps.ts";
import type { CommitTarget } from "../commit/target.ts";
import { formatWriteFailure } from "../commit/write-failure.ts";
import type { QueryRows } from "../session.ts";
import type { UndoneOperation } from "./loop-data.ts";
import { loopStates } from "./plpgsql.ts";

/**
 * What becomes of an operation that the loop has undone. A step has its verdict. `commitBatch` decides it `afterwards`
 * if its place does not matter. After a `doubt`, the loop must be rolled back.
 */
export type Fate = DecidedStep | "failed" | "blocked" | "afterwards" | "doubt";

/** Matches the errors about an operation's data. `commitBatch` classifies any other. */
const rejectionPattern = /^(?:2[123]|44|P0)/;

/** Decides an operation as `runSerially` would have. Throws if the solver cannot use its rows. */
export function judgeUndone(
  target: CommitTarget,
  dependencies: Dependencies,
  entry: BatchEntry,
  undone: UndoneOperation,
): Fate {
  const { failure, isRecorded, rows, failedLegs } = undone;
  const { sqlState = "" } = failure;
  if (isLockTimeout(failure)) return "blocked";
  if (!isRecorded && sqlState === "23505") return "afterwards";
  if (rows === null || sqlState === loopStates.doubt) return "doubt";
  const isError = sqlState !== loopStates.misfit;
  if (isError && !isAboutData(failure)) return "doubt";
  // Without the values of its conditions, an operation has no verdict.
  if (isError && failedLegs === null && hasInputConditions(target.table)) return "failed";
  return judgeOnRows(target, dependencies, entry, { ...undone, rows });
}

function judgeOnRows(
  target: CommitTarget,
  { serialCause, outlooks }: Dependencies,
  entry: BatchEntry,
  {
    failure,
    rows,
    newRows,
    rowsAfter,
    failedLegs,
    forecast,
  }: UndoneOperation & { rows: QueryRows },
): Fate {
  const isMisfit = failure.sqlState === loopStates.misfit;
  const inputFailures = indexInputFailures(failedLegs ?? []);
  const snapshot = { ...toSnapshot(target, entry, rows, newRows ?? []), inputFailures };
  const decideOn = (amended: Partial<RowSnapshot>) =>
    decideRows(target.model, [entry], { ...snapshot, ...amended }, target);
  const hope = () => decideOn({ selectedRows: waiveLaterLimits(target, snapshot.selectedRows) });
  const judgment = rowsAfter && judgeLimits(target, hope().problem, snapshot, rowsAfter);
  const decided = decideOn(judgment ?? {});
  // The verdict comes first, because a constraint that repeats a limit must not turn a deferral into a failure.
  if (isAdmitted(decided)) return isMisfit ? "doubt" : "failed";
  // Its writes have not run, and they could move a limit out of its way.
  if (isMisfit && rowsAfter === null && isAdmitted(hope())) return "doubt";
  // Unless operations are decided one at a time, later ones may make room.
  if (serialCause === undefined && decided.decision.reasons[0] === undefined) return "afterwards";
  if (judgment) return toStep(entry, decided, judgment.warnings);
  const hoped = hope();
  // The operation could fit only after its writes, and they have failed.
  if (serialCause !== undefined && isAdmitted(hoped))
    return { ...toStep(entry, decided), writeFailure: formatWriteFailure(failure) };
  return isDeferredUntried(decided, hoped)
    ? toUntriedStep(target, entry, { snapshot, hoped }, { outlooks, rows: forecast })
    : toStep(entry, decided);
}

function toSnapshot(
  { model, table }: CommitTarget,
  entry: BatchEntry,
  rows: QueryRows,
  newRows: QueryRows,
): RowSnapshot {
  const balances = parseBalances(rows, table);
  return {
    scope: computeScope(model.program, [entry]),
    rows: balances,
    selectedRows: [...rows, ...newRows.filter(([key]) => !balances.has(key ?? ""))],
    canStore: table.canStore,
  };
}

function isAboutData(failure: UndoneOperation["failure"]): boolean {
  const isKnown = rejectionPattern.test(failure.sqlState ?? "") || isRaised(failure);
  return isKnown && isRejection(failure);
}
