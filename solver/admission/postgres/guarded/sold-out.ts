import type { BatchDecision } from "../../decide-batch.ts";
import type { CommitOutcome } from "../commit/commit-batch.ts";
import { decideRows } from "../commit/decide-rows.ts";
import { hasInputConditions } from "../commit/input-conditions.ts";
import type { BatchEntry } from "../commit/model.ts";
import {
  isConnectionLost,
  isLockTimeout,
  rollBackOrDisconnect,
  toReportedError,
} from "../commit/retry.ts";
import { listRowBounds } from "../commit/row-bounds.ts";
import { type BatchScope, computeScope } from "../commit/scope.ts";
import { type DecidedStep, parseBalances } from "../commit/steps.ts";
import type { CommitTarget } from "../commit/target.ts";
import { listFinalChecks } from "../commit/transaction.ts";
import { type QueryRows, sendRequests } from "../session.ts";
import { formatLocks } from "../table/admitter-locks.ts";
import { begin, lockRows, readIds } from "../table/statements.ts";
import { type GuardedWriter, refreshProbe } from "./guarded-write.ts";

// A transaction that admits nothing locks its rows, reads the ids, and rolls back in a second round trip. The sold-out
// check sends the rollback with the rest, so it cannot write. The solver then decides on the rows that came back.

/** After this many transactions in a row that deferred everything, the next batch gets the sold-out check. */
const deferredBatchesMin = 4;

export function seemsSoldOut({ deferredBatches }: GuardedWriter): boolean {
  return deferredBatches >= deferredBatchesMin;
}

/** Counts a transaction that has only deferred operations on existing rows. Any other starts the count again. */
export function recordTransaction(
  writer: GuardedWriter,
  { alreadyApplied, idConflicts, steps }: CommitOutcome,
): void {
  const hasKnownId = alreadyApplied.size + idConflicts.size > 0;
  const isSoldOut =
    !hasKnownId &&
    steps.every(({ batchDecision }) => defersAll(batchDecision) && hasEveryRow(batchDecision));
  writer.deferredBatches = isSoldOut ? writer.deferredBatches + 1 : 0;
}

/**
 * Returns the decision on a batch in which nothing fits. Returns undefined if the batch needs another path, which also
 * reports any lasting error. No commit of these operations may be in doubt. Rejects with a `LockTimeoutError`.
 */
export async function checkSoldOut(
  writer: GuardedWriter,
  entries: readonly BatchEntry[],
): Promise<DecidedStep | undefined> {
  const { target } = writer;
  const scope = computeScope(target.model.program, entries);
  const rows = isDecidedByRows(target)
    ? await lockAndRelease(writer, entries, [...scope.keys])
    : undefined;
  const step = rows && decideUnlessAnyFits(target, entries, scope, rows);
  if (step === undefined) writer.deferredBatches = 0;
  return step;
}

function defersAll({ requests, decision: { admitted, reasons } }: BatchDecision): boolean {
  return requests.every((_, index) => !admitted[index] && reasons[index] === undefined);
}

function hasEveryRow({ problem, startState }: BatchDecision): boolean {
  return problem.keys.every(
    ({ key, sumOf }) => sumOf !== undefined || startState?.getBalance(key) !== undefined,
  );
}

/** Returns whether a transaction would decide on the result of `lockRows`, without a further statement. */
function isDecidedByRows(target: CommitTarget): boolean {
  const { mode, table, inspection } = target;
  return (
    mode === "greedy" &&
    !inspection.hasFailed &&
    !table.rowExpressions.readsClock &&
    !hasInputConditions(table) &&
    !listRowBounds(target).some(({ isAfter }) => isAfter)
  );
}

/** Returns the rows once they are free again, if all exist and no id is known. `already applied` must wait for the standbys. */
async function lockAndRelease(
  writer: GuardedWriter,
  entries: readonly BatchEntry[],
  keys: readonly string[],
): Promise<QueryRows | undefined> {
  const { target, tables } = writer;
  const { table, lockWaitMs, connection } = target;
  const probe = await refreshProbe(writer);
  if (probe?.buildStatement === undefined || !keys.every(table.canStore)) return undefined;
  const { session, dependencies } = probe;
  const ids = entries.map(({ request }) => request.id);
  try {
    const [, rows = [], records = []] = await sendRequests(session, [
      begin(entries.length, lockWaitMs, formatLocks(dependencies.locks)),
      lockRows(table, keys),
      // Only a statement after the lock sees the ids that the lock's last holder has applied.
      readIds(tables.ids, ids),
      ...(table.rowExpressions.source === "" ? [] : listFinalChecks({ target, dependencies })),
      { text: "rollback" },
    ]);
    const found = new Set(rows.map(([key]) => key));
    return records.length === 0 && keys.every((key) => found.has(key)) ? rows : undefined;
  } catch (error) {
    // Behind a pooler, the statements after a failed one are not sent.
    await rollBackOrDisconnect(connection, isConnectionLost(error) ? undefined : session);
    if (isLockTimeout(error)) throw toReportedError(error);
    return undefined;
  }
}

function decideUnlessAnyFits(
  target: CommitTarget,
  entries: readonly BatchEntry[],
  scope: BatchScope,
  selectedRows: QueryRows,
): DecidedStep | undefined {
  const { model, table } = target;
  try {
    const rows = parseBalances(selectedRows, table);
    const snapshot = { scope, rows, selectedRows, canStore: table.canStore };
    const decided = decideRows(model, entries, snapshot, target);
    if (decided.decision.admitted.includes(true)) return undefined;
    const { batchDecision, missedKeys } = decided.replay();
    if (missedKeys.size > 0) return undefined;
    return { newEntries: entries, batchDecision, isWritten: false, warnings: [] };
  } catch {
    // A balance is NULL, for example. The transaction meets the same error, and finds the operation at fault.
    return undefined;
  }
}
