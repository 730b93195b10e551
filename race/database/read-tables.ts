import { RaceProblem } from "../common/problem.ts";
import { type RaceSchema, readRelations, type SchemaTable } from "./schema.ts";
import { isServerError, type ObserverClient, textTypeParsers } from "./session.ts";

/** The rows of a table, in the server's text format. */
type Rows = readonly (readonly (string | null)[])[];

/** The rows of each table, in the order of the schema's tables. */
export type TableSnapshot = readonly Rows[];

/** Reads the committed rows of some tables in one round trip. */
export async function readRows(
  observer: ObserverClient,
  tables: readonly SchemaTable[],
): Promise<ReadonlyMap<SchemaTable, Rows>> {
  if (tables.length === 0) return new Map();
  const text = tables.map(({ read }) => read).join(";");
  const queryResult: unknown = await observer.query({
    text,
    rowMode: "array",
    types: textTypeParsers,
  });
  const results = Array.isArray(queryResult) ? queryResult : [queryResult];
  return new Map(tables.map((table, index) => [table, results[index].rows]));
}

/** Like `readRows`, but for tables that a transaction may have dropped. A dropped table is returned without rows. */
export async function readRowsIfPresent(
  observer: ObserverClient,
  tables: readonly SchemaTable[],
): Promise<ReadonlyMap<SchemaTable, Rows>> {
  const tryToRead = (some: readonly SchemaTable[]) =>
    readRows(observer, some).catch((error: unknown) => {
      // A table does not exist, or is a materialized view without data.
      if (isServerError(error) && ["42P01", "55000"].includes(error.code)) return undefined;
      throw error;
    });
  const all = await tryToRead(tables);
  if (all !== undefined) return all;
  const rowsByTable = new Map<SchemaTable, Rows>();
  for (const table of tables) rowsByTable.set(table, (await tryToRead([table]))?.get(table) ?? []);
  return rowsByTable;
}

/**
 * Throws if an interleaving has created a table and inserted rows into it, because only the setup's tables are
 * compared.
 */
export async function assertNoNewRows(
  observer: ObserverClient,
  { relations }: RaceSchema,
): Promise<void> {
  const knownNames = new Set([...relations.values()].map(({ name }) => name));
  for (const { name, kind } of (await readRelations(observer)).values()) {
    if (kind !== "r" || knownNames.has(name)) continue;
    if ((await observer.query(`select from ${name} limit 1`)).rowCount === 0) continue;
    throw new RaceProblem(
      `A transaction creates and fills ${name}, but only the tables of the setup are compared with serial orders. Add a rule, or create the table in the setup.`,
    );
  }
}
