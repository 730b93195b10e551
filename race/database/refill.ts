import { type RaceSchema, snapshotSchema } from "./schema.ts";
import type { ObserverClient } from "./session.ts";

/** Restores single tables and sequences to their state after the setup. */
export type Refiller = {
  /** The oids of the tables and sequences that it can restore. */
  readonly oids: ReadonlySet<number>;
  /** Returns the SQL that restores those of the given relations that are in `oids`, and touches no others. */
  readonly getSql: (writtenOids: Iterable<number>) => string;
};

/** A table with its SQL name, and the statement that inserts its rows. */
type TableFill = { readonly oid: number; readonly name: string; readonly sql: string };

/** Drops the copies. The replica role keeps the setup's event triggers from firing. */
export const dropCopiesSql = `set local session_replication_role = replica; drop schema ${snapshotSchema} cascade`;

/**
 * Copies every table but those in `excludedOids`. A table is truncated before it is refilled, which leaves no dead rows,
 * so unsorted queries return their rows in the same order every time.
 */
export async function prepareRefill(
  observer: ObserverClient,
  schema: RaceSchema,
  excludedOids: readonly number[],
): Promise<Refiller> {
  const inserts = new Map<number, TableFill>();
  const copyStatements = [`create schema ${snapshotSchema}`];
  for (const { oid, stored } of schema.tables) {
    const { name = "", kind } = schema.relations.get(oid) ?? {};
    if (kind !== "r") continue;
    copyStatements.push(`alter table ${name} set (autovacuum_enabled = false)`);
    if (excludedOids.includes(oid)) continue;
    const copy = `${snapshotSchema}.t${oid}`;
    copyStatements.push(
      `create table ${copy} with (autovacuum_enabled = false) as select * from only ${name}`,
    );
    const target = stored === "" ? name : `${name} (${stored}) overriding system value`;
    inserts.set(oid, { oid, name, sql: `insert into ${target} select ${stored} from ${copy}` });
  }
  await observer.query(copyStatements.join(";"));
  const sequences = await readSequenceResets(observer, schema);
  const getReplaceSql = await prepareReplace(observer);
  const getSql = (writtenOids: Iterable<number>) => {
    const oids = [...writtenOids];
    return getReplaceSql(
      oids.flatMap((oid) => inserts.get(oid) ?? []),
      oids.flatMap((oid) => sequences.get(oid) ?? []),
    );
  };
  return { oids: new Set([...inserts.keys(), ...sequences.keys()]), getSql };
}

/**
 * Returns a function that gives the SQL to replace the rows of some tables, and then to run other statements. No
 * constraint, rule or trigger acts on it.
 */
export async function prepareReplace(
  observer: ObserverClient,
): Promise<(tables: readonly TableFill[], otherStatements: readonly string[]) => string> {
  const guardedOids = await readGuardedTables(observer);
  const { rowCount: unvalidatedCount } = await observer.query(unvalidatedNotNullSql);
  return (tables, otherStatements) => {
    const guarded = tables.flatMap(({ oid }) => (guardedOids.has(oid) ? oid : [])).join();
    const setGuards = (areEnforced: boolean) => [
      ...(guarded === "" ? [] : [(areEnforced ? getResumeSql : getSuspendSql)(guarded)]),
      ...(guarded === "" || unvalidatedCount === 0 ? [] : [getNotNullSql(guarded, areEnforced)]),
    ];
    return [
      // These writes must not appear in the write statistics of the next interleaving.
      "set local track_counts = off",
      // Triggers and foreign keys have already run for these rows, in the setup.
      "set local session_replication_role = replica",
      ...setGuards(false),
      ...(tables.length > 0 ? [`truncate ${tables.map(({ name }) => `only ${name}`)}`] : []),
      ...tables.map(({ sql }) => sql),
      ...otherStatements,
      ...setGuards(true),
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

/** NOT VALID not-null constraints, which exist since PostgreSQL 18. */
const unvalidatedNotNullSql =
  "select conrelid, conkey[1] from pg_constraint where contype = 'n' and not convalidated";

/**
 * Returns the tables whose refill could be rejected or acted on. Existing rows need not satisfy a constraint that is
 * NOT VALID, or that reads the clock or another table. ALWAYS and REPLICA rules and triggers fire in the replica role.
 * TRUNCATE rejects a table that a foreign key references, unless the referencing table is truncated too.
 */
async function readGuardedTables(observer: ObserverClient): Promise<ReadonlySet<number>> {
  const { rows } = await observer.query<{ oid: number }>(`
    select oid from pg_class where relchecks > 0
    union select conrelid from (${unvalidatedNotNullSql}) as constraints
    union select ev_class from pg_rewrite where ev_enabled in ('A', 'R')
    union select tgrelid from pg_trigger where tgenabled in ('A', 'R')
    union select confrelid from pg_constraint where contype = 'f'`);
  return new Set(rows.map(({ oid }) => oid));
}

/**
 * Returns the SQL that hides the constraints, rules and triggers of tables from the refill's transaction. It changes
 * the catalog directly, because ALTER TABLE can neither disable a check constraint nor drop an inherited one. TRUNCATE
 * looks for foreign keys only if a table has triggers (`heap_truncate_check_FKs`).
 */
function getSuspendSql(oids: string): string {
  return `update pg_class set relchecks = 0, relhasrules = false, relhastriggers = false where oid in (${oids})`;
}

function getResumeSql(oids: string): string {
  return `update pg_class c set
      relchecks = (select count(*) from pg_constraint where conrelid = c.oid and contype = 'c'),
      relhasrules = exists (select from pg_rewrite where ev_class = c.oid),
      relhastriggers = exists (select from pg_trigger where tgrelid = c.oid)
    where oid in (${oids})`;
}

function getNotNullSql(oids: string, isEnforced: boolean): string {
  return `update pg_attribute set attnotnull = ${isEnforced}
    where (attrelid, attnum) in (${unvalidatedNotNullSql} and conrelid in (${oids}))`;
}
