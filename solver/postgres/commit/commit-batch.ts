import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { BatchDecision } from "../../admission/decide-batch.ts";
import type { Int } from "../../bosatsu/evaluate/int.ts";
import type { DatabaseConnection } from "../connection.ts";
import { AdmissionError, IdConflictError } from "../error.ts";
import type { QueryRows, QuerySession, SqlStatement } from "../session.ts";
import {
  lockAsReader,
  lockAsWriter,
  lockOwnTables,
  lockReadTables,
} from "../table/admitter-locks.ts";
import { parseUnits } from "../table/column-types.ts";
import type { IdsTable } from "../table/ids-table.ts";
import {
  addPaddedKeys,
  assertNoPaddedDuplicates,
  listSpellings,
  type PaddedKeys,
} from "../table/padded-keys.ts";
import * as sql from "../table/statements.ts";
import type { BalanceTable } from "../table/table.ts";
import type { TableFacts } from "../table/table-facts.ts";
import { listAdmittedOperations } from "./admitted-operations.ts";
import { formatRecordedInput, type InputFormat, isSameInput } from "./applied-inputs.ts";
import { applyWriteSet, verifyBalances } from "./apply-writes.ts";
import { findBrokenLimits } from "./broken-limits.ts";
import {
  type DecidedRows,
  type DecisionSettings,
  decideRows,
  type RowSnapshot,
} from "./decide-rows.ts";
import { type BatchEntry, getStoredInput, type TableModel } from "./model.ts";
import { TransactionConflict, transact } from "./retry.ts";
import { computeScope } from "./scope.ts";
import { haveRuleValuesChanged, inspectSharedRows } from "./shared-rows.ts";
import { runUserWrites, type UserWrites } from "./user-writes.ts";
import { waitForRows } from "./wait-for-rows.ts";
import { buildWriteSet, type WriteSet } from "./write-set.ts";

/** Everything that the batches of one table share. */
export type CommitTarget = DecisionSettings & {
  readonly connection: DatabaseConnection;
  readonly model: TableModel;
  readonly table: BalanceTable;
  /** The table of applied ids. Undefined only in a dry run before the table has been created. */
  readonly ids: IdsTable | undefined;
  readonly facts: TableFacts;
  readonly inputFormat: InputFormat;
  readonly userWrites: UserWrites | undefined;
  /** Undefined if the program creates no keys. */
  readonly paddedKeys: PaddedKeys | undefined;
  /** Replaces the connection's `lock_timeout`. */
  readonly lockWaitMs?: number | undefined;
  readonly isDryRun: boolean;
  /** Whether the whole batch fails if one of its ids was already applied to a different operation or input. */
  readonly failsOnIdConflict: boolean;
  /** Called whenever operations have to be decided one at a time. */
  readonly onSerial: () => void;
  /** Set once a transaction has changed the value of a rule on one of its rows. All later ones are then serial. */
  readonly ruleValues: { haveChanged: boolean };
};

export type CommitOutcome = {
  /** The operations that were applied earlier with the same contents. */
  readonly alreadyApplied: ReadonlySet<BatchEntry>;
  /** The operations whose ids were applied earlier with different contents, each with an error message. */
  readonly idConflicts: ReadonlyMap<BatchEntry, string>;
  /** One step with all other operations, or one for each if they were decided one at a time. Never empty. */
  readonly steps: readonly DecidedStep[];
  readonly isCommitted: boolean;
};

/** Operations that were decided together. Indexes in `batchDecision` refer to `newEntries`. */
export type DecidedStep = {
  readonly newEntries: readonly BatchEntry[];
  readonly batchDecision: BatchDecision;
  readonly isWritten: boolean;
};

type CommitOptions = {
  /** Makes all writes, including those of deferred triggers, and then rolls back. */
  readonly isTrial?: boolean;
  /** Called once the rows are locked. Returns those of the operations that are still wanted. */
  readonly selectEntries?: () => readonly BatchEntry[];
  /** Whether a guarded write of these operations may have committed. */
  readonly isInDoubt?: boolean;
  /** Called before each operation if they are decided one at a time, and with undefined when none is running. */
  readonly onStep?: (entry: BatchEntry | undefined) => void;
};

/**
 * Locks the rows that a batch reads, decides it, adds its deltas and records its ids, all in one transaction.
 * The ids must be distinct. Rejects with an `AdmissionError`, or with the solver's own errors.
 */
