import type pg from "pg";

/** A lock that a process holds or waits for, as `pg_locks` has it. */
export type Lock = {
  readonly process: number;
  readonly kind: string;
  readonly mode: string;
  readonly isGranted: boolean;
  readonly relation: number | null;
  /** The lock's name in the server's "still waiting for" message. */
  readonly name: string;
};

type LockRow = {
  readonly pid: number;
  readonly locktype: string;
  readonly mode: string;
  readonly granted: boolean;
  readonly relation: number | null;
  readonly database: number | null;
  readonly page: number | null;
  readonly tuple: number | null;
  readonly virtualxid: string | null;
  readonly transactionid: string | null;
  readonly classid: number | null;
  readonly objid: number | null;
  readonly objsubid: number | null;
};

export async function readLocks(
  observer: pg.Client,
  processes: readonly number[],
): Promise<readonly Lock[]> {
  const { rows } = await observer.query<LockRow>({
    name: "locks",
    text: `select pid, locktype, mode, granted, relation, database, page, tuple, virtualxid,
      transactionid, classid, objid, objsubid from pg_locks where pid = any($1)`,
    values: [processes],
  });
  return rows.map((row) => ({
    process: row.pid,
    kind: row.locktype,
    mode: row.mode,
    isGranted: row.granted,
    relation: row.relation,
    name: `${row.mode} on ${wordsFor(row)}`,
  }));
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
