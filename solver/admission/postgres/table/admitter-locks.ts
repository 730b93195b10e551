import type { SqlStatement } from "../session.ts";

// The advisory locks that keep a transaction from committing a change to rows that an admitter's rules are reading.
// They last for a transaction, so they work through a pooler. They are waited for before any row lock, in this order:
//
//   Lock         Exclusive, if the rules read     Shared
//   `anyWrite`   other rows                       instead, with `"lock": "tables"` and known tables
//   `anyRead`    unknown tables                   otherwise
//   a table's    that table                       if the transaction changes it
//
// Other writers take `anyWrite` exclusively, as the manual says. Release 0.5.0 takes only `anyWrite`, shared, if it runs
// writes or triggers. No lock excludes that without excluding every reader too, so `"lock": "tables"` is an option.
// Every version of yichus must use the same keys.

/** The first key of every lock: "yich" in ASCII. The second is a table's oid, or one of the two below. */
const lockClass = 0x79696368;
const anyWrite = "0";
const anyRead = "1";

export type AdmitterLocks = {
  readonly exclusive: readonly string[];
  readonly shared: readonly string[];
};

/** Returns the locks for rules that read these tables, beyond their own rows. */
export function chooseReadLocks(
  oids: readonly string[] | "all",
  isByTable: boolean,
): AdmitterLocks {
  if (oids === "all") return { exclusive: [anyWrite, anyRead], shared: [] };
  if (oids.length === 0) return { exclusive: [], shared: [anyRead] };
  return { exclusive: isByTable ? oids : [anyWrite, ...oids], shared: [anyWrite, anyRead] };
}

/** Returns the statement that waits for the locks. */
export function formatLocks({ exclusive, shared }: AdmitterLocks): string {
  const keys = [...new Set([...exclusive, ...shared])].sort(
    (left, right) => Number(left) - Number(right),
  );
  const calls = keys.map((key) =>
    formatCall(`pg_advisory_xact_lock${exclusive.includes(key) ? "" : "_shared"}`, key),
  );
  // A select list has at most 1,664 items, and a table can have more partitions.
  return `select array[${calls.map((call) => `${call} is null`).join(", ")}] is null`;
}

/** Returns a condition that takes the shared locks, and is false instead of waiting. */
export function formatTryLocks({ shared }: AdmitterLocks): string {
  return shared.map((key) => formatCall("pg_try_advisory_xact_lock_shared", key)).join(" and ");
}

/**
 * Takes the lock of each further table that the transaction has changed, and selects those that are being read. Waiting
 * for them now, with rows locked, could deadlock.
 */
export function tryLockChangedTables({ exclusive, shared }: AdmitterLocks): SqlStatement {
  const text = `
select relation::text from (
  select distinct relation from pg_locks
  where pid = pg_backend_pid() and relation >= 16384 and mode like '%ExclusiveLock' and relation <> all((select $1::oid[])::oid[])
  offset 0) as changed
where not pg_try_advisory_xact_lock_shared(${lockClass}, relation::int)`;
  return { name: "lock changed", text, values: [[...exclusive, ...shared]] };
}

/** An oid is unsigned, and a key is signed. */
function formatCall(name: string, oid: string): string {
  return `${name}(${lockClass}, ${BigInt.asIntN(32, BigInt(oid))})`;
}
