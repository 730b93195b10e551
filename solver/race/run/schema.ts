import type pg from "pg";
import { RaceProblem } from "../problem.ts";
import { readsTransactionIds } from "./transaction-ids.ts";

/** A table of the setup. */
export type Table = {
  /** With its schema where that is not `public`. */
  readonly name: string;
  readonly oid: number;
  readonly columns: readonly string[];
  /** The server's numbers of these columns. */
  readonly numbers: readonly number[];
  /** The query that reads all its rows. */
  readonly read: string;
};

/** The objects that the setup created, and the SQL that restores them. */
export type Schema = {
  readonly tables: readonly Table[];
  /** Brings all tables and sequences back to what they were after the setup. */
  readonly reset: string;
  /** Tables, views and sequences by oid. */
  readonly relations: ReadonlyMap<number, { readonly name: string; readonly kind: string }>;
  /** The `columnKey` of each column that a sequence fills. */
  readonly numbered: ReadonlySet<string>;
  /** Whether a commit may run deferred checks or triggers. */
  readonly isDeferring: boolean;
  /** Whether a default, function, view or rule reads transaction ids or snapshots. */
  readonly areIdsRead: boolean;
};

const kept = "yichus_kept";

/** A condition on `pg_class` that excludes PostgreSQL's relations and our copies. */
const ofTheRace = `relnamespace in (select oid from pg_namespace
  where nspname not like 'pg\\_%' and nspname not in ('information_schema', '${kept}'))`;

/**
 * Runs the setup in an empty database, and copies every table so that each order can start from it. Truncating
 * leaves no dead rows, so unsorted queries return their rows in the same order every time.
 */
export async function makeSchema(observer: pg.Client, setup: string): Promise<Schema> {
  await observer.query(setup);
  await observer.query(`reset all; reset role; create schema ${kept}`);
  const tables = await tablesOf(observer);
  const { rows: sequences } = await observer.query<{ name: string }>(
    `select oid::regclass::text as name from pg_class where relkind = 'S' and ${ofTheRace} order by oid`,
  );
  const steps: string[] = [];
  if (tables.length > 0) steps.push(`truncate ${tables.map(({ sql }) => sql).join(", ")}`);
  for (const [at, { sql, stored }] of tables.entries()) {
    const copy = `${kept}.t${at}`;
    await observer.query(`create table ${copy} as select * from only ${sql};
      alter table ${sql} set (autovacuum_enabled = false)`);
    if (stored === "") continue;
    steps.push(
      `insert into ${sql} (${stored}) overriding system value select ${stored} from ${copy}`,
    );
  }
  for (const { name } of sequences) {
    const { rows } = await observer.query<{ value: string; called: boolean }>(
      `select last_value as value, is_called as called from ${name}`,
    );
    steps.push(
      `select setval('${name.replaceAll("'", "''")}', ${rows[0]?.value}, ${rows[0]?.called})`,
    );
  }
  const always = await alwaysTriggers(observer);
  return {
    tables,
    // Triggers and foreign keys have already run for these rows, in the setup.
    reset: [
      "set session_replication_role = replica",
      ...always.map(({ table, trigger }) => `alter table ${table} disable trigger ${trigger}`),
      ...steps,
      ...always.map(
        ({ table, trigger }) => `alter table ${table} enable always trigger ${trigger}`,
      ),
      "reset session_replication_role",
    ].join(";"),
    relations: await relationsOf(observer),
    numbered: await numberedColumns(observer),
    isDeferring: await isDeferring(observer),
    areIdsRead: await readsTransactionIds(observer),
  };
}

/** Returns the triggers that fire on replicas too, such as those that forbid truncating. */
async function alwaysTriggers(observer: pg.Client) {
  const { rows } = await observer.query<{ table: string; trigger: string }>(`
    select tgrelid::regclass::text as table, quote_ident(tgname) as trigger
    from pg_trigger join pg_class on pg_class.oid = tgrelid
    where tgenabled = 'A' and not tgisinternal and relkind = 'r' and ${ofTheRace}
    order by pg_trigger.oid`);
  return rows;
}

async function numberedColumns(observer: pg.Client): Promise<ReadonlySet<string>> {
  const { rows } = await observer.query<{ key: string }>(`
    select attrelid || ' ' || attnum as key from pg_attribute
      left join pg_attrdef on adrelid = attrelid and adnum = attnum
    where attnum > 0 and (attidentity <> '' or pg_get_expr(adbin, adrelid) like 'nextval(%')`);
  return new Set(rows.map(({ key }) => key));
}

async function isDeferring(observer: pg.Client): Promise<boolean> {
  const { rows } = await observer.query("select from pg_trigger where tgdeferrable limit 1");
  return rows.length > 0;
}

/** `stored` are the columns that are not generated. */
type FoundTable = Table & { readonly sql: string; readonly stored: string };

async function tablesOf(observer: pg.Client): Promise<readonly FoundTable[]> {
  const { rows } = await observer.query<FoundTable>(`
    select c.oid,
      c.oid::regclass::text as sql,
      'table only ' || c.oid::regclass as read,
      case when n.nspname = 'public' then '' else n.nspname || '.' end || relname as name,
      array(select attname::text from pg_attribute where attrelid = c.oid and attnum > 0
        and not attisdropped order by attnum) as columns,
      array(select attnum::int from pg_attribute where attrelid = c.oid and attnum > 0
        and not attisdropped order by attnum) as numbers,
      array_to_string(array(select quote_ident(attname) from pg_attribute where attrelid = c.oid
        and attnum > 0 and not attisdropped and attgenerated = '' order by attnum), ', ') as stored
    from pg_class c join pg_namespace n on n.oid = relnamespace
    where relkind = 'r' and ${ofTheRace}
    order by n.nspname <> 'public', n.nspname collate "C", relname collate "C"`);
  return rows;
}

async function relationsOf(observer: pg.Client): Promise<Schema["relations"]> {
  const { rows } = await observer.query<{ oid: number; name: string; kind: string }>(
    `select oid, oid::regclass::text as name, relkind as kind from pg_class
    where relkind in ('r', 'p', 'S', 'm', 'v', 'f') and ${ofTheRace}`,
  );
  return new Map(rows.map(({ oid, name, kind }) => [oid, { name, kind }]));
}

/** Throws when an order has created or dropped a table, view or sequence. */
export async function refuseChangedSchema(
  observer: pg.Client,
  { relations }: Schema,
): Promise<void> {
  const now = await relationsOf(observer);
  const made = [...now].find(([oid]) => !relations.has(oid));
  const gone = [...relations].find(([oid]) => !now.has(oid));
  if (made !== undefined) {
    throw new RaceProblem(`A transaction creates ${made[1].name}; create it in the setup instead.`);
  }
  if (gone !== undefined) {
    throw new RaceProblem(
      `A transaction drops ${gone[1].name}, which cannot be restored between interleavings.`,
    );
  }
}
