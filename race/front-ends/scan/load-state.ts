import { isDeepStrictEqual } from "node:util";
import pg from "pg";
import { RaceProblem } from "../../common/problem.ts";
import type { Rows } from "../../common/row-diff.ts";
import { loadSetup } from "../../database/load-setup.ts";
import { prepareReplace } from "../../database/refill.ts";
import type { SchemaTable } from "../../database/schema.ts";
import type { DatabaseAddress } from "../../database/session.ts";
import { dropSchemas } from "../../database/temporary-database.ts";
import { isStatement, readScript } from "../../sql/script.ts";
import { getSqlName, type SavedSchema, type SavedState, type StateReader } from "./saved-states.ts";

/** Replaces everything in the database by an empty copy of a schema. The application must not be running. */
export async function loadSchema(
  address: DatabaseAddress,
  { dump }: Pick<SavedSchema, "dump">,
): Promise<void> {
  if (!dump.ok) {
    throw new RaceProblem(
      `The schema changed after this request, and restoring it needs pg_dump: ${dump.error}. Install PostgreSQL's client programs, or create all tables in the setup.`,
    );
  }
  await dropSchemas(address);
  await loadSetup(address, readScript(dump.value).items.filter(isStatement));
}

/**
 * Gives the tables and sequences the contents that they have in a state. The database must have the state's schema. This
 * rebuilds indexes, which `guardObstacles` allows because it happens only between races.
 */
export async function loadRows(reader: StateReader, state: SavedState): Promise<void> {
  const current = await reader.read();
  const { client, definition } = reader.getLive();
  const saved = state.schema.definition;
  const changed = saved.tables.filter(
    ({ name }) => !isDeepStrictEqual(current.rows.get(name), state.rows.get(name) ?? []),
  );
  const isView = ({ oid }: SchemaTable) => saved.relations.get(oid)?.kind === "m";
  const tables = changed
    .filter((table) => !isView(table))
    .map((table) => ({
      oid: definition.tables.find(({ name }) => name === table.name)?.oid ?? 0,
      name: getSqlName(saved, table),
      sql: getInsertSql(getSqlName(saved, table), table, state.rows.get(table.name) ?? []),
    }));
  const otherStatements = [
    ...[...state.sequences].flatMap(([name, position]) =>
      current.sequences.get(name) === position
        ? []
        : `select setval(${pg.escapeLiteral(name)}, ${position})`,
    ),
    // A materialized view cannot be given rows, so it gets those of a refresh.
    ...changed.filter(isView).map((view) => `refresh materialized view ${getSqlName(saved, view)}`),
  ];
  if (tables.length + otherStatements.length === 0) return;
  const getReplaceSql = await prepareReplace(client);
  await client.query(getReplaceSql(tables, otherStatements));
}

function getInsertSql(name: string, { columns, generated }: SchemaTable, rows: Rows): string {
  if (rows.length === 0) return "";
  const toSql = (value: string | null, index: number) => {
    if (generated[index]) return "default";
    return value === null ? "null" : pg.escapeLiteral(value);
  };
  return `insert into ${name} (${columns.map(pg.escapeIdentifier)}) overriding system value
    values ${rows.map((row) => `(${row.map(toSql)})`)}`;
}
