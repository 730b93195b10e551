import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { BatchDecision } from "../../admission/decide-batch.ts";
import type { Int } from "../../bosatsu/evaluate/int.ts";
import type { DatabaseConnection } from "../connection.ts";
import { AdmissionError, IdConflictError } from "../error.ts";
import type { QueryRows, QuerySession } from "../session.ts";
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
import { type InputFormat, isSameInput } from "./applied-inputs.ts";
import { applyWriteSet, verifyBalances } from "./apply-writes.ts";
import {
  type DecidedRows,
  type DecisionSettings,
  decideRows,
  type RowSnapshot,
} from "./decide-rows.ts";
import { type BatchEntry, getStoredInput, type TableModel } from "./model.ts";
import { TransactionConflict, transact } from "./retry.ts";
import { computeScope } from "./scope.ts";
import { runUserWrites, type UserWrites } from "./user-writes.ts";
import { verifyRowRules } from "./verify-row-rules.ts";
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
};

export type CommitOutcome = {
  /** The operations that were applied earlier with the same contents. */
  readonly alreadyApplied: ReadonlySet<BatchEntry>;
  /** The operations whose ids were applied earlier with different contents, each with an error message. */
  readonly idConflicts: ReadonlyMap<BatchEntry, string>;
  /** The operations whose ids have not been applied yet. Indexes in `batchDecision` refer to this list. */
  readonly newEntries: readonly BatchEntry[];
  readonly batchDecision: BatchDecision;
  readonly isCommitted: boolean;
};

type CommitOptions = {
  /** Makes all writes, including those of deferred triggers, and then rolls back. */
  readonly isTrial?: boolean;
  /** Called once the rows are locked. Returns those of the operations that are still wanted. */
  readonly selectEntries?: () => readonly BatchEntry[];
  /** Whether a guarded write of these operations may have committed. */
  readonly isInDoubt?: boolean;
};

/**
 * Locks the rows that a batch reads, decides it, adds its deltas and records its ids, all in one transaction.
 * The ids must be distinct. Rejects with an `AdmissionError`, or with the solver's own errors.
 */
export function commitBatch(
  target: CommitTarget,
  entries: readonly BatchEntry[],
  { isTrial = false, selectEntries = () => entries, isInDoubt = false }: CommitOptions = {},
): Promise<CommitOutcome> {
  const { connection, model, table, ids, isDryRun } = target;
  const scope = computeScope(model.program, entries);
  /** The keys to read. The set grows when a handler reads a key outside its footprint (its declared keys). */
  const keys = new Set(scope.keys);
  const work = async (session: QuerySession, commit: () => Promise<void>) => {
    const { rows, records, spellings } = await lockAndRead(session, target, entries, keys);
    const partitioned = partitionByAppliedIds(target, selectEntries(), records);
    const { newEntries } = partitioned;
    const snapshot = {
      scope: newEntries.length === entries.length ? scope : computeScope(model.program, newEntries),
      rows: parseBalances(newEntries.length === 0 ? [] : rows, table),
      selectedRows: rows,
      canStore: table.canStore,
    };
    const decidedRows = decideRows(model, newEntries, snapshot, target);
    if (spellings !== undefined)
      assertNoPaddedDuplicates(table, decidedRows.problem, snapshot.rows, spellings);
    const writes = isDryRun ? undefined : buildWriteSet(decidedRows, newEntries, snapshot, target);
    // The server writes while the handlers are replayed. Nothing is committed unless both succeed.
    const pendingWrite = writes && ids && applyWriteSet(session, table, ids, writes);
    const { batchDecision, missedKeys } = await runAlongside(pendingWrite, decidedRows.replay);
    restartIfKeysMissed(missedKeys, keys);
    if (
      writes === undefined ||
      pendingWrite === undefined ||
      batchDecision.replay.drift !== undefined
    ) {
      await session({ text: "rollback" });
      return { ...partitioned, batchDecision, isCommitted: false };
    }
    const { hasTriggers } = await pendingWrite;
    const written = { entries: newEntries, decidedRows, snapshot, writes };
    await finishWrites(session, target, written, hasTriggers || isTrial);
    await (isTrial ? session({ text: "rollback" }) : commit());
    return { ...partitioned, batchDecision, isCommitted: !isTrial };
  };
  return transact(connection, work, isInDoubt);
}

type WrittenBatch = {
  readonly entries: readonly BatchEntry[];
  readonly decidedRows: DecidedRows;
  readonly snapshot: RowSnapshot;
  readonly writes: WriteSet;
};

/** Makes the user's writes, and verifies the rows if any code but ours has run. Otherwise it sends nothing. */
async function finishWrites(
  session: QuerySession,
  target: CommitTarget,
  { entries, decidedRows, snapshot, writes }: WrittenBatch,
  mustVerify: boolean,
): Promise<void> {
  const { connection, model, table, facts, ids, userWrites, paddedKeys } = target;
  if (userWrites !== undefined) {
    const operations = listAdmittedOperations(target, entries, decidedRows);
    await runUserWrites({ session, connection }, userWrites, operations);
  }
  if (mustVerify || userWrites !== undefined || facts.triggers.length > 0 || ids?.hasTriggers) {
    const rows = await verifyBalances(session, table, snapshot.rows, writes);
    const admitted = entries.filter((_, index) => decidedRows.decision.admitted[index]);
    verifyRowRules(model.program, admitted, snapshot, rows);
  }
  if (paddedKeys !== undefined) addPaddedKeys(paddedKeys, writes.created.keys);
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
};

/**
 * Begins the transaction and locks the rows. The applied ids are read afterwards, so that they include those committed
 * by earlier lock holders. So are the expressions of the rules, if they read other rows.
 */
async function lockAndRead(
  session: QuerySession,
  { model, table, ids, paddedKeys, lockWaitMs, isDryRun }: CommitTarget,
  entries: readonly BatchEntry[],
  keys: ReadonlySet<string>,
): Promise<LockedRows> {
  const storableKeys = [...keys].filter(table.canStore);
  const requestedIds = entries.map(({ request }) => request.id);
  const rereads = !isDryRun && table.rowExpressions.readsOtherRows;
  const pendingRead = session(
    isDryRun ? sql.beginDryRun : sql.begin(entries.length, lockWaitMs),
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
  if (rows.length >= storableKeys.length) return { rows, records, spellings: undefined };
  const lockedKeys = new Set(rows.map(([key]) => key));
  const missing = storableKeys.filter((key) => !lockedKeys.has(key));
  const spellings = paddedKeys && listSpellings(paddedKeys, missing).filter(table.canStore);
  // The locking statement does not see rows that were inserted while it waited.
  const [found = []] = await session(sql.readRows(table, [...missing, ...(spellings ?? [])]));
  const foundKeys = found.map(([key]) => key ?? "");
  const missingKeys = new Set(missing);
  if (foundKeys.some((key) => missingKeys.has(key)))
    throw new TransactionConflict(`${table.sql} has rows that this role can read but not lock`);
  return { rows, records, spellings: spellings && foundKeys };
}

function partitionByAppliedIds(
  { inputFormat, failsOnIdConflict }: CommitTarget,
  entries: readonly BatchEntry[],
  records: QueryRows,
): Pick<CommitOutcome, "alreadyApplied" | "idConflicts" | "newEntries"> {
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
      const message = `The id ${quoteInput(id)} was already applied with other contents (${operation} ${input}), and is not applied again. Check whether this is a retry of that operation.`;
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
        ? `, which has more than ${scale} decimal places; raise --scale`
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
