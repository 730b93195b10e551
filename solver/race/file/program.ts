import type pg from "pg";
import { RaceProblem } from "../problem.ts";
import { asText, isFromServer, type Observer } from "../run/session.ts";
import { Abandoned, type Call, type Connection } from "../run/side.ts";
import { fillMarks, findName, type Value } from "./marks.ts";
import type { FileTransaction } from "./race-file.ts";
import { controlOf } from "./statements.ts";

/** What a transaction has read: the first row of each answer, by column. */
export type Read = Readonly<Record<string, Value>>;

/** The names of types by oid, as a cast spells them. */
export type TypeNames = ReadonlyMap<number, string>;

/** The SQLSTATEs that allow a retry: serialization failure and deadlock. */
const retryable = ["40001", "40P01"];

/** Reads the names of the types that a constant can have. */
export async function readTypeNames(client: Observer): Promise<TypeNames> {
  // Without the modifier -1, `bpchar` would be named `character`, which means `character(1)`.
  const { rows } = await client.query<{ oid: number; name: string }>(
    "select oid, format_type(oid, -1) as name from pg_type where typtype <> 'p'",
  );
  return new Map(rows.map(({ oid, name }) => [oid, name]));
}

/**
 * Returns a call that sends a transaction's statements, with its marks filled in. At the first error it rolls
 * back and stops, as psql does with ON_ERROR_STOP, unless it may retry.
 */
export function callOf(transaction: FileTransaction, types: TypeNames): Call {
  const { name, retries } = transaction;
  return {
    name,
    run: async (connect) => {
      const connection = await connect();
      for (let attempt = 0; ; attempt += 1) {
        try {
          return await attemptOf(transaction, connection, types);
        } catch (error) {
          if (!isFromServer(error) || attempt >= retries || !retryable.includes(error.code)) {
            throw error;
          }
        }
      }
    },
  };
}

/** Returns the value of a column that was read. Throws when there is no such column. */
export function columnOf(read: Read, column: string, reader: string, line: number): Value {
  const name = findName(Object.keys(read), column);
  const value = name === undefined ? undefined : read[name];
  if (value !== undefined) return value;
  const known = Object.keys(read).join(", ") || "none";
  throw new RaceProblem(`${reader} read a column ${column} (columns read: ${known})`, line);
}

async function attemptOf(
  { name, statements }: FileTransaction,
  connection: Connection,
  types: TypeNames,
): Promise<Read> {
  let read: Read = {};
  try {
    for (const { text, line } of statements) {
      const result = await connection
        .query({ text: filled(text, line, read), types: asText })
        .catch((error: unknown) => refuseMistake(error, line));
      read = { ...read, ...firstRow(result, types) };
    }
    if (!connection.isInTransaction()) return read;
    throw new RaceProblem(
      `${name} leaves this transaction open; end it with commit or rollback`,
      statements.findLast((statement) => controlOf(statement) === "begin")?.line,
    );
  } catch (error) {
    const isOver = error instanceof Abandoned || error instanceof RaceProblem;
    if (connection.isInTransaction() && !isOver) await connection.query({ text: "rollback" });
    throw error;
  }
}

/** Rethrows an error; one of class 42, such as a syntax error, as a mistake in the file. */
function refuseMistake(error: unknown, line: number): never {
  if (isFromServer(error) && error.code.startsWith("42"))
    throw new RaceProblem(error.message, line);
  throw error;
}

function filled(text: string, line: number, read: Read): string {
  return fillMarks(text, ({ column, isTight }) =>
    isTight || Object.hasOwn(read, column)
      ? columnOf(read, column, "no earlier statement", line)
      : undefined,
  );
}

/** Returns the first row of a result, or nulls when it has no rows. */
function firstRow(result: unknown, types: TypeNames): Read {
  const last: unknown = Array.isArray(result) ? result.at(-1) : result;
  if (typeof last !== "object" || last === null || !("fields" in last) || !("rows" in last))
    return {};
  const { fields, rows } = last as pg.QueryResult<Record<string, string | null>>;
  return Object.fromEntries(
    fields.map(({ name, dataTypeID }) => [
      name,
      { text: rows[0]?.[name] ?? null, type: types.get(dataTypeID) },
    ]),
  );
}
