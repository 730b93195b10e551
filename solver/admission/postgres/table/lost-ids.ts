// An empty ids table forgets the ids that were applied to a balance, so their retries are applied twice. These checks
// return the message that refuses such a table.

import { QueryFailure, type QuerySession } from "../session.ts";
import { type CatalogRelation, quoteIdentifier } from "./catalog.ts";
import { formatDropMarkers, listMarkers } from "./ids-marker.ts";
import {
  type IdentifiedTable,
  listAllIdsTables,
  listOrphanedIdsTables,
  listRelatedIdsTables,
} from "./related-ids.ts";

type Target = IdentifiedTable & {
  /** The name that the user has given. */
  readonly idsTable?: string | undefined;
  readonly onNotice: (message: string) => void;
};

type TableName = Pick<CatalogRelation, "schema" | "name">;

/** Checks a table that yichus is about to create with the statements `create`. */
export async function checkNewTable(
  target: Target,
  path: readonly string[],
  create: string,
): Promise<string | undefined> {
  const { session, table, idsTable } = target;
  const sql = quoteIdentifier(...path);
  const related = await listRelatedIdsTables(target);
  const own = await findFilled(session, related, sql);
  if (own !== undefined) return formatOwnIds(target, own, sql, create);
  const markers = related.length === 0 ? await listMarkers(target, sql) : [];
  if (markers.length > 0)
    return `${table.sql} had a table of applied ids, but ${sql} does not exist, so retries would be applied twice. Restore that table, or name it with --ids-table (idsTable). If no earlier id can recur, run: ${create}; ${formatDropMarkers(markers)};`;
  // A copy of the balances looks like a second balance or a new tenant, so only the user can say which it is.
  const other =
    idsTable === undefined && (await findFilled(session, await listAllIdsTables(target), sql));
  if (other)
    return `This database already has applied ids, so name the ids table of ${table.sql}. If its balances were copied, pass their old table, such as --ids-table ${formatName(other)} (idsTable), or retries are applied twice. If they are new, pass --ids-table ${path.join(".")}.`;
  await warnOfOrphans(target, sql);
  return undefined;
}

/** Checks a table that a migration has created. The statement `comment` would reserve it for the balance. */
export async function checkDeclaredTable(
  target: Target,
  sql: string,
  comment: string,
): Promise<string | undefined> {
  if (!(await isEmpty(target.session, sql))) return undefined;
  const own = await findFilled(target.session, await listRelatedIdsTables(target), sql);
  if (own !== undefined) return formatOwnIds(target, own, sql, comment);
  await warnOfOrphans(target, sql);
  return undefined;
}

/** Checks a table that exists, but may have replaced one that was dropped. If it has rows, it was restored from a backup. */
export async function checkRecreatedTable(
  target: IdentifiedTable,
  sql: string,
): Promise<string | undefined> {
  const markers = await listMarkers(target, sql);
  const isLost = markers.length > 0 && markers.every((marker) => marker.isLost);
  if (!isLost || !(await isEmpty(target.session, sql))) return undefined;
  return `The table of applied ids of ${target.table.sql} was dropped, and ${sql} is empty, so retries would be applied twice. Restore its rows from a backup. If no earlier id can recur, run: ${formatDropMarkers(markers)};`;
}

/** Returns the scale of the rows in an ids table that has lost its comment, if the marker has recorded it. */
export async function recoverScale(
  target: IdentifiedTable,
  sql: string,
): Promise<number | undefined> {
  // The scale of a dropped table says nothing about the rows of this one.
  const markers = await listMarkers(target, sql);
  const scale = markers.find((marker) => marker.scale !== null && !marker.isLost)?.scale;
  return typeof scale === "number" && !(await isEmpty(target.session, sql)) ? scale : undefined;
}

function formatOwnIds({ table }: Target, own: TableName, sql: string, statement: string): string {
  return `${table.sql} already has applied ids in ${quoteIdentifier(own.schema, own.name)}, and the new table ${sql} would apply their retries twice. Pass --ids-table ${formatName(own)} (idsTable). If none of them can recur, run: ${statement};`;
}

/** Names the ids tables that have outlived their balances. It only warns, because the user has chosen the new table. */
async function warnOfOrphans(target: Target, sql: string): Promise<void> {
  const { session, table, onNotice } = target;
  for (const orphan of await listOrphanedIdsTables(target)) {
    const other = quoteIdentifier(orphan.schema, orphan.name);
    if (await isEmpty(session, other)) continue;
    onNotice(
      `Warning: ${other} has the applied ids of ${orphan.column}, which no longer holds balances. If they have moved to ${table.sql}, the new table ${sql} would apply their retries twice. In that case, pass --ids-table ${formatName(orphan)} (idsTable), and run: insert into ${other} (id, operation, input) select id, operation, input from ${sql} on conflict do nothing; drop table ${sql};`,
    );
  }
}

/** Returns the first of the tables that has rows, apart from `sql`. */
async function findFilled(
  session: QuerySession,
  tables: readonly TableName[],
  sql: string,
): Promise<TableName | undefined> {
  for (const table of tables) {
    const other = quoteIdentifier(table.schema, table.name);
    if (other !== sql && !(await isEmpty(session, other))) return table;
  }
  return undefined;
}

/** A table that this role may not read counts as having rows. */
async function isEmpty(session: QuerySession, sql: string): Promise<boolean> {
  try {
    const [rows] = await session({ text: `select 1 from ${sql} limit 1` });
    return rows?.length === 0;
  } catch (error) {
    if (error instanceof QueryFailure && error.sqlState === "42501") return false;
    throw error;
  }
}

function formatName({ schema, name }: TableName): string {
  return `${schema}.${name}`;
}
