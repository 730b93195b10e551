import { type QueryRows, sendRequests } from "../session.ts";
import * as sql from "../table/statements.ts";
import { startWrites } from "./apply-writes.ts";
import { judgeLimits, waiveLaterLimits } from "./broken-limits.ts";
import { type DecidedRows, decideRows, type RowSnapshot } from "./decide-rows.ts";
import type { LockedRows } from "./lock-and-read.ts";
import type { BatchEntry } from "./model.ts";
import { isRejection, TransactionConflict } from "./retry.ts";
import { computeScope } from "./scope.ts";
import { checkSpellings, type DecidedStep, prepareWrites, takeSnapshot } from "./steps.ts";
import { listFinalChecks, type Transaction } from "./transaction.ts";

/** Decides each operation on the rows as the operations before it, with their writes and triggers, have left them. */
export async function runSerially(
  transaction: Transaction,
  entries: readonly BatchEntry[],
  locked: LockedRows,
  onStep: ((entry: BatchEntry | undefined) => void) | undefined,
): Promise<readonly DecidedStep[]> {
  const { session, target, needs } = transaction;
  const { model, table } = target;
  const lockedKeys = new Set(locked.rows.map(([key]) => key));
  const spellings = locked.spellings && [...locked.spellings];
  const steps: DecidedStep[] = [];
  let earlierCount = 0;
  for (const entry of entries) {
    onStep?.(entry);
    const scope = computeScope(model.program, [entry]);
    const keys = [...scope.keys].filter(table.canStore);
    const missing = keys.filter((key) => !lockedKeys.has(key));
    const reads = [
      // The previous step has made the constraints immediate, to run the deferred triggers.
      ...(steps.at(-1)?.isWritten ? [{ text: "set constraints all deferred" }] : []),
      // Another transaction may have inserted these rows since.
      ...(missing.length > 0 ? [sql.lockRows(table, missing)] : []),
      sql.readRows(table, keys),
    ];
    const isRead = steps.length === 0 && scope.keys.size === needs.keys.size;
    const rows = isRead ? locked.rows : ((await session(...reads)).at(-1) ?? []);
    const snapshot = await takeSnapshot(transaction, scope, rows);
    const step = await runAlone(transaction, entry, snapshot, { spellings, earlierCount });
    steps.push(step);
    if (!step.isWritten) continue;
    earlierCount += 1;
    spellings?.push(...missing);
  }
  onStep?.(undefined);
  await sendRequests(session, listFinalChecks(transaction));
  return steps;
}

/** Makes the writes of an operation that could fit, and undoes them if they leave a limit false. */
async function runAlone(
  transaction: Transaction,
  entry: BatchEntry,
  snapshot: RowSnapshot,
  { spellings, earlierCount }: Pick<LockedRows, "spellings"> & { readonly earlierCount: number },
): Promise<DecidedStep> {
  const { session, target, needs } = transaction;
  const decideOn = (amended: Partial<RowSnapshot>) =>
    decideRows(target.model, [entry], { ...snapshot, ...amended }, target);
  const before = decideOn({});
  checkSpellings(target, before, snapshot, spellings);
  const isDoubtful = !isAdmitted(before);
  const hoped = isDoubtful
    ? decideOn({ selectedRows: waiveLaterLimits(target, snapshot.selectedRows) })
    : before;
  const writes = prepareWrites(target, [entry], hoped, snapshot);
  if (writes === undefined) return toStep(entry, before);
  const hasSavepoint = isDoubtful || needs.savepoints;
  if (hasSavepoint) await session({ text: "savepoint yichus_step" });
  let rowsAfter: QueryRows | undefined;
  try {
    const finish = await startWrites(transaction, { ...writes, earlierCount, checks: [] });
    rowsAfter = await finish();
  } catch (error) {
    // A constraint that repeats the limit must not turn a deferral into a failure.
    if (!isDoubtful || !isRejection(error)) throw error;
  }
  const judgment = rowsAfter && judgeLimits(target, hoped.problem, snapshot, rowsAfter);
  const step = judgment
    ? toStep(entry, decideOn(judgment), judgment.warnings)
    : toStep(entry, before);
  await endStep(transaction, hasSavepoint, step.isWritten);
  return step;
}

function isAdmitted({ decision }: DecidedRows): boolean {
  return decision.admitted[0] === true;
}

function toStep(
  entry: BatchEntry,
  decided: DecidedRows,
  warnings: DecidedStep["warnings"] = [],
): DecidedStep {
  const { batchDecision } = decided.replay();
  if (batchDecision.replay.drift !== undefined)
    throw new Error(`the handler that JSON rules define has drifted on ${entry.request.id}`);
  return { newEntries: [entry], batchDecision, isWritten: isAdmitted(decided), warnings };
}

/** Keeps or undoes the writes of a step. Undoing one that has no savepoint restarts the transaction. */
async function endStep(
  { session, needs }: Transaction,
  hasSavepoint: boolean,
  isKept: boolean,
): Promise<void> {
  if (hasSavepoint) {
    await session({ text: `${isKept ? "" : "rollback to yichus_step; "}release yichus_step` });
  } else if (!isKept) {
    needs.savepoints = true;
    throw new TransactionConflict("an operation breaks a limit that it changes");
  }
}
