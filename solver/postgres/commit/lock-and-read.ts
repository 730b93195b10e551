import type { QueryRows, QuerySession, SqlStatement } from "../session.ts";
import {
  lockAsReader,
  lockAsWriter,
  lockOwnTables,
  lockReadTables,
} from "../table/admitter-locks.ts";
import { listSpellings } from "../table/padded-keys.ts";
import * as sql from "../table/statements.ts";
import { type BatchEntry, getStoredInput } from "./model.ts";
import { TransactionConflict } from "./retry.ts";
import { inspectSharedRows } from "./shared-rows.ts";
import { type CommitTarget, runsUserCode } from "./target.ts";

export type LockedRows = {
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
export async function lockAndRead(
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
