import { AssumptionError } from "../common/assumptions.ts";
import { UndecidedError } from "../common/problem.ts";
import type { RaceSchema } from "./schema.ts";
import type { ObserverClient } from "./session.ts";

/** An index or a table that may answer queries differently after a refill of `table`. */
type Obstacle = {
  readonly oid: number;
  readonly table: number;
  /** For example, `the ivfflat index docs_idx`. */
  readonly name: string;
};

/**
 * Finds what a refill is not known to restore exactly. TRUNCATE rebuilds each index while the table is empty, and the
 * rows are then inserted one by one. That is exact for a heap table whose indexes are all valid, and:
 * - B-tree, hash, GIN, BRIN or bloom indexes, which depend only on the rows and their order; or
 * - GiST or SP-GiST indexes that have not outgrown their first pages. Larger ones choose among equally good subtrees at
 *   random (`gistchoose`), so they find the same rows in another order. `allowsAnyOrder` accepts that.
 *
 * Another index method may do anything: IVFFlat computes its clusters from the rows that exist when it is built.
 */
export async function readObstacles(
  observer: ObserverClient,
  allowsAnyOrder: boolean,
): Promise<readonly Obstacle[]> {
  const { rows } = await observer.query<Obstacle>(
    `
    select c.oid, coalesce(indrelid, c.oid) as table, case
        when relkind = 'r' then 'the access method ' || amname
        when not indisvalid then 'the invalid index ' || c.oid::regclass
        else format('the %s index %s', amname, c.oid::regclass) end as name
    from pg_class c join pg_am a on a.oid = relam left join pg_index on indexrelid = c.oid
    where relkind in ('r', 'i') and not (indisvalid is not false and case amname
      when 'gist' then $1 or pg_relation_size(c.oid) <= current_setting('block_size')::int
      when 'spgist' then $1 or pg_relation_size(c.oid) <= 3 * current_setting('block_size')::int
      else amname in ('heap', 'btree', 'hash', 'gin', 'brin', 'bloom') end)
    order by c.oid`,
    [allowsAnyOrder],
  );
  return rows;
}

/**
 * Keeps obstacles from deciding a race whose database cannot be replaced. Returns a function to call after each refill,
 * which throws if an obstacle has been both rebuilt and scanned.
 */
export async function guardObstacles(
  observer: ObserverClient,
  { relations }: RaceSchema,
  obstacles: readonly Obstacle[],
): Promise<(refilledOids: ReadonlySet<number>) => Promise<void>> {
  const initialScans = new Map<number, string | undefined>();
  for (const { oid } of obstacles) initialScans.set(oid, await readScans(observer, oid));
  const rebuilt = new Set<number>();
  return async (refilledOids) => {
    const first = obstacles.find(({ table }) => refilledOids.has(table) && !rebuilt.has(table));
    for (const oid of refilledOids) rebuilt.add(oid);
    for (const { oid, table, name } of obstacles) {
      if (!rebuilt.has(table)) continue;
      if ((await readScans(observer, oid)) === initialScans.get(oid)) continue;
      throw new UndecidedError({
        code: "schema_changed",
        message: `the application writes to ${relations.get(table)?.name} and reads it through ${name}, which cannot be restored exactly while it stays connected. Drop or replace that at the end of the setup`,
      });
    }
    // The earlier runs started from the setup's statistics, so their plans may differ from those of later runs.
    if (first !== undefined) throw new AssumptionError("tableUnwritten", { subject: first.table });
  };
}

/** Returns a number that grows with each scan. An index method need not count its scans, but the server counts its rows. */
async function readScans(observer: ObserverClient, oid: number): Promise<string | undefined> {
  const { rows } = await observer.query<{ n: string }>(
    `select pg_stat_get_numscans(${oid}) + pg_stat_get_tuples_returned(${oid}) as n`,
  );
  return rows[0]?.n;
}
