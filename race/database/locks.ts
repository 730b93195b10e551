import {
  createSessionError,
  type ObserverClient,
  type RaceSession,
  textTypeParsers,
} from "./session.ts";

/** A lock that a process holds or waits for, as listed in `pg_locks`. */
export type ServerLock = {
  readonly process: number;
  readonly kind: string;
  readonly mode: string;
  readonly isGranted: boolean;
  readonly relation: number | null;
  /** The lock's name in the server's "still waiting for" message. */
  readonly name: string;
  /**
   * For a lock that `probeSession` returned, `scans` counts the session's scans of the relation and `activity` counts
   * all its accesses to it. For other locks, both are 0.
   */
  readonly scans: number;
  readonly activity: number;
};

/** Selects one row for each advisory lock of the session that sends it. */
export const ownAdvisoryLocksSql =
  "select from pg_catalog.pg_locks where locktype = 'advisory' and pid = pg_catalog.pg_backend_pid()";

/** What a session reports from inside its open transaction. */
export type SessionProbe = { readonly level: string; readonly locks: readonly ServerLock[] };

type LockRow = Readonly<
  Record<
    | "pid"
    | "locktype"
    | "mode"
    | "granted"
    | "relation"
    | "database"
    | "page"
    | "tuple"
    | "virtualxid"
    | "transactionid"
    | "classid"
    | "objid"
    | "objsubid",
    string | null
  > &
    Partial<Record<"scans" | "others" | "level", string | null>>
>;

const columns = `pid, locktype, mode, granted, relation, database, page, tuple, virtualxid,
  transactionid, classid, objid, objsubid`;

/** Returns whether a lock excludes the readers of a relation. A wait for FOR UPDATE takes the same mode on a tuple. */
export function blocksReaders({ kind, mode }: ServerLock): boolean {
  return kind === "relation" && mode === "AccessExclusiveLock";
}

/** Returns whether a wait for the lock with this `name` is a wait for a row: for its tuple, or for the transaction that holds it. */
export function isRowWait(name: string): boolean {
  return /^\w+ on (?:transaction|tuple) /.test(name);
}

/** Returns whether a committed update or delete has replaced the row version that a `tuple` lock names. */
export async function isSuperseded(
  observer: ObserverClient,
  { relation, name }: ServerLock,
): Promise<boolean> {
  const { rows } = await observer.query<{ sql: string }>(
    "select format('select from only %s where ctid = %L', $1::oid::regclass, $2::text) as sql",
    [relation, /\(\d+,\d+\)/.exec(name)?.[0]],
  );
  return (await observer.query(rows[0]?.sql ?? "")).rows.length === 0;
}

export async function readLocks(
  observer: ObserverClient,
  processes: readonly number[],
): Promise<readonly ServerLock[]> {
  const { rows } = await observer.query<LockRow>({
    name: "locks",
    text: `select ${columns} from pg_locks where pid = any($1)`,
    values: [processes],
    types: textTypeParsers,
  });
  return rows.map(toServerLock);
}

/**
 * The query that reads a session's locks and activity counters. The server does not flush or reset these counters
 * inside a transaction.
 */
export const probeSql = `select ${columns}, current_setting('transaction_isolation') as level,
  pg_stat_get_xact_numscans(relation) as scans,
  pg_stat_get_xact_blocks_fetched(relation) + pg_stat_get_xact_tuples_inserted(relation) as others
  from pg_lock_status() where pid = pg_backend_pid()`;

/**
 * Asks a session for its locks and their counters. Call it only after the transaction's first query, since it
 * would otherwise take the transaction's snapshot.
 */
export async function probeSession(session: RaceSession): Promise<SessionProbe> {
  const [response] = await session.send({ text: probeSql, types: textTypeParsers });
  if ("refused" in response) throw createSessionError(response);
  const names = response.columns?.map(({ name }) => name) ?? [];
  const rows = response.rows.map(
    (row) => Object.fromEntries(names.map((name, index) => [name, row[index]])) as LockRow,
  );
  return { level: rows[0]?.level ?? "", locks: rows.map(toServerLock) };
}

function toServerLock(row: LockRow): ServerLock {
  const scans = Number(row.scans ?? 0);
  return {
    process: Number(row.pid),
    kind: row.locktype ?? "",
    mode: row.mode ?? "",
    isGranted: row.granted === "t",
    relation: row.relation === null ? null : Number(row.relation),
    name: `${row.mode} on ${describeLockTarget(row)}`,
    scans,
    activity: scans + Number(row.others ?? 0),
  };
}

function describeLockTarget(row: LockRow): string {
  const relation = `relation ${row.relation} of database ${row.database}`;
  switch (row.locktype) {
    case "relation":
      return relation;
    case "extend":
      return `extension of ${relation}`;
    case "page":
      return `page ${row.page} of ${relation}`;
    case "tuple":
      return `tuple (${row.page},${row.tuple}) of ${relation}`;
    case "transactionid":
      return `transaction ${row.transactionid}`;
    case "virtualxid":
      return `virtual transaction ${row.virtualxid}`;
    case "spectoken":
      return `speculative token ${row.objid} of transaction ${row.transactionid}`;
    case "object":
      return `object ${row.objid} of class ${row.classid} of database ${row.database}`;
    case "advisory":
      return `advisory lock [${[row.database, row.classid, row.objid, row.objsubid].join(",")}]`;
    default:
      return `${row.locktype} lock`;
  }
}
