import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { BatchDecision } from "../../admission/decide-batch.ts";
import type { Int } from "../../bosatsu/evaluate/int.ts";
import { AdmissionError } from "../error.ts";
import type { QueryRows, QuerySession } from "../session.ts";
import { lockAsWriter } from "../table/admitter-locks.ts";
import { parseUnits } from "../table/column-types.ts";
import { addPaddedKeys, assertNoPaddedDuplicates } from "../table/padded-keys.ts";
import * as sql from "../table/statements.ts";
import type { BalanceTable } from "../table/table.ts";
import { listAdmittedOperations } from "./admitted-operations.ts";
import { applyWriteSet, verifyBalances } from "./apply-writes.ts";
import { findBrokenLimits } from "./broken-limits.ts";
import { type DecidedRows, decideRows, type RowSnapshot } from "./decide-rows.ts";
import type { LockedRows } from "./lock-and-read.ts";
import type { BatchEntry } from "./model.ts";
import { TransactionConflict } from "./retry.ts";
import { computeScope } from "./scope.ts";
import { haveRuleValuesChanged } from "./shared-rows.ts";
import { type CommitTarget, runsUserCode } from "./target.ts";
import { runUserWrites } from "./user-writes.ts";
import { buildWriteSet, type WriteSet } from "./write-set.ts";

/** Operations that were decided together. Indexes in `batchDecision` refer to `newEntries`. */
export type DecidedStep = {
  readonly newEntries: readonly BatchEntry[];
  readonly batchDecision: BatchDecision;
  readonly isWritten: boolean;
};

/** A transaction that has locked the rows of `keys`. */
type Transaction = {
  readonly session: QuerySession;
  readonly target: CommitTarget;
  readonly keys: Set<string>;
  /** Whether to run the deferred triggers after each step, even if none are known. */
  readonly mustVerify: boolean;
  /** Set once an operation of the batch had to be undone. Until then, no step pays for a subtransaction. */
  readonly savepoints: { areNeeded: boolean };
};

/** Decides each operation on the rows as the operations before it, with their writes and triggers, have left them. */
export async function runSerially(
  transaction: Transaction,
  entries: readonly BatchEntry[],
  onStep: ((entry: BatchEntry | undefined) => void) | undefined,
): Promise<readonly DecidedStep[]> {
  const { session, target } = transaction;
  const { model, table } = target;
  const steps: DecidedStep[] = [];
  for (const entry of entries) {
    onStep?.(entry);
    const scope = computeScope(model.program, [entry]);
    // The previous step has made the constraints immediate, to run the deferred triggers.
    const reset = steps.at(-1)?.isWritten ? [{ text: "set constraints all deferred" }] : [];
    const read = sql.readRows(table, [...scope.keys].filter(table.canStore));
    const [rows = []] = await session(read, ...reset);
    const step = await runStep(transaction, [entry], { rows, scope, spellings: undefined });
    if (step.batchDecision.replay.drift !== undefined)
      throw new Error(`the handler that JSON rules define has drifted on ${entry.request.id}`);
    steps.push(step);
  }
  onStep?.(undefined);
  return steps;
}

/** Decides the operations together, and writes those that are admitted. After drift, the caller must roll back. */
export async function runStep(
  transaction: Transaction,
  newEntries: readonly BatchEntry[],
  { rows, spellings, scope }: Pick<LockedRows, "rows" | "spellings"> & Pick<RowSnapshot, "scope">,
): Promise<DecidedStep> {
  const { session, target, keys, mustVerify, savepoints } = transaction;
  const { model, table, ids, isDryRun } = target;
  const snapshot = {
    scope,
    rows: parseBalances(newEntries.length === 0 ? [] : rows, table),
    selectedRows: rows,
    canStore: table.canStore,
  };
  const decidedRows = decideRows(model, newEntries, snapshot, target);
  if (spellings !== undefined)
    assertNoPaddedDuplicates(table, decidedRows.problem, snapshot.rows, spellings);
  const writes = isDryRun ? undefined : buildWriteSet(decidedRows, newEntries, snapshot, target);
  if (writes !== undefined && savepoints.areNeeded)
    await session({ text: "savepoint yichus_step" });
  // The server writes while the handlers are replayed. Nothing is committed unless both succeed.
  const pendingWrite = writes && ids && applyWriteSet(session, table, ids, writes);
  const { batchDecision, missedKeys } = await runAlongside(pendingWrite, decidedRows.replay);
  restartIfKeysMissed(missedKeys, keys);
  if (
    writes === undefined ||
    pendingWrite === undefined ||
    batchDecision.replay.drift !== undefined
  )
    return { newEntries, batchDecision, isWritten: false };
  const { hasTriggers } = await pendingWrite;
  // A trigger that was added after the target was opened may have changed any table.
  if (hasTriggers && !runsUserCode(target)) await session({ text: lockAsWriter });
  const written = { entries: newEntries, decidedRows, snapshot, writes };
  const amendedRows = await finishWrites(session, target, written, hasTriggers || mustVerify);
  await endStep(transaction, amendedRows !== undefined);
  return amendedRows === undefined
    ? { newEntries, batchDecision, isWritten: true }
    : runStep(transaction, newEntries, { rows: amendedRows, spellings, scope });
}