export function commitBatch(
  target: CommitTarget,
  entries: readonly BatchEntry[],
  { isTrial = false, selectEntries = () => entries, isInDoubt = false, onStep }: CommitOptions = {},
): Promise<CommitOutcome> {
  const { connection, model } = target;
  const scope = computeScope(model.program, entries);
  /** The keys to read. The set grows when a handler reads a key outside its footprint (its declared keys). */
  const keys = new Set(scope.keys);
  const savepoints = { areNeeded: false };
  const work = async (session: QuerySession, commit: () => Promise<void>) => {
    onStep?.(undefined);
    const { records, isSerial, ...locked } = await waitForRows(
      session,
      target,
      keys,
      (lockWaitMs) => lockAndRead(session, { ...target, lockWaitMs }, entries, keys),
    );
    const { newEntries, ...known } = partitionByAppliedIds(target, selectEntries(), records);
    const transaction = { session, target, keys, savepoints, mustVerify: isTrial || isSerial };
    const newScope =
      newEntries.length === entries.length ? scope : computeScope(model.program, newEntries);
    const steps =
      isSerial && newEntries.length > 1
        ? await runSerially(transaction, newEntries, onStep)
        : [await runStep(transaction, newEntries, { ...locked, scope: newScope })];
    const isCommitted = !isTrial && steps.some(({ isWritten }) => isWritten);
    await (isCommitted ? commit() : session({ text: "rollback" }));
    return { ...known, steps, isCommitted };
  };
  return transact(connection, work, isInDoubt);
}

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
async function runSerially(
  transaction: Transaction,
  entries: readonly BatchEntry[],
  onStep: CommitOptions["onStep"],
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
async function runStep(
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

function runsUserCode({ userWrites, facts, ids }: CommitTarget): boolean {
  return userWrites !== undefined || facts.triggers.length > 0 || ids?.hasTriggers === true;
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

type LockedRows = {
  readonly rows: QueryRows;
  readonly records: QueryRows;
  /** The table's keys that differ from a missing key only by spaces. Undefined if no key can be created. */
  readonly spellings: readonly string[] | undefined;
  /** Whether the operations must be decided one at a time. */
  readonly isSerial: boolean;
};

/** Returns the statement that begins the transaction of a batch whose rules read no other rows, or of a dry run. */
function beginUnshared(target: CommitTarget, operationCount: number): SqlStatement {
  const { table, ids, lockWaitMs, isDryRun } = target;
  if (isDryRun || ids === undefined) return sql.beginDryRun;
  // Two admitters whose writes change each other's rows would deadlock under the shared lock.
  if (target.ruleValues.haveChanged) return sql.begin(operationCount, lockWaitMs, lockAsReader);
  const lock = runsUserCode(target) ? lockAsWriter : lockOwnTables([table.sql, ids.sql]);
  return sql.begin(operationCount, lockWaitMs, lock);
}

/** Begins the transaction, and shuts out the admitters that could change the rows that the rules read. */
async function beginShared(session: QuerySession, target: CommitTarget, operationCount: number) {
  await session(sql.begin(operationCount, target.lockWaitMs, lockAsReader));
  const { tables, isSerial } = await inspectSharedRows(session, target);
  return { statement: lockReadTables(tables), isSerial: isSerial || target.ruleValues.haveChanged };
}

/**
 * Begins the transaction and locks the rows. The applied ids are read afterwards, so that they include those committed
 * by earlier lock holders. So are the expressions of the rules, if they read other rows.
 */
async function lockAndRead(
  session: QuerySession,
  target: CommitTarget,
  entries: readonly BatchEntry[],
  keys: ReadonlySet<string>,
): Promise<LockedRows> {
  const { model, table, ids, paddedKeys, isDryRun } = target;
  const storableKeys = [...keys].filter(table.canStore);
  const requestedIds = entries.map(({ request }) => request.id);
  const rereads = !isDryRun && table.rowExpressions.readsOtherRows;
  const { statement, isSerial } = rereads
    ? await beginShared(session, target, entries.length)
    : { statement: beginUnshared(target, entries.length), isSerial: target.ruleValues.haveChanged };
  if (isSerial) target.onSerial();
  const pendingRead = session(
    statement,
    isDryRun ? sql.readRows(table, storableKeys) : sql.lockRows(table, storableKeys),
    ...(rereads ? [sql.readRows(table, storableKeys)] : []),
    ...(ids === undefined ? [] : [sql.readIds(ids, requestedIds)]),
  );
  // Serialize the inputs while waiting for the server.
  for (const entry of entries) getStoredInput(model, entry);
  const [, locked = [], ...later] = await pendingRead;
  const [rows = [], records = []] = rereads ? later : [locked, ...later];
  if (rows.length !== locked.length)
    throw new TransactionConflict(`${table.sql} has rows that this role can read but not lock`);
  if (rows.length >= storableKeys.length) return { rows, records, isSerial, spellings: undefined };
  const lockedKeys = new Set(rows.map(([key]) => key));
  const missing = storableKeys.filter((key) => !lockedKeys.has(key));
  const spellings = paddedKeys && listSpellings(paddedKeys, missing).filter(table.canStore);
  // The locking statement does not see rows that were inserted while it waited.
  const [found = []] = await session(sql.readRows(table, [...missing, ...(spellings ?? [])]));
  const foundKeys = found.map(([key]) => key ?? "");
  const missingKeys = new Set(missing);
  if (foundKeys.some((key) => missingKeys.has(key)))
    throw new TransactionConflict(`${table.sql} has rows that this role can read but not lock`);
  return { rows, records, isSerial, spellings: spellings && foundKeys };
}

function partitionByAppliedIds(
  { inputFormat, failsOnIdConflict }: CommitTarget,
  entries: readonly BatchEntry[],
  records: QueryRows,
): Pick<CommitOutcome, "alreadyApplied" | "idConflicts"> & Pick<DecidedStep, "newEntries"> {
  const alreadyApplied = new Set<BatchEntry>();
  const idConflicts = new Map<BatchEntry, string>();
  if (records.length === 0) return { alreadyApplied, idConflicts, newEntries: entries };
  const recordsById = new Map(records.map((record) => [record[0], record]));
  const newEntries: BatchEntry[] = [];
  for (const entry of entries) {
    const { id, handler } = entry.request;
    const [, operation, input] = recordsById.get(id) ?? [];
    if (input === undefined) newEntries.push(entry);
    else if (operation === handler && isSameInput(inputFormat, entry, input ?? "null"))
      alreadyApplied.add(entry);
    else {
      const recorded = formatRecordedInput(inputFormat, operation ?? "", input ?? "null");
      const message = `The id ${quoteInput(id)} was already applied with other contents (${operation} ${recorded}), and is not applied again. Check whether this is a retry of that operation.`;
      if (failsOnIdConflict) throw new IdConflictError(message, id);
      idConflicts.set(entry, message);
    }
  }
  return { alreadyApplied, idConflicts, newEntries };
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
