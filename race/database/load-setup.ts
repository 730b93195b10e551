import pg from "pg";
import { RaceProblem } from "../common/problem.ts";
import { isCommand } from "../sql/command.ts";
import type { ScriptStatement } from "../sql/script.ts";
import { getSettingName } from "../sql/settings.ts";
import { connect, type DatabaseAddress, getLineNumber, isServerError } from "./session.ts";

/**
 * Runs a setup script, which may be the output of pg_dump. Throws a `RaceProblem` with the line of the statement that
 * fails.
 *
 * The statements share one transaction, so that deferred constraints can span them. If a statement fails inside the
 * transaction, as CREATE INDEX CONCURRENTLY does, the transaction is committed and the statement is retried on its
 * own.
 */
export async function loadSetup(
  address: DatabaseAddress,
  statements: readonly ScriptStatement[],
): Promise<void> {
  const last = statements.at(-1);
  if (last === undefined) return;
  const client = await connect(address);
  try {
    await client.query("begin");
    for (const statement of statements) {
      await runStatement(client, statement).catch((error: unknown) =>
        throwSetupError(error, statement),
      );
    }
    await client.query("commit").catch((error: unknown) => throwSetupError(error, last));
  } finally {
    await client.end();
  }
}

async function runStatement(client: pg.Client, statement: ScriptStatement): Promise<void> {
  const { command, text } = statement;
  // pg_dump 17 sets this parameter, which older servers do not have.
  if (command === "set" && getSettingName(text) === "transaction_timeout") return;
  if (command === "begin") {
    await client.query(`commit; ${text}`);
  } else if (isCommand(command, "commit", "rollback", "savepoint", "release", "rollback to")) {
    await client.query(`${text}; begin`);
  } else if (!(await trySendInSavepoint(client, statement))) {
    await client.query("commit");
    await sendAndCreateMissingRoles(client, statement);
    await client.query("begin");
  }
}

async function trySendInSavepoint(client: pg.Client, statement: ScriptStatement): Promise<boolean> {
  await client.query("savepoint yichus_setup");
  try {
    await send(client, statement);
  } catch (error) {
    if (!isServerError(error)) throw error;
    await client.query("rollback to yichus_setup");
    return false;
  }
  await client.query("release yichus_setup");
  return true;
}

/**
 * Sends a statement, and creates any missing roles that it refers to. A dump names its owners and grantees, but does
 * not create them.
 */
async function sendAndCreateMissingRoles(
  client: pg.Client,
  statement: ScriptStatement,
): Promise<void> {
  const mayNameRole = isCommand(statement.command, "alter", "create", "grant", "revoke", "set");
  const createdRoles = new Set<string>();
  for (;;) {
    try {
      return await send(client, statement);
    } catch (error) {
      const role = isServerError(error) && /^role "(.*)" does not exist$/s.exec(error.message)?.[1];
      if (!role || !mayNameRole || createdRoles.has(role)) throw error;
      createdRoles.add(role);
      await client.query(`create role ${pg.escapeIdentifier(role)}`);
    }
  }
}

/** The internal connection object that `pg` passes to a query when the server asks for COPY data. */
type CopyConnection = {
  readonly sendCopyFromChunk: (chunk: Buffer) => void;
  readonly endCopyFrom: () => void;
};

function send(client: pg.Client, { text, copyData = "" }: ScriptStatement): Promise<void> {
  return new Promise((resolve, reject) => {
    const query = Object.assign(new pg.Query(text), {
      callback: (error: unknown) => (error ? reject(error) : resolve()),
      handleCopyInResponse: (connection: CopyConnection) => {
        connection.sendCopyFromChunk(Buffer.from(copyData));
        connection.endCopyFrom();
      },
    });
    client.query(query);
  });
}

function throwSetupError(error: unknown, { text, line, copyData }: ScriptStatement): never {
  if (!isServerError(error)) throw error;
  const errorContext = copyData === undefined ? "" : String(Reflect.get(error, "where"));
  const row = /^COPY .*?, line (\d+)/m.exec(errorContext)?.[1];
  const position = row === undefined ? (error.position ?? "1") : String(text.length + 1);
  throw new RaceProblem(error.message, line + getLineNumber(text, position) - 1 + Number(row ?? 0));
}
