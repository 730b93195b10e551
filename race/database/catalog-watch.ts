import { firstUserOid } from "./object-ids.ts";
import type { ObserverClient } from "./session.ts";

/**
 * Tells whether writes to the catalog have left nothing behind, as those for a temporary table do. A catalog is intact if
 * it has as many rows as before, and no new row version.
 */
export type CatalogWatch = {
  /** Accepts the current row versions. A refill writes new ones, but keeps the number of rows. */
  readonly mark: () => Promise<void>;
  /** Returns whether all these relations are catalogs, and are as they were at the last `mark`. */
  readonly isIntact: (oids: readonly number[]) => Promise<boolean>;
};

/** A session keeps its temporary schemas after their last object is dropped. */
const namespacesSql = "pg_namespace where nspname !~ '^pg_(toast_)?temp_'";

/** ANALYZE and CREATE INDEX change the planner's estimates in place, without a row version, and even if they are rolled back. */
const markSql = `select pg_snapshot_xmax(pg_current_snapshot())::xid::text as "nextXid",
  md5(string_agg((relpages, reltuples, relallvisible, relhasindex)::text, '' order by oid)) as estimates
  from pg_catalog.pg_class where oid >= ${firstUserOid}`;

type Mark = { readonly nextXid: string; readonly estimates: string | null };

type CatalogState = {
  readonly oid: number;
  readonly size: number;
  readonly hasNewRows: boolean | null;
};

export async function watchCatalog(observer: ObserverClient): Promise<CatalogWatch> {
  const { rows: catalogs } = await observer.query<{ oid: number; name: string }>(`
    select oid, relname as name from pg_class
    where relnamespace = 'pg_catalog'::regnamespace and relkind = 'r' and not relisshared`);
  const sources = new Map(
    catalogs.map(({ oid, name }) => [oid, name === "pg_namespace" ? namespacesSql : name]),
  );
  const readMark = async () => (await observer.query<Mark>(markSql)).rows[0];
  let marked = await readMark();
  const readStates = async (oids: readonly number[]) => {
    const selects = oids.map(
      (
        oid,
      ) => `select ${oid} as oid, count(*)::int as size, min(age(xmin)) <= age($1::xid) as "hasNewRows"
        from pg_catalog.${sources.get(oid)}`,
    );
    return (await observer.query<CatalogState>(selects.join(" union all "), [marked?.nextXid]))
      .rows;
  };
  const sizes = new Map(
    (await readStates([...sources.keys()])).map(({ oid, size }) => [oid, size]),
  );
  const isSame = ({ oid, size, hasNewRows }: CatalogState) =>
    !hasNewRows && size === sizes.get(oid);
  return {
    mark: async () => {
      marked = await readMark();
    },
    isIntact: async (oids) =>
      oids.every((oid) => sources.has(oid)) &&
      (await readMark())?.estimates === marked?.estimates &&
      (await readStates(oids)).every(isSame),
  };
}
