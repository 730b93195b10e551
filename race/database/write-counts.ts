import { setTimeout as sleep } from "node:timers/promises";
import type { RaceSchema } from "./schema.ts";
import type { ObserverClient } from "./session.ts";

// The server's cumulative statistics show which relations an interleaving wrote to, even in a transaction that was
// rolled back. After this command, a session flushes its statistics as soon as it is idle.
export const flushStatisticsSql = "select pg_stat_force_next_flush()";

/** The number of writes so far, by the oid of a table, a sequence or a system catalog. */
export type WriteCounts = ReadonlyMap<number, string>;

/** Returns a function that reads the counts of a schema's relations and of the database's catalogs. */
export async function createWriteCountReader(
  observer: ObserverClient,
  { relations }: RaceSchema,
): Promise<() => Promise<WriteCounts>> {
  // Leave out pg_statistic, because background workers write to it.
  const { rows: catalogs } = await observer.query<{ oid: number }>(`select oid from pg_class
    where relnamespace = 'pg_catalog'::regnamespace and relkind = 'r' and not relisshared
      and relname not in ('pg_statistic', 'pg_statistic_ext_data')`);
  const getOids = (kinds: string) =>
    [...relations].flatMap(([oid, { kind }]) => (kinds.includes(kind) ? oid : []));
  const text = `select oid, n::text from (
      select oid, pg_stat_get_tuples_inserted(oid) + pg_stat_get_tuples_updated(oid)
        + pg_stat_get_tuples_deleted(oid) as n
      from unnest('{${[...getOids("rm"), ...catalogs.map(({ oid }) => oid)]}}'::oid[]) as oid
      union all select oid, pg_stat_get_blocks_fetched(oid) from unnest('{${getOids("S")}}'::oid[]) as oid
      offset 0) as counts
    where n > 0`;
  return async () => {
    const { rows } = await observer.query<{ oid: number; n: string }>({ name: "counts", text });
    return new Map(rows.map(({ oid, n }) => [oid, n]));
  };
}

/** Returns the oids whose counts differ. */
export function diffWriteCounts(before: WriteCounts, after: WriteCounts): ReadonlySet<number> {
  const oids = [...before.keys(), ...after.keys()];
  return new Set(oids.filter((oid) => before.get(oid) !== after.get(oid)));
}

/**
 * Waits until the setup's connections have exited, and have therefore flushed their statistics. Gives up if one stays
 * connected.
 */
export async function waitForOtherSessions(
  observer: ObserverClient,
  ignoredPids: readonly number[],
): Promise<void> {
  for (let delayMs = 1; delayMs < 1000; delayMs *= 2) {
    const { rowCount } = await observer.query(
      `select from pg_stat_activity where datname = current_database()
      and pid <> all (pg_backend_pid() || $1::int[]) and backend_type = 'client backend'`,
      [ignoredPids],
    );
    if (rowCount === 0) return;
    await sleep(delayMs);
  }
}
