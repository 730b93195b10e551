import { isDeepStrictEqual } from "node:util";
import pg from "pg";
import { RaceProblem } from "../../../../common/problem.ts";
import type { Rows } from "../../../../common/row-diff.ts";
import type { SchemaTable } from "../../../../database/schema.ts";
import { getSqlName, type SavedState } from "../../saved-states.ts";
import type { TestConnection } from "./test-connection.ts";

/** The scan's database, which receives the rows. */
export type MirrorTarget = { readonly database: string; readonly initial: SavedState };

/**
 * Returns a function that reads the rows and sequences that a test sees, as a state of the target. A table that the test
 * lacks, such as that of the migrations, keeps its initial rows. Throws if the test runs on the target itself.
 */
export async function prepareTestReader(
  { query }: TestConnection,
  { database, initial }: MirrorTarget,
): Promise<() => Promise<SavedState>> {
  if ((await query("select current_database()::text")) === database)
    throw new RaceProblem(
      "the test runs on the scanned server's database, which copying would empty; make it read DATABASE_URL or PGDATABASE when the scan command starts",
    );
  const { definition } = initial.schema;
  const stored = definition.tables.filter(({ oid }) => definition.relations.get(oid)?.kind !== "m");
  const names = [
    ...stored.map((table) => getSqlName(definition, table)),
    ...initial.sequences.keys(),
  ];
  // A query for something that is missing would abort the test's transaction.
  const columns = new Map<string, readonly string[]>(JSON.parse(await query(getColumnsSql(names))));
  const tables = stored.filter((table) => columns.has(getSqlName(definition, table)));
  for (const table of tables) assertColumns(table, columns.get(getSqlName(definition, table)));
  const sequences = [...initial.sequences.keys()].filter((name) => columns.has(name));
  const sql = `select json_build_array(array[${tables.map(getRowsSql)}]::json[],
    array[${sequences.map(getPositionSql)}]::json[])::text`;
  return async () => {
    const [rows, positions]: [[string, Rows][], [string, string][]] = JSON.parse(await query(sql));
    return {
      schema: initial.schema,
      rows: new Map([...initial.rows, ...rows]),
      sequences: new Map([...initial.sequences, ...positions]),
    };
  };
}

export function listChangedTables(before: SavedState, after: SavedState): readonly string[] {
  return [...after.rows].flatMap(([name, rows]) =>
    isDeepStrictEqual(rows, before.rows.get(name)) ? [] : name,
  );
}

function getColumnsSql(names: readonly string[]): string {
  return `select coalesce(json_agg(json_build_array(name,
      array(select attname from pg_attribute where attrelid = to_regclass(name)))), '[]')::text
    from unnest(array[${names.map(pg.escapeLiteral)}]::text[]) as name where to_regclass(name) is not null`;
}

function assertColumns({ name, columns }: SchemaTable, present: readonly string[] = []): void {
  const missing = columns.find((column) => !present.includes(column));
  if (missing !== undefined)
    throw new RaceProblem(
      `the test's database has no column ${name}.${missing}; create the same schema in the setup`,
    );
}

function getRowsSql({ name, columns, read }: SchemaTable): string {
  // Unlike a cast, concat gives the text format of a saved state, so that an unchanged table is not loaded again.
  const values = columns
    .map(pg.escapeIdentifier)
    .map((column) => `case when num_nulls(t.${column}) = 0 then concat(t.${column}) end`);
  return `(select json_build_array(${pg.escapeLiteral(name)}, coalesce(json_agg(array[${values}]::text[]), '[]')) from (${read}) as t)`;
}

function getPositionSql(name: string): string {
  return `(select json_build_array(${pg.escapeLiteral(name)}, last_value || ', ' || is_called) from ${name})`;
}
