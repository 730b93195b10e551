// Puts the pauses into the functions of the race's database, and removes them again.
//
// A session pauses by waiting for one of two advisory locks, its gates. The observer takes the other gate before it releases
// that one, so the session stops at every pause until the observer holds neither. Each lock's second key is the session's process.

import { type PausableCode, pauseSchema } from "./pausable-code.ts";
import type { ObserverClient } from "./session.ts";

/** The first keys of the two gates. */
export const gateKeys = [2036949866, 2036949867] as const;

/** A paused session holds the lock with this first key plus the index of its pause. */
const pointKey = 2037000000;

/** A session does not stop at a pause if the observer holds the lock with this first key plus its index. */
export const skipKey = 2038000000;

// The setting keeps the setup's event triggers from running.
const installSql = `set local session_replication_role = replica;
  create schema ${pauseSchema}; grant usage on schema ${pauseSchema} to public;
  create function ${pauseSchema}.here(point int) returns boolean language plpgsql
  security definer set lock_timeout = 0 set search_path = pg_catalog as $$
  declare process int := pg_backend_pid(); gate int;
  begin
    foreach gate in array array[${skipKey} + point, ${gateKeys.join(", ")}] loop
      if not pg_try_advisory_lock_shared(gate, process) then
        exit when gate >= ${skipKey};
        perform pg_advisory_lock_shared(${pointKey} + point, process);
        perform pg_advisory_lock_shared(gate, process);
        perform pg_advisory_unlock_shared(gate, process), pg_advisory_unlock_shared(${pointKey} + point, process);
        exit;
      end if;
      if pg_advisory_unlock_shared(gate, process) then end if;
    end loop;
    return false;
  end $$;
  grant execute on function ${pauseSchema}.here to public`;

const removeSql = `set local session_replication_role = replica; drop schema ${pauseSchema} cascade`;

/** Returns a function that adds or removes the pauses. Call it directly after a restore, which may have done either. */
export function createPauseSwitch(
  observer: ObserverClient,
  { bodies }: PausableCode,
  acceptCatalog: () => Promise<void>,
): (isWanted: boolean) => Promise<void> {
  let wasUsed = false;
  return async (isWanted) => {
    wasUsed ||= isWanted;
    if (!wasUsed) return;
    const found = await observer.query(`select from pg_namespace where nspname = '${pauseSchema}'`);
    if (isWanted === (found.rowCount === 1)) return;
    await observer.query(isWanted ? installSql : removeSql);
    await observer.query(
      "update pg_proc set prosrc = body from unnest($1::oid[], $2::text[]) as new (id, body) where oid = id",
      [
        bodies.map(({ oid }) => oid),
        bodies.map((each) => (isWanted ? each.paused : each.original)),
      ],
    );
    await acceptCatalog();
  };
}

/** Returns the index of the pause at which a session waits. */
export async function readPausePoint(observer: ObserverClient, process: number): Promise<number> {
  const { rows } = await observer.query<{ key: number }>({
    name: "pause point",
    text: `select classid as key from pg_locks where locktype = 'advisory' and pid = $1::int
      and objid = $1::int::oid and classid between ${pointKey} and ${skipKey}`,
    values: [process],
  });
  if (rows[0] === undefined) throw new Error(`process ${process} is not at a pause`);
  return rows[0].key - pointKey;
}
