import { RaceProblem } from "../problem.ts";
import { asText, isFromServer } from "../run/session.ts";
import { Abandoned, type Call, type Connection } from "../run/side.ts";
import { fillMarks } from "./marks.ts";
import type { FileStatement, FileTransaction } from "./race-file.ts";

/** What a transaction has read: the first row of each answer, by column. */
export type Read = Readonly<Record<string, string | null>>;

/** The SQLSTATEs that allow a retry: serialization failure and deadlock. */
const retryable = ["40001", "40P01"];

/**
 * Returns a call that sends a transaction's statements, with its marks filled in. At the first error it rolls
 * back and stops, as psql does with ON_ERROR_STOP, unless it may retry.
 */
export function callOf({ name, retries, statements }: FileTransaction): Call {
  return {
    name,
    run: async (connect) => {
      const connection = await connect();
      for (let attempt = 0; ; attempt += 1) {
        try {
          return await attemptOf(statements, connection);
        } catch (error) {
          if (!isFromServer(error) || attempt >= retries || !retryable.includes(error.code)) {
            throw error;
          }
        }
      }
    },
  };
}

async function attemptOf(
  statements: readonly FileStatement[],
  connection: Connection,
): Promise<Read> {
  const read: Record<string, string | null> = {};
  try {
    for (const { text, line } of statements) {
      const result = await connection
        .query({ text: filled(text, line, read), types: asText })
        .catch((error: unknown) => refuseMistake(error, line));
      Object.assign(read, firstRow(result));
    }
    return read;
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
  return fillMarks(text, ({ column, isTight }) => {
    if (Object.hasOwn(read, column) || !isTight) return read[column];
    const known = Object.keys(read).join(", ") || "none";
    throw new RaceProblem(
      `no earlier statement read a column ${column} (columns read: ${known})`,
      line,
    );
  });
}

/** Returns the first row of a result, or nulls when it has no rows. */
function firstRow(result: unknown): Read {
  const last: unknown = Array.isArray(result) ? result.at(-1) : result;
  if (typeof last !== "object" || last === null || !("fields" in last) || !("rows" in last))
    return {};
  const { fields, rows } = last as {
    readonly fields: readonly { readonly name: string }[];
    readonly rows: readonly Read[];
  };
  return Object.fromEntries(fields.map(({ name }) => [name, rows[0]?.[name] ?? null]));
}
