import type { Int } from "../../../bosatsu/evaluate/int.ts";
import { type QueryRequest, type QueryRows, type QuerySession, sendRequests } from "../session.ts";
import { formatUnits } from "../table/column-types.ts";
import * as sql from "../table/statements.ts";
import type { BalanceTable } from "../table/table.ts";
import { findNewBalance, type RowSnapshot } from "./decide-rows.ts";
import { hasInputConditions } from "./input-conditions.ts";
import { TransactionConflict } from "./retry.ts";
import type { CommitTarget } from "./target.ts";

/** Inserts rows. If one of them has just been inserted, calls `onCollision` and restarts the transaction. */
export function createRows(
  table: BalanceTable,
  rows: sql.NewRows,
  onCollision?: () => void,
): QueryRequest {
  return {
    ...sql.createRows(table, rows),
    onRows: ([row]) => {
      if (Number(row?.[0]) === rows.keys.length) return;
      onCollision?.();
      throw new TransactionConflict(
        `new rows of ${table.sql} collide with rows that this role cannot see, or a trigger alters them`,
      );
    },
  };
}

/** Returns whether the rules have SQL to evaluate on rows that do not exist yet. */
export function previewsRows({ model, table }: CommitTarget): boolean {
  return model.program.rules?.newKeys !== undefined && table.rowExpressions.source !== "";
}

/**
 * Returns whether a new row is inserted with its initial balance and then updated. It must be if the rules were tried on
 * such a row, or if a trigger would take the initial balance for part of the batch's change.
 */
export function startsAtInitialBalance(target: CommitTarget, initial: Int): boolean {
  return previewsRows(target) || (initial !== 0 && target.facts.triggers.length > 0);
}

/**
 * Calls `inspect` with the result of `readRows` for the keys that would be created. Their rows are inserted and rolled
 * back, because only the server knows what defaults and triggers make of them.
 */
export async function previewNewRows<Result>(
  session: QuerySession,
  table: BalanceTable,
  snapshot: RowSnapshot,
  inspect: (rows: QueryRows) => Promise<Result>,
): Promise<Result> {
  const created: sql.NewRows = { keys: [], balances: [] };
  for (const key of snapshot.scope.keys) {
    const balance = snapshot.rows.has(key) ? undefined : findNewBalance(snapshot, key);
    if (balance === undefined) continue;
    created.keys.push(key);
    created.balances.push(formatUnits(balance, table.scale));
  }
  if (created.keys.length === 0) return inspect([]);
  const undo = { text: "rollback to yichus_preview; release yichus_preview" };
  // Only input conditions query the new rows again, at the cost of further round trips.
  const isKept = hasInputConditions(table);
  const [, , rows = []] = await sendRequests(session, [
    { text: "savepoint yichus_preview" },
    createRows(table, created),
    sql.readRows(table, created.keys),
    ...(isKept ? [] : [undo]),
  ]);
  const result = await inspect(rows);
  if (isKept) await session(undo);
  return result;
}
