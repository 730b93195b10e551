import { type ClientClass, connectAsPsql, isDirect } from "@receipts/postgres/connect.ts";
import { ConnectionSettingsError } from "@receipts/postgres/parameters.ts";
import type pg from "pg";
import { AdmissionError } from "./error.ts";
import { createSession, QueryFailure, type QuerySession } from "./session.ts";

/** One connection at a time, opened on demand. */
export type DatabaseConnection = {
  /** Returns the open session, or connects. Rejects with a `QueryFailure`. */
  readonly session: () => Promise<QuerySession>;
  /** Disconnects, which rolls back an open transaction. The next `session` connects again. */
  readonly drop: () => Promise<void>;
};

export function createLazyConnection(url: string): DatabaseConnection {
  if (!/^postgres(?:ql)?:\/\//.test(url)) {
    // The message omits the URL, because it may contain a password.
    const example = "postgres:///shop or postgres://user@host/shop";
    throw new AdmissionError("setup", `The database must be a URL such as ${example}.`);
  }
  let current: OpenClient | undefined;
  return {
    session: async () => {
      current ??= await connectAsPsql(url, openClient).catch((error: unknown) => {
        if (!(error instanceof ConnectionSettingsError)) throw new QueryFailure(error);
        throw new AdmissionError("setup", `The database cannot be used: ${error.message}.`);
      });
      return current.session;
    },
    drop: async () => {
      const dropped = current;
      current = undefined;
      await dropped?.client.end();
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
    return { client, session: createSession(client, await isDirect(client)) };
  } catch (error) {
    // Not awaited, because a client that failed before it had a socket never finishes ending.
    client.end().catch(() => undefined);
    throw error;
  }
}
