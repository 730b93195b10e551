import type { QuerySession } from "../session.ts";
import * as sql from "../table/statements.ts";
import type { BalanceTable } from "../table/table.ts";
import type { TableFacts } from "../table/table-facts.ts";
import { isLockTimeout } from "./retry.ts";

/** The first wait for a row under the admitters' locks, in milliseconds. It doubles, so a busy row cannot starve a batch. */
const firstWaitMs = 200;

type WaitingTarget = {
  readonly table: BalanceTable;
  readonly facts: TableFacts;
  readonly lockWaitMs?: number | undefined;
  readonly isDryRun: boolean;
};

/**
 * Calls `lock`, which begins a transaction, takes the admitters' locks and then locks the rows of `keys`. If a row stays
 * locked, rolls back, waits for the rows alone and calls it again, so that other admitters do not wait too. A target
 * with its own `lockWaitMs` never waits long.
 */
export async function waitForRows<Locked>(
  session: QuerySession,
  { table, facts: { lockTimeoutMs }, lockWaitMs, isDryRun }: WaitingTarget,
  keys: ReadonlySet<string>,
  lock: (lockWaitMs: number | undefined) => Promise<Locked>,
): Promise<Locked> {
  if (lockWaitMs !== undefined || isDryRun) return lock(lockWaitMs);
  const timeoutMs = lockTimeoutMs || Number.POSITIVE_INFINITY;
  for (let waitMs = firstWaitMs; waitMs < timeoutMs; waitMs *= 2) {
    const startedAt = performance.now();
    try {
      const locked = await lock(waitMs);
      await session({ text: `set local lock_timeout = ${lockTimeoutMs}` });
      return locked;
    } catch (error) {
      // The connection's own timeout applies to the wait for the admitters' locks.
      if (!isLockTimeout(error) || performance.now() - startedAt >= timeoutMs) throw error;
    }
    const rollback = { text: "rollback" };
    await session(rollback);
    await session(sql.begin(0), sql.lockRows(table, [...keys].filter(table.canStore)), rollback);
  }
  return lock(undefined);
}
