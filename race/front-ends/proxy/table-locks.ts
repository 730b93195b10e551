import type { UpstreamConnection } from "./upstream.ts";

/** A lock on a table. `table` has the form of `SchemaTable.name`, because a table may be created again with another oid. */
export type TableLock = { readonly table: string; readonly mode: string };

const tableLocksSql = `select case nspname when 'public' then '' else nspname || '.' end || relname, mode
  from pg_catalog.pg_lock_status() join pg_catalog.pg_class c on c.oid = relation
    join pg_catalog.pg_namespace n on n.oid = relnamespace
  where pid = pg_catalog.pg_backend_pid() and locktype = 'relation' and mode <> 'SIReadLock'
    and relkind in ('r', 'm') and nspname <> 'pg_catalog'`;

/** Asks a session which tables its open transaction has used, also through views, functions, triggers and partitions. */
export async function readTableLocks(
  upstream: UpstreamConnection,
): Promise<readonly TableLock[] | undefined> {
  if (upstream.state() !== "open") return undefined;
  const [response] = await upstream.run(tableLocksSql);
  if ("refused" in response) return undefined;
  return response.rows.map(([table, mode]) => ({ table: `${table}`, mode: `${mode}` }));
}
