import { type ClientClass, connectAsPsql, isDirectConnection } from "@receipts/postgres/connect.ts";
import type { SchemaListener } from "@receipts/postgres/connection-plan.ts";
import { ConnectionSettingsError } from "@receipts/postgres/parameters.ts";
import type pg from "pg";
import { AdmissionError } from "./error.ts";
import { createSession, QueryFailure, type QuerySession } from "./session.ts";
import type { TransactionClient } from "./types.ts";

/** A database connection that is opened on demand, and reopened after it has been closed. */
export type DatabaseConnection = {
  /** Returns the open session, or connects. Rejects with a `QueryFailure`. */
  readonly getSession: () => Promise<QuerySession>;
  /** Runs one of the user's statements on the open session. Rejects with a `QueryFailure`. */
  readonly queryAsUser: TransactionClient["query"];
  /** Disconnects, which rolls back any open transaction. The next call to `getSession` connects again. */
  readonly disconnect: () => Promise<void>;
};

export function createLazyConnection(
  url: string,
  onUnselectedSchema?: SchemaListener,
): DatabaseConnection {
  if (!/^postgres(?:ql)?:\/\//.test(url)) {
    // The message omits the URL, because it may contain a password.
    const example = "postgres:///shop or postgres://user@host/shop";
    throw new AdmissionError("setup", `The database must be a URL such as ${example}.`);
  }
  let current: OpenClient | undefined;
  return {
    getSession: async () => {
      current ??= await connectAsPsql(url, openClient, onUnselectedSchema).catch(
        (error: unknown) => {
          if (!(error instanceof ConnectionSettingsError)) throw new QueryFailure(error);
          throw new AdmissionError("setup", `The database cannot be used: ${error.message}.`);
        },
      );
      return current.session;
    },
    queryAsUser: async (text, values = []) => {
      if (current === undefined) throw new Error("the connection is closed");
      // The extended protocol accepts only one statement, so none can hide a COMMIT.
      const config = { text, values: [...values], queryMode: "extended" };
      const { rows, rowCount } = await current.client.query(config).catch((error: unknown) => {
        throw new QueryFailure(error, true);
      });
      return { rows, rowCount };
    },
    disconnect: async () => {
      const previous = current;
      current = undefined;
      await previous?.client.end();
    },
  };
}

type OpenClient = { readonly client: pg.Client; readonly session: QuerySession };

async function openClient(Client: ClientClass): Promise<OpenClient> {
  const client = new Client({
    fallback_application_name: "yichus",
    keepAlive: true,
    keepAliveInitialDelayMillis: 30_000,
    pipeline: true,
  });
  try {
    await client.connect();
    return { client, session: createSession(client, await isDirectConnection(client)) };
  } catch (error) {
    // Not awaited, because a client that failed before it had a socket never finishes ending.
    client.end().catch(() => undefined);
    throw error;
  }
}
