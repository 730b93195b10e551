// The context of a deadlock error names the relation whose row the victim was waiting for, without its schema.

import { firstUserOid } from "./object-ids.ts";
import type { ObserverClient } from "./session.ts";

/** A table and those of which it is a partition or a child, named like a `SchemaTable`. */
export type TableLineage = { readonly name: string; readonly ancestors: readonly string[] };

/** The tables, by their unqualified names and those of their indexes. A name that several schemas use is absent. */
export type TablesByRelationName = ReadonlyMap<string, TableLineage>;

export async function readTablesByRelationName(
  observer: ObserverClient,
): Promise<TablesByRelationName> {
  const { rows } = await observer.query<TableLineage & { relation: string }>(`
    with recursive own as (
        select c.oid, relname, case when nspname = 'public' then '' else nspname || '.' end || relname as name,
          count(*) over (partition by relname) as namesakes
        from pg_class c join pg_namespace n on n.oid = relnamespace
        where c.oid >= ${firstUserOid} and relkind in ('r', 'p', 'i')),
      above (child, parent) as (select inhrelid, inhparent from pg_inherits
        union select child, inhparent from above join pg_inherits on inhrelid = parent),
      lineages as (select child, array_agg(name) as ancestors from above join own on oid = parent group by child)
    select r.relname as relation, t.name, coalesce(ancestors, '{}') as ancestors
    from own r left join pg_index on indexrelid = r.oid join own t on t.oid = coalesce(indrelid, r.oid)
      left join lineages on child = t.oid
    where r.namesakes = 1`);
  return new Map(rows.map(({ relation, ...table }) => [relation, table]));
}

/** Returns the table or index in a context such as `while updating tuple (0,2) in relation "totals"`. Later lines quote SQL. */
export function parseAwaitedRelation(context = ""): string | undefined {
  return /^while [^"\n]* in relation "(.*)"(?:\n|$)/.exec(context)?.[1];
}
