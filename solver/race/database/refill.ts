import { type RaceSchema, snapshotSchema } from "./schema.ts";
import type { ObserverClient } from "./session.ts";

/** Returns the SQL that restores the given tables and sequences, by oid, to their state after the setup. */
export type RefillSqlBuilder = (writtenOids: ReadonlySet<number>) => string;

/**
 * Copies every table, and returns a builder for the SQL that restores tables from those copies. A table is truncated
 * before it is refilled, which leaves no dead rows, so unsorted queries return their rows in the same order every
 * time.
 */
export async function prepareRefill(
  observer: ObserverClient,
  schema: RaceSchema,
): Promise<RefillSqlBuilder> {
  const { tables, relations } = schema;
  const insertSqlByOid = new Map<number, string>();
  const copyStatements = [`create schema ${snapshotSchema}`];
  for (const { oid, stored } of tables) {
    const { name, kind } = relations.get(oid) ?? {};
    if (kind !== "r") continue;
    const copy = `${snapshotSchema}.t${oid}`;
    copyStatements.push(
      `create table ${copy} with (autovacuum_enabled = false) as select * from only ${name}`,
      `alter table ${name} set (autovacuum_enabled = false)`,
    );
    const insertTarget = stored === "" ? name : `${name} (${stored}) overriding system value`;
    insertSqlByOid.set(oid, `insert into ${insertTarget} select ${stored} from ${copy}`);
  }
  await observer.query(copyStatements.join(";"));
  const sequences = await readSequenceResets(observer, schema);
  const dependentTables = await readDependentTables(observer);
  const replicaTriggers = await readReplicaTriggers(observer);
  const guardedOids = await readGuardedTables(observer);
  return (writtenOids) => {
    const truncatedOids = new Set(
      [...writtenOids].filter((oid) => /[rp]/.test(relations.get(oid)?.kind ?? "")),
    );
    for (const oid of truncatedOids)
      for (const other of dependentTables.get(oid) ?? []) truncatedOids.add(other);
    const names = [...truncatedOids].flatMap((oid) => relations.get(oid)?.name ?? []);
    const triggers = replicaTriggers.filter(({ oid }) => truncatedOids.has(oid));
    const guarded = guardedOids.filter((oid) => truncatedOids.has(oid)).join();
    return [
      // These writes must not appear in the write statistics of the next interleaving.
      "set local track_counts = off",
      // Triggers and foreign keys have already run for these rows, in the setup.
      "set local session_replication_role = replica",
      ...triggers.map(({ table, name }) => `alter table ${table} disable trigger ${name}`),
      ...(names.length > 0 ? [`truncate ${names.join(", ")}`] : []),
      ...(guarded === "" ? [] : [getSuspendSql(guarded)]),
      ...[...truncatedOids].flatMap((oid) => insertSqlByOid.get(oid) ?? []),
      ...[...writtenOids].flatMap((oid) => sequences.get(oid) ?? []),
      ...(guarded === "" ? [] : [getResumeSql(guarded)]),
      ...triggers.map(
        ({ table, mode, name }) => `alter table ${table} enable ${mode} trigger ${name}`,
      ),
    ].join(";");
  };
}

async function readSequenceResets(
  observer: ObserverClient,
  { relations }: RaceSchema,
): Promise<ReadonlyMap<number, string>> {
  const resets = new Map<number, string>();
  for (const [oid, { name, kind }] of relations) {
    if (kind !== "S") continue;
    const { rows } = await observer.query<{ value: string; called: boolean }>(
      `select last_value::text as value, is_called as called from ${name}`,
    );
    resets.set(oid, `select setval(${oid}, ${rows[0]?.value}, ${rows[0]?.called})`);
  }
  return resets;
}

/**
 * Returns, for each table, the tables that must be truncated with it: its child tables and those whose foreign keys
 * reference it.
 */
async function readDependentTables(
  observer: ObserverClient,
): Promise<ReadonlyMap<number, readonly number[]>> {
  const { rows } = await observer.query<{ oid: number; others: readonly number[] }>(`
    select oid, array_agg(other) as others from (
      select confrelid, conrelid from pg_constraint where contype = 'f'
      union select inhparent, inhrelid from pg_inherits) as edges (oid, other)
    group by oid`);
  return new Map(rows.map(({ oid, others }) => [oid, others]));
}

/** Returns the triggers that fire in the replica role, such as those that forbid truncating. */
async function readReplicaTriggers(observer: ObserverClient) {
  const { rows } = await observer.query<{
    oid: number;
    table: string;
    name: string;
    mode: string;
  }>(`
    select tgrelid as oid, tgrelid::regclass::text as table, quote_ident(tgname) as name,
      case tgenabled when 'A' then 'always' else 'replica' end as mode
    from pg_trigger join pg_class on pg_class.oid = tgrelid
    where tgenabled in ('A', 'R') and not tgisinternal and relkind = 'r'
    order by pg_trigger.oid`);
  return rows;
}

/** NOT VALID not-null constraints, which exist since PostgreSQL 18. */
const unvalidatedNotNullSql =
  "select conrelid, conkey[1] from pg_constraint where contype = 'n' and not convalidated";

/**
 * Returns the tables whose own rows could be rejected or acted on during a refill. Existing rows need not satisfy a
 * constraint that is NOT VALID, or that reads the clock or another table. ALWAYS and REPLICA rules fire
 * in the replica role.
 */
async function readGuardedTables(observer: ObserverClient): Promise<readonly number[]> {
  const { rows } = await observer.query<{ oid: number }>(`
    select oid from pg_class where relchecks > 0
    union select conrelid from (${unvalidatedNotNullSql}) as constraints
    union select ev_class from pg_rewrite where ev_enabled in ('A', 'R')
    order by 1`);
  return rows.map(({ oid }) => oid);
}

/**
 * Returns the SQL that hides the constraints and rules of tables from the refill's transaction. It changes
 * the catalog directly, because ALTER TABLE can neither disable a check constraint nor drop an inherited one.
 */
function getSuspendSql(oids: string): string {
  return `update pg_class set relchecks = 0, relhasrules = false where oid in (${oids});
    ${getNotNullSql(oids, false)}`;
}

function getResumeSql(oids: string): string {
  return `update pg_class c set
      relchecks = (select count(*) from pg_constraint where conrelid = c.oid and contype = 'c'),
      relhasrules = exists (select from pg_rewrite where ev_class = c.oid)
    where oid in (${oids});
    ${getNotNullSql(oids, true)}`;
}

function getNotNullSql(oids: string, isEnforced: boolean): string {
  return `update pg_attribute set attnotnull = ${isEnforced}
    where (attrelid, attnum) in (${unvalidatedNotNullSql} and conrelid in (${oids}))`;
}
