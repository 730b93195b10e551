import { setTimeout as sleep } from "node:timers/promises";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type pg from "pg";
import { blockedMsMin } from "../../common/limits.ts";
import { RaceProblem } from "../../common/problem.ts";
import type { Rows } from "../../common/row-diff.ts";
import { dumpDatabase } from "../../database/dump-database.ts";
import { readRows } from "../../database/read-tables.ts";
import { type RaceSchema, readSchema, type SchemaTable } from "../../database/schema.ts";
import { connect, type DatabaseAddress } from "../../database/session.ts";

/**
 * The committed contents of a database. They are kept in this process, where the user's commands can neither see nor
 * destroy them. Successive states share the tables that were not written between them, and the rows that did not change.
 */
export type SavedState = {
  readonly schema: SavedSchema;
  /** The rows by table name. */
  readonly rows: ReadonlyMap<string, Rows>;
  /** The arguments of `setval`, by the SQL name of a sequence. */
  readonly sequences: ReadonlyMap<string, string>;
  /** Changes when a table is truncated, or dropped and created again. Only a state that was read has it. */
  readonly fileVersion?: string;
};

/** States with equal schemas share this object, even if the schema was dropped and created again between them. */
export type SavedSchema = {
  readonly dump: Awaited<ReturnType<typeof dumpDatabase>>;
  /** The schema when it was first seen. Its oids may be outdated. */
  readonly definition: RaceSchema;
};

export type StateReader = {
  /** Returns the current state. Throws a `RaceProblem` if a table stays locked against readers. */
  readonly read: () => Promise<SavedState>;
  /** Returns the reader's connection, and the schema's current definition. Call it after `read`. */
  readonly getLive: () => { readonly client: pg.Client; readonly definition: RaceSchema };
  /** Closes the connection until the next `read`. */
  readonly disconnect: () => Promise<void>;
};

/** A state, with what is needed to find out cheaply whether it is still current. */
type Reading = {
  readonly state: SavedState;
  readonly definition: RaceSchema;
  /** Changes whenever a transaction that wrote has ended. */
  readonly snapshot: string;
  readonly catalogVersion: string;
  readonly tableVersions: readonly string[];
};

/** The catalogs that define a schema, apart from pg_class, which TRUNCATE writes too. */
const schemaCatalogs =
  "namespace attribute attrdef constraint index inherits sequence enum proc trigger rewrite policy";

/**
 * Changes with every committed write to a table. The write statistics would be cheaper, but the sessions of the user's
 * command cannot be made to flush them.
 */
const getVersionSql = (table: string) =>
  `select concat(count(*), ' ', sum(xmin::text::bigint)) from only ${table}`;

const catalogVersionSql = `select concat_ws(',',
  (select sum(hashtext(concat(oid, relname, relnamespace, relrowsecurity, relispopulated, relacl))) from pg_class),
  ${schemaCatalogs.split(" ").map((name) => `(${getVersionSql(`pg_${name}`)})`)})`;

const fileVersionSql = `select sum(relfilenode::bigint)::text from pg_class where relkind = 'r' and relpersistence <> 't'`;

const retryMs = 10;

export function createStateReader(address: DatabaseAddress): StateReader {
  const schemas = new Map<string, SavedSchema>();
  let client: pg.Client | undefined;
  let last: Reading | undefined;
  const saveSchema = async (definition: RaceSchema, catalogVersion: string) => {
    const dump = await dumpDatabase(address, ["--schema-only"]);
    const key = dump.ok ? dump.value + definition.tables.map(({ name }) => name) : catalogVersion;
    const schema = schemas.get(key) ?? { dump, definition };
    schemas.set(key, schema);
    return schema;
  };
  const disconnect = async () => {
    await client?.end();
    client = undefined;
  };
  const read = async () => {
    for (const deadline = performance.now() + blockedMsMin; ; await sleep(retryMs)) {
      try {
        client ??= await connect(address);
        last = await readChanges(client, last, saveSchema);
        return last.state;
      } catch (error) {
        // The user's command may be migrating the database at this moment.
        await disconnect();
        if (performance.now() > deadline)
          throw new RaceProblem(`the database could not be read (${getErrorMessage(error)})`);
      }
    }
  };
  const getLive = () => {
    if (client === undefined || last === undefined) throw new Error("no state has been read");
    return { client, definition: last.definition };
  };
  return { read, getLive, disconnect };
}

/** Returns a table's name for use in SQL. */
export function getSqlName({ relations }: RaceSchema, { oid }: SchemaTable): string {
  return relations.get(oid)?.name ?? "";
}

/** Reads the current state in one transaction, and copies only the tables that were written since `last`. */
async function readChanges(
  client: pg.Client,
  last: Reading | undefined,
  saveSchema: (definition: RaceSchema, catalogVersion: string) => Promise<SavedSchema>,
): Promise<Reading> {
  const [snapshot = ""] = await readValues(client, ["select pg_current_snapshot()::text"]);
  if (snapshot === last?.snapshot) return last;
  // Waiting for a lock could end in a deadlock whose victim is the user's command.
  await client.query("begin isolation level repeatable read; set local lock_timeout = '1ms'");
  const [catalogVersion = "", fileVersion = ""] = await readValues(client, [
    catalogVersionSql,
    fileVersionSql,
  ]);
  const previous = catalogVersion === last?.catalogVersion ? last : undefined;
  const definition = previous?.definition ?? (await readSchema(client, []));
  const { tables, relations } = definition;
  const versions = await readValues(
    client,
    tables.map((table) => getVersionSql(getSqlName(definition, table))),
  );
  const tableVersions = tables.map(({ oid, name, columns }, index) =>
    JSON.stringify([oid, name, columns, versions[index]]),
  );
  const unchanged = new Set(last?.tableVersions);
  const written = await readRows(
    client,
    tables.filter((_, index) => !unchanged.has(tableVersions[index] ?? "")),
  );
  const names = [...relations.values()].flatMap(({ name, kind }) => (kind === "S" ? name : []));
  const positions = await readValues(
    client,
    names.map((name) => `select last_value || ', ' || is_called from ${name}`),
  );
  await client.query("commit");
  const state = {
    schema: previous?.state.schema ?? (await saveSchema(definition, catalogVersion)),
    rows: new Map(
      tables.map((table) => [
        table.name,
        shareRows(last?.state.rows.get(table.name) ?? [], written.get(table)),
      ]),
    ),
    sequences: new Map(names.map((name, index) => [name, positions[index] ?? ""])),
    fileVersion,
  };
  return { state, definition, snapshot, catalogVersion, tableVersions };
}

/** Runs queries that each return one text, in one round trip. */
async function readValues(client: pg.Client, queries: readonly string[]): Promise<string[]> {
  const text = `select array[${queries.map((query) => `(${query})`)}]::text[] as values`;
  return (await client.query<{ values: string[] }>(text)).rows[0]?.values ?? [];
}

/** Returns a table's new rows, in which those that did not change are the old objects. */
function shareRows(old: Rows, written: Rows | undefined): Rows {
  if (written === undefined) return old;
  const oldByText = new Map(old.map((row) => [JSON.stringify(row), row]));
  return written.map((row) => oldByText.get(JSON.stringify(row)) ?? row);
}
