import type { SqlStatement } from "../session.ts";

// The server counts the rows that a connection writes, also in subtransactions that are rolled back. It does not reset the
// counts during a transaction. Without `track_counts`, they are NULL here.

const actions = ["inserted", "updated", "deleted"] as const;

/** Returns SQL for the count of the rows that were `inserted`, `updated` or `deleted` in these tables. */
export function formatRowCount(oids: readonly string[], action: (typeof actions)[number]): string {
  return `(select sum(pg_stat_get_xact_tuples_${action}(id)) from unnest('{${oids.join()}}'::oid[]) as id where current_setting('track_counts')::boolean)`;
}

/** Selects the counts of inserted, updated and deleted rows. */
export function readRowCounts(oids: readonly string[]): SqlStatement {
  const counts = actions.map((action) => `${formatRowCount(oids, action)}::text`);
  return { name: "row counts", text: `select ${counts.join(", ")}` };
}
