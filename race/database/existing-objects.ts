import type { ExistingObjects } from "../sql/redundant-creations.ts";
import type { ObserverClient } from "./session.ts";

/** Reads the objects that `create … if not exists` would leave alone. */
export async function readExistingObjects(observer: ObserverClient): Promise<ExistingObjects> {
  const { rows } = await observer.query<{ key: string[] }>(`
    with relations as (
      select case lower(relkind::text) when 'i' then 'index' when 's' then 'sequence' else 'table' end as kind,
        nspname::text, relname::text
      from pg_class join pg_namespace n on n.oid = relnamespace
      where nspname !~ '^pg_' and nspname <> 'information_schema')
    select array[kind, relname] as key from relations
    union all select array[kind, nspname, relname] from relations
    union all select array['schema', nspname::text] from pg_namespace
    union all select array['extension', extname::text] from pg_extension`);
  return new Set(rows.map(({ key }) => key.join("\0")));
}
