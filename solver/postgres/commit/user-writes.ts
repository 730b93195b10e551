import type pg from "pg";
import type { DatabaseConnection } from "../connection.ts";
import { AdmissionError } from "../error.ts";
import { QueryFailure, type QuerySession, type SqlStatement } from "../session.ts";
import { quoteIdentifier } from "../table/catalog.ts";
import type { BalanceTable } from "../table/table.ts";
import type { AdmittedOperation, TransactionClient, WriteCallback } from "../types.ts";

/** The user's own writes, which run in a batch's transaction after the balances have changed. */
export type UserWrites = {
  /** The `writes` of the JSON rules, each preceded by the definition of `admitted`. */
  readonly statements: readonly string[];
  readonly callback: WriteCallback | undefined;
};

/** Matches the spaces and comments before a keyword. */
const blank = String.raw`(?:\s|--[^\n]*\n|/\*(?:[^*]|\*(?!/))*\*/)*`;
const withPattern = new RegExp(String.raw`^${blank}with\b(?:${blank}(recursive)\b)?`, "i");
const transactionControlPattern = new RegExp(
  String.raw`^(?:${blank};)*${blank}(?:abort|begin|commit|end|rollback|start|prepare\s+transaction)\b`,
  "i",
);

/** Defines `admitted` for each statement, and has the server check it without running it. */
export async function prepareUserWrites(
  session: QuerySession,
  table: BalanceTable,
  writes: readonly string[],
): Promise<readonly string[]> {
  const statements = writes.map((text) => {
    const match = withPattern.exec(text);
    const rest = match === null ? text : `, ${text.slice(match[0].length)}`;
    return `with ${match?.[1] ?? ""} ${defineAdmitted(table)}\n${rest}`;
  });
  for (const [index, text] of statements.entries()) {
    await session({ text: `explain ${text}`, values: ["[]"] }).catch((error: unknown) => {
      if (!(error instanceof QueryFailure) || error.sqlState === undefined) throw error;
      throw new AdmissionError(
        "setup",
        `The rules' statement at /writes/${index} cannot be run: ${error.message}. It must be one insert, update, delete or select, and can read admitted (${listColumns(
          table,
        )
          .map(([name]) => name)
          .join(", ")}).`,
      );
    });
  }
  return statements;
}

/** Returns the name and type of each column of `admitted`, in the order of `toLegRows`. */
function listColumns({ keyColumns, balance }: BalanceTable) {
  const amountType = balance.type === "numeric" ? "numeric" : "bigint";
  return [
    ["ordinal", "integer"],
    ["operation_id", "text"],
    ["operation", "text"],
    ["input", "jsonb"],
    ["leg", "integer"],
    ["delta", amountType],
    ["balance_before", amountType],
    ["balance_after", amountType],
    ...keyColumns.map(({ name, cast }) => [quoteIdentifier(name), cast] as const),
  ] as const;
}

function defineAdmitted(table: BalanceTable): string {
  const columns = listColumns(table).map(
    ([name, type], index) => `(leg ->> ${index})::${type} as ${name}`,
  );
  return `admitted as (select ${columns.join(", ")} from jsonb_array_elements($1::jsonb) as legs (leg))`;
}

function toLegRows(operations: readonly AdmittedOperation[]): readonly unknown[] {
  return operations.flatMap(({ id, operation, input, legs }, index) => {
    const fields = [index + 1, id, operation, JSON.stringify(input)];
    return legs.map(({ keyParts, delta, before, after }, leg) => [
      ...fields,
      ...[leg + 1, delta, before, after],
      ...keyParts,
    ]);
  });
}

/** Runs the statements and then the callback. Rejects if any of them fails. */
export async function runUserWrites(
  { session, connection }: { session: QuerySession; connection: DatabaseConnection },
  { statements, callback }: UserWrites,
  operations: readonly AdmittedOperation[],
): Promise<void> {
  if (statements.length > 0) {
    const values = [JSON.stringify(toLegRows(operations))];
    const writes = statements.map((text): SqlStatement => ({ text, values, isUserCode: true }));
    await session(...writes).catch((error: unknown) => {
      throw explainEmptyNotes(error, operations);
    });
  }
  if (callback !== undefined) await runCallback(connection, callback, operations);
}

/** Names the empty fields of the input if a write failed to cast an empty string. Returns any other error unchanged. */
function explainEmptyNotes(error: unknown, operations: readonly AdmittedOperation[]): unknown {
  const isEmptyCast =
    error instanceof QueryFailure &&
    error.sqlState?.startsWith("22") &&
    error.message.includes('""');
  const fields = operations.flatMap(({ input }) => Object.entries(input ?? {}));
  const names = [...new Set(fields.filter(([, value]) => value === "").map(([name]) => name))];
  if (!isEmptyCast || names.length === 0) return error;
  return new AdmissionError(
    "operation",
    `PostgreSQL rejected the write: ${error.message}. The input has no value for ${names.join(", ")}. Pass one, or read an optional note as nullif(input ->> '${names[0]}', '').`,
    { cause: error.cause },
  );
}

async function runCallback(
  connection: DatabaseConnection,
  callback: WriteCallback,
  operations: readonly AdmittedOperation[],
): Promise<void> {
  const failures: unknown[] = [];
  const pending: Promise<unknown>[] = [];
  let isOpen = true;
  const runQuery: TransactionClient["query"] = async (query, values) => {
    if (!isOpen) throw new Error("the transaction has ended; await each query within `write`");
    return connection.queryAsUser(toQueryConfig(query, values));
  };
  const query: TransactionClient["query"] = (text, values) => {
    const result = runQuery(text, values);
    // A failed statement aborts the transaction, even if the callback catches its error or does not await it.
    if (isOpen) pending.push(result.catch((error: unknown) => failures.push(error)));
    return result;
  };
  try {
    await callback(operations, { query });
  } catch (error) {
    failures.push(error);
  }
  isOpen = false;
  await Promise.all(pending);
  if (failures.length === 0) return;
  const [cause] = failures;
  if (cause instanceof QueryFailure) throw cause;
  const reason = cause instanceof Error ? cause.message : String(cause);
  throw new AdmissionError("operation", `Your write failed: ${reason}.`, { cause });
}

/** Checks the arguments of `client.query`, and returns them in the driver's form. */
function toQueryConfig(...[query, given]: Parameters<TransactionClient["query"]>): pg.QueryConfig {
  const config: Exclude<typeof query, string> = typeof query === "string" ? { text: query } : query;
  const { text, values: own, rowMode, types } = config;
  const values = given ?? own ?? [];
  if (
    typeof text !== "string" ||
    !Array.isArray(values) ||
    "submit" in config ||
    "callback" in config
  )
    throw new Error(
      "call client.query with a string or { text }, and an array of values; cursors and callbacks are not supported",
    );
  if (transactionControlPattern.test(text))
    throw new Error("yichus begins and ends the transaction; throw an error to roll it back");
  // The driver would report a value that it cannot serialize like a lost connection.
  for (const value of values.flat()) if (typeof value === "object") JSON.stringify(value);
  return { text, values: [...values], rowMode, types } as pg.QueryConfig;
}
