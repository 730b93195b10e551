import type { ObserverClient } from "./session.ts";

/**
 * Runs a query in a transaction, and adds the relations that it locked to `relations`. Unlike the query's text, the locks
 * include the tables behind views and functions.
 */
export async function observeRelations<Rows>(
  observer: ObserverClient,
  query: () => Promise<Rows>,
  relations: Set<number>,
): Promise<Rows> {
  await observer.query("begin");
  try {
    const rows = await query();
    const locks = await observer.query<{ relation: number }>(
      "select relation from pg_catalog.pg_locks where pid = pg_backend_pid() and locktype = 'relation'",
    );
    for (const { relation } of locks.rows) relations.add(relation);
    return rows;
  } finally {
    // This rolls back if the query failed.
    await observer.query("commit");
  }
}
