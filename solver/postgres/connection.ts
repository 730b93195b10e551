import { connectAsPsql, isDirect } from "@receipts/postgres/connect.ts";
import pg from "pg";
import { AdmissionError } from "./error.ts";
import { QueryFailure, type Session, sessionOn } from "./session.ts";

/** One connection at a time, opened on demand. */
export type Connection = {
  /** Returns the open session, or connects. Rejects with a `QueryFailure`. */
  readonly session: () => Promise<Session>;
  /** Disconnects, which rolls back an open transaction. The next `session` connects again. */
  readonly drop: () => Promise<void>;
};

export function connectionTo(url: string): Connection {
  if (!/^postgres(?:ql)?:\/\//.test(url)) {
    // The text is not repeated, because it may contain a password.
    const example = "postgres:///shop or postgres://user@host/shop";
    throw new AdmissionError("setup", `The database must be a URL such as ${example}.`);
  }
  let current: Opened | undefined;
  return {
    session: async () => {
      current ??= await connectAsPsql(url, open).catch((error: unknown) => {
        throw new QueryFailure(error);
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

type Opened = { readonly client: pg.Client; readonly session: Session };

async function open(connectionString: string): Promise<Opened> {
  const client = new pg.Client({
    connectionString,
    fallback_application_name: "yichus",
    connectionTimeoutMillis: connectTimeoutMs(connectionString),
    keepAlive: true,
    keepAliveInitialDelayMillis: 30_000,
    pipeline: true,
  });
  // Without a listener, losing an idle connection would crash the process. The next query fails instead.
  client.on("error", () => undefined);
  try {
    await client.connect();
    return { client, session: sessionOn(client, await isDirect(client)) };
  } catch (error) {
    // A client that failed before it had a socket never reports its end.
    client.end().catch(() => undefined);
    throw error;
  }
}

/** Reads libpq's setting, which the driver ignores. Zero means no timeout. */
function connectTimeoutMs(url: string): number {
  const seconds = /[?&]connect_timeout=(\d+)/.exec(url)?.[1] ?? process.env["PGCONNECT_TIMEOUT"];
  return Number(seconds) * 1000 || 0;
}
