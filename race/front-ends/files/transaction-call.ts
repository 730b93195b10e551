import type pg from "pg";
import { RaceProblem } from "../../common/problem.ts";
import { isServerError, type ObserverClient, textTypeParsers } from "../../database/session.ts";
import { AbandonedError, type CallConnection, type RaceCall } from "../../scheduler/participant.ts";
import {
  addCastHints,
  type ColumnValues,
  fillPlaceholders,
  getColumnValue,
  type PlaceholderResolver,
} from "../../sql/placeholders.ts";
import type { FileTransaction } from "./parse-file.ts";

/** Maps each type's oid to its name, as it is written in a cast. */
export type TypeNames = ReadonlyMap<number, string>;

/** The SQLSTATEs that allow a retry: serialization failure and deadlock. */
const retryableCodes = ["40001", "40P01"];

/** Reads the names of all types that a SQL literal can be cast to. */
export async function readTypeNames(client: ObserverClient): Promise<TypeNames> {
  // Without the modifier -1, `bpchar` would be named `character`, which means `character(1)`.
  const { rows } = await client.query<{ oid: number; name: string }>(
    "select oid, format_type(oid, -1) as name from pg_type where typtype <> 'p'",
  );
  return new Map(rows.map(({ oid, name }) => [oid, name]));
}

/**
 * Creates a race participant that sends a transaction's statements with their placeholders filled in. At the first
 * error it rolls back and stops, as psql does with ON_ERROR_STOP, unless the error is retryable and the transaction
 * has retries left. `startRun` returns the function that receives each statement of a run with its line.
 */
export function createTransactionCall(
  transaction: FileTransaction,
  types: TypeNames,
  startRun: () => (sql: string, line: number) => void,
): RaceCall {
  const { name, retries } = transaction;
  return {
    name,
    run: async (connect, { transact }) => {
      const connection = await connect();
      const recordLine = startRun();
      for (let attempt = 0; ; attempt += 1) {
        try {
          return await transact(() =>
            attemptTransaction(transaction, connection, types, recordLine),
          );
        } catch (error) {
          if (!isServerError(error) || attempt >= retries || !retryableCodes.includes(error.code)) {
            throw error;
          }
        }
      }
    },
  };
}

async function attemptTransaction(
  { name, statements }: FileTransaction,
  connection: CallConnection,
  types: TypeNames,
  recordLine: (sql: string, line: number) => void,
): Promise<ColumnValues> {
  let values: ColumnValues = {};
  try {
    for (const { text, line } of statements) {
      const resolve = createResolver(values, line);
      const sql = fillPlaceholders(text, resolve);
      recordLine(sql, line);
      const result = await connection
        .query({ text: sql, types: textTypeParsers })
        .catch((error: unknown) => {
          // An error in SQLSTATE class 42, such as a syntax error, is a mistake in the race file.
          if (!isServerError(error) || !error.code.startsWith("42")) throw error;
          throw new RaceProblem(addCastHints(error, text, resolve), line);
        });
      values = { ...values, ...getFirstRow(result, types) };
    }
    if (!connection.isInTransaction()) return values;
    throw new RaceProblem(
      `${name} leaves this transaction open; end it with commit or rollback`,
      statements.findLast(({ command }) => command === "begin")?.line,
    );
  } catch (error) {
    const isAborted = error instanceof AbandonedError || error instanceof RaceProblem;
    if (connection.isInTransaction() && !isAborted) await connection.query({ text: "rollback" });
    throw error;
  }
}

function createResolver(values: ColumnValues, line: number): PlaceholderResolver {
  return ({ column, isSampleAdjacent }) =>
    isSampleAdjacent || Object.hasOwn(values, column)
      ? getColumnValue(values, column, "no earlier statement", line)
      : undefined;
}

/** Returns the first row of a result by column name. If the result has no rows, every column is null. */
function getFirstRow(result: unknown, types: TypeNames): ColumnValues {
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
