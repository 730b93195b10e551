import { transact } from "../commit/retry.ts";
import type { CommitTarget } from "../commit/target.ts";
import { AdmissionError, LockTimeoutError } from "../error.ts";
import * as sql from "../table/statements.ts";

/** Returns those of the keys whose rows another transaction has locked, without waiting for the rows. */
export async function findLockedKeys(
  { connection, table, lockWaitMs }: CommitTarget,
  keys: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const storableKeys = [...keys].filter(table.canStore);
  const lock = sql.lockRows(table, storableKeys);
  try {
    const [, existing = [], free = []] = await transact(connection, (session) =>
      session(
        sql.begin(0, lockWaitMs),
        sql.readRows(table, storableKeys),
        { ...lock, name: lock.name && "probe", text: `${lock.text} skip locked` },
        { text: "rollback" },
      ),
    );
    const locked = new Set(existing.map(([key]) => key ?? ""));
    for (const [key] of free) locked.delete(key ?? "");
    return locked;
  } catch (error) {
    // The whole table is locked.
    if (error instanceof LockTimeoutError) return keys;
    // The next batch meets the same error, and reports it.
    if (error instanceof AdmissionError) return new Set();
    throw error;
  }
}
