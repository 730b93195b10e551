import type { ObserverClient } from "./session.ts";

/**
 * Runs a query in a transaction, and passes the relations that it locked to `onRead`. Unlike the query's text, the locks
 * include the tables behind views and functions.
 */
export async function observeRelations<Rows>(
  observer: ObserverClient,
  query: () => Promise<Rows>,
  onRead: (relations: readonly number[]) => void,
): Promise<Rows> {
  await observer.query("begin");
  try {
    const rows = await query();
    const locks = await observer.query<{ relation: number }>(
      "select relation from pg_catalog.pg_locks where pid = pg_backend_pid() and locktype = 'relation'",
    );
    onRead(locks.rows.map(({ relation }) => relation));
    return rows;
  } finally {
    // This rolls back if the query failed.
    await observer.query("commit");
  }
}
