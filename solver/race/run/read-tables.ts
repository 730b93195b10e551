import { RaceProblem } from "../problem.ts";
import { relationsOf, type Schema, type Table } from "./schema.ts";
import { asText, isFromServer, type Observer } from "./session.ts";

/** The rows of a table, in the server's text format. */
type Rows = readonly (readonly (string | null)[])[];

/** The rows of each table, in the order of the schema's tables. */
export type Tables = readonly Rows[];

/** Reads the committed rows of some tables in one round trip. */
export async function readRows(
  observer: Observer,
  tables: readonly Table[],
): Promise<ReadonlyMap<Table, Rows>> {
  if (tables.length === 0) return new Map();
  const text = tables.map(({ read }) => read).join(";");
  const answers: unknown = await observer.query({ text, rowMode: "array", types: asText });
  const found = Array.isArray(answers) ? answers : [answers];
  return new Map(tables.map((table, at) => [table, found[at].rows]));
}

/** Reads tables that a transaction may have dropped. Such a table has no rows. */
export async function readRemainingRows(
  observer: Observer,
  tables: readonly Table[],
): Promise<ReadonlyMap<Table, Rows>> {
  const found = new Map<Table, Rows>();
  for (const table of tables) {
    const read = await readRows(observer, [table]).catch((error: unknown) => {
      // The table is undefined, or is a materialized view without data.
      if (isFromServer(error) && ["42P01", "55000"].includes(error.code)) return undefined;
      throw error;
    });
    found.set(table, read?.get(table) ?? []);
  }
  return found;
}

/** Throws when an order has created a table and put rows into it, which no comparison would see. */
export async function refuseNewRows(observer: Observer, { relations }: Schema): Promise<void> {
  const known = new Set([...relations.values()].map(({ name }) => name));
  for (const { name, kind } of (await relationsOf(observer)).values()) {
    if (kind !== "r" || known.has(name)) continue;
    if ((await observer.query(`select from ${name} limit 1`)).rowCount === 0) continue;
    throw new RaceProblem(
      `A transaction creates and fills ${name}, but only the tables of the setup are compared with serial orders. Add a rule, or create the table in the setup.`,
    );
  }
}