/** Keeps or undoes the writes of a step. Undoing one that has no savepoint restarts the transaction. */
async function endStep({ session, savepoints }: Transaction, mustUndo: boolean): Promise<void> {
  if (savepoints.areNeeded) {
    const undo = mustUndo ? "rollback to yichus_step; " : "";
    await session({ text: `${undo}release yichus_step` });
  } else if (mustUndo) {
    savepoints.areNeeded = true;
    throw new TransactionConflict("an operation breaks a limit that it changes");
  }
}

type WrittenBatch = {
  readonly entries: readonly BatchEntry[];
  readonly decidedRows: DecidedRows;
  readonly snapshot: RowSnapshot;
  readonly writes: WriteSet;
};

/**
 * Makes the user's writes, and verifies the rows if any code but ours has run. Otherwise it sends nothing.
 * If the operation has left a limit broken, returns the rows on which to decide it again.
 */
async function finishWrites(
  session: QuerySession,
  target: CommitTarget,
  { entries, decidedRows, snapshot, writes }: WrittenBatch,
  mustVerify: boolean,
): Promise<QueryRows | undefined> {
  const { connection, model, table, userWrites, paddedKeys } = target;
  if (userWrites !== undefined) {
    const operations = listAdmittedOperations(target, entries, decidedRows);
    await runUserWrites({ session, connection }, userWrites, operations);
  }
  if (mustVerify || runsUserCode(target)) {
    const rows = await verifyBalances(session, table, snapshot.rows, writes);
    if (haveRuleValuesChanged(snapshot.selectedRows, rows)) {
      target.ruleValues.haveChanged = true;
      // Any of the operations may have caused the change, and those after it were decided on the old value.
      if (entries.length > 1) throw new TransactionConflict("the writes change a rule's value");
      const bounds = model.program.rules?.bounds ?? [];
      const around = { before: snapshot.selectedRows, after: rows };
      const amendedRows = findBrokenLimits(
        bounds,
        table.rowExpressions,
        decidedRows.problem,
        around,
      );
      if (amendedRows !== undefined) return amendedRows;
    }
  }
  if (paddedKeys !== undefined) addPaddedKeys(paddedKeys, writes.created.keys);
  return undefined;
}

/**
 * Adds `missedKeys`, which handlers looked up but did not find, to the set of keys to read. Restarts the transaction
 * if any of them is new to the set.
 */
function restartIfKeysMissed(missedKeys: ReadonlySet<string>, keys: Set<string>): void {
  const before = keys.size;
  for (const key of missedKeys) keys.add(key);
  if (keys.size > before) throw new TransactionConflict("the handlers keep reading further keys");
}

/** Runs `work` now, and returns its result or error once `pending` has settled. */
async function runAlongside<Result>(
  pending: Promise<unknown> | undefined,
  work: () => Result,
): Promise<Result> {
  try {
    return work();
  } finally {
    await pending?.catch(() => undefined);
  }
}

function parseBalances(
  rows: QueryRows,
  { sql: name, scale }: BalanceTable,
): ReadonlyMap<string, Int> {
  const balances = new Map<string, Int>();
  for (const [storedKey, text] of rows) {
    const key = storedKey ?? "";
    const balance = typeof text === "string" ? parseUnits(text, scale) : undefined;
    if (balance === undefined) {
      const fix = /\d/.test(text ?? "")
        ? `, which has more than ${scale} decimal places; raise --scale (scale)`
        : "; set it to a number";
      const message = `The balance of ${quoteInput(key)} in ${name} is ${text ?? "NULL"}${fix}.`;
      throw new AdmissionError("operation", message);
    }
    // A unique index does not cover the children of an inheritance parent.
    if (balances.has(key)) {
      const message = `${name} has several rows with the key ${quoteInput(key)}; remove all but one.`;
      throw new AdmissionError("operation", message);
    }
    balances.set(key, balance);
  }
  return balances;
}
