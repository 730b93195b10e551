import type { SqlStatement } from "../session.ts";

// The server counts the rows that a connection writes, also in subtransactions that are rolled back. It does not reset the
// counts during a transaction. Without `track_counts`, they are NULL here.

/** Returns SQL for the count of the rows that were `updated` or `deleted` in these tables. */
export function formatRowCount(oids: readonly string[], action: "updated" | "deleted"): string {
  return `(select sum(pg_stat_get_xact_tuples_${action}(id)) from unnest('{${oids.join()}}'::oid[]) as id where current_setting('track_counts')::boolean)`;
}

/** Selects the counts of updated and of deleted rows. */
export function readRowCounts(oids: readonly string[]): SqlStatement {
  const text = `select ${formatRowCount(oids, "updated")}::text, ${formatRowCount(oids, "deleted")}::text`;
  return { name: "row counts", text };
}
