import type pg from "pg";

/** Matches SQL that reads transaction ids or snapshots. */
export const transactionIds = /xact_id|txid_|snapshot|\bxm(?:in|ax)\b/i;

/** Returns whether the setup's defaults, functions, views or rules read transaction ids. */
export async function readsTransactionIds(observer: pg.Client): Promise<boolean> {
  const { rows } = await observer.query<{ source: string | null }>(`
    select prosrc as source from pg_proc where pronamespace in (${own})
    union all select pg_get_expr(adbin, adrelid) from pg_attrdef
    union all select definition from pg_views where schemaname::regnamespace in (${own})
    union all select definition from pg_rules where schemaname::regnamespace in (${own})`);
  return rows.some(({ source }) => transactionIds.test(source ?? ""));
}

const own = `select oid from pg_namespace
  where nspname not like 'pg\\_%' and nspname <> 'information_schema'`;
