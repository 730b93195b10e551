import { asText, failureOf, type Observer, type Session } from "./session.ts";

/** A lock that a process holds or waits for, as `pg_locks` has it. */
export type Lock = {
  readonly process: number;
  readonly kind: string;
  readonly mode: string;
  readonly isGranted: boolean;
  readonly relation: number | null;
  /** The lock's name in the server's "still waiting for" message. */
  readonly name: string;
  /** In a probe: counters of the session's scans of the relation, and of all its accesses. Otherwise 0. */
  readonly scans: number;
  readonly activity: number;
};

/** What a session reports from inside its open transaction. */
export type Probe = { readonly level: string; readonly locks: readonly Lock[] };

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

export async function readLocks(
  observer: Observer,
  processes: readonly number[],
): Promise<readonly Lock[]> {
  const { rows } = await observer.query<LockRow>({
    name: "locks",
    text: `select ${columns} from pg_locks where pid = any($1)`,
    values: [processes],
    types: asText,
  });
  return rows.map(lockOf);
}

/** The server does not flush or reset these counters inside a transaction. */
export const probeText = `select ${columns}, current_setting('transaction_isolation') as level,
  pg_stat_get_xact_numscans(relation) as scans,
  pg_stat_get_xact_blocks_fetched(relation) + pg_stat_get_xact_tuples_inserted(relation) as others
  from pg_lock_status() where pid = pg_backend_pid()`;

/**
 * Asks a session for its locks and their counters. Call it only after the transaction's first query, since it
 * would otherwise take the transaction's snapshot.
 */
export async function probeSession(session: Session): Promise<Probe> {
  const [answer] = await session.send({ text: probeText, types: asText });
  if ("refused" in answer) throw failureOf(answer);
  const names = answer.columns?.map(({ name }) => name) ?? [];
  const rows = answer.rows.map(
    (row) => Object.fromEntries(names.map((name, at) => [name, row[at]])) as LockRow,
  );
  return { level: rows[0]?.level ?? "", locks: rows.map(lockOf) };
}

function lockOf(row: LockRow): Lock {
  const scans = Number(row.scans ?? 0);
  return {
    process: Number(row.pid),
    kind: row.locktype ?? "",
    mode: row.mode ?? "",
    isGranted: row.granted === "t",
    relation: row.relation === null ? null : Number(row.relation),
    name: `${row.mode} on ${wordsFor(row)}`,
    scans,
    activity: scans + Number(row.others ?? 0),
  };
}

function wordsFor(row: LockRow): string {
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
