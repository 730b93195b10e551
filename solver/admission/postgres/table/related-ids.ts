import { AdmissionError } from "../error.ts";
import { type QuerySession, selectJson } from "../session.ts";
import { type CatalogRelation, findRelation, quoteIdentifier } from "./catalog.ts";
import { type IdsRecord, parseIdsComment } from "./ids-comment.ts";
import type { BalanceTable } from "./table.ts";

// Finds the ids that were applied to the same rows under another name.

export type TableIdentity = {
  /** The `origin` of an `IdsRecord`. */
  readonly origin: string;
  /** The schema and name of each partition and child table, and of each table that this one is part of. */
  readonly relatives: readonly (readonly string[])[];
};

const identitySql = `
with recursive
  above (oid) as (select $1::regclass::oid union select inhparent from pg_inherits join above on inhrelid = oid),
  below (oid) as (select $1::regclass::oid union select inhrelid from pg_inherits join below on inhparent = oid)
select concat(attrelid, '.', attnum) as origin,
  array(select json_build_array(nspname, relname) from pg_class c join pg_namespace n on n.oid = relnamespace
    where c.oid = any(array(table above union table below)) and c.oid <> attrelid) as relatives
from pg_attribute where attrelid = $1::regclass and attname = $2`;

export async function readIdentity(
  session: QuerySession,
  { sql, balance }: BalanceTable,
): Promise<TableIdentity> {
  const [identity] = await selectJson<TableIdentity>(session, identitySql, [sql, balance.name]);
  return identity ?? { origin: "", relatives: [] };
}

type IdentifiedTable = {
  readonly session: QuerySession;
  readonly table: BalanceTable;
  readonly identity: TableIdentity;
};

/**
 * Returns whose column a record names. It is the table's `own` also under a name from before a rename. A restored
 * database has other oids, so an `origin` counts only if the recorded column no longer exists.
 */
export async function findRelationship(
  { session, table, identity }: IdentifiedTable,
  idsSchema: string,
  { schema = idsSchema, table: name, column, origin }: IdsRecord,
): Promise<"own" | "relative" | "other" | "dropped"> {
  if (column === table.balance.name) {
    if (schema === table.schema && name === table.name) return "own";
    if (identity.relatives.some((path) => path[0] === schema && path[1] === name))
      return "relative";
  }
  const recorded = await findRelation(session, [schema, name]);
  if (recorded?.columns.some((each) => each.name === column)) return "other";
  return origin === identity.origin ? "own" : "dropped";
}

const defaultIdsTablesSql = `
select nspname as schema, relname as name, obj_description(c.oid, 'pg_class') as comment
from pg_class c join pg_namespace n on n.oid = relnamespace
where starts_with(relname, 'yichus_applied_') and relkind = 'r' order by 1, 2`;

type FoundTable = Pick<CatalogRelation, "schema" | "name" | "comment">;

/**
 * Returns the schema and name of the ids table that the table used before it was renamed or moved. Throws an
 * `AdmissionError` if a relative has one instead.
 */
export async function findEarlierIdsTable(
  target: IdentifiedTable,
): Promise<readonly string[] | undefined> {
  const { session, table, identity } = target;
  const names = new Set([table.sql, ...identity.relatives.map((path) => quoteIdentifier(...path))]);
  let shared: FoundTable | undefined;
  for (const ids of await selectJson<FoundTable>(session, defaultIdsTablesSql, [])) {
    const record = parseIdsComment(ids.comment);
    if (record === undefined) continue;
    const name = quoteIdentifier(record.schema ?? ids.schema, record.table);
    if (record.origin !== identity.origin && !names.has(name)) continue;
    const relationship = await findRelationship(target, ids.schema, record);
    if (relationship === "own") return [ids.schema, ids.name];
    if (relationship === "relative") shared ??= ids;
  }
  if (shared === undefined) return undefined;
  throw new AdmissionError(
    "setup",
    `${table.sql} shares rows with a partition or parent whose applied ids are in ${quoteIdentifier(shared.schema, shared.name)}, so a new ids table would apply retries twice; pass --ids-table ${shared.schema}.${shared.name} (idsTable).`,
  );
}
