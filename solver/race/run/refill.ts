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
  const alwaysTriggers = await readAlwaysTriggers(observer);
  return (writtenOids) => {
    const truncatedOids = new Set(
      [...writtenOids].filter((oid) => /[rp]/.test(relations.get(oid)?.kind ?? "")),
    );
    for (const oid of truncatedOids)
      for (const other of dependentTables.get(oid) ?? []) truncatedOids.add(other);
    const names = [...truncatedOids].flatMap((oid) => relations.get(oid)?.name ?? []);
    const triggers = alwaysTriggers.filter(({ oid }) => truncatedOids.has(oid));
    return [
      // These writes must not appear in the write statistics of the next interleaving.
      "set local track_counts = off",
      // Triggers and foreign keys have already run for these rows, in the setup.
      "set local session_replication_role = replica",
      ...triggers.map(({ table, name }) => `alter table ${table} disable trigger ${name}`),
      ...(names.length > 0 ? [`truncate ${names.join(", ")}`] : []),
      ...[...truncatedOids].flatMap((oid) => insertSqlByOid.get(oid) ?? []),
      ...[...writtenOids].flatMap((oid) => sequences.get(oid) ?? []),
      ...triggers.map(({ table, name }) => `alter table ${table} enable always trigger ${name}`),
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

/** Returns the triggers that fire on replicas too, such as those that forbid truncating. */
async function readAlwaysTriggers(observer: ObserverClient) {
  const { rows } = await observer.query<{ oid: number; table: string; name: string }>(`
    select tgrelid as oid, tgrelid::regclass::text as table, quote_ident(tgname) as name
    from pg_trigger join pg_class on pg_class.oid = tgrelid
    where tgenabled = 'A' and not tgisinternal and relkind = 'r'
    order by pg_trigger.oid`);
  return rows;
}
