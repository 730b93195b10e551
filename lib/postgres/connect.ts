import { existsSync } from "node:fs";
import { homedir, userInfo } from "node:os";
import { addressesFor, wantsNoTls } from "./server-address.ts";

/** Reads a URL as psql does and calls `open` with each driver address in turn: with TLS, then without. */
export async function connectAsPsql<Connected>(
  url: string,
  open: (connectionString: string) => Promise<Connected>,
): Promise<Connected> {
  const [first = url, second] = addressesFor(url, {
    environment: process.env,
    exists: existsSync,
    home: homedir(),
    user: () => userInfo().username,
  });
  try {
    return await open(first);
  } catch (error) {
    if (second === undefined || !wantsNoTls(error)) throw error;
    return open(second);
  }
}

/** The part of a `pg` client that `isDirect` uses. */
type Client = {
  readonly query: (text: string) => Promise<{ readonly rows: readonly { pid?: unknown }[] }>;
};

/**
 * Returns whether the connection keeps one backend, so that prepared statements can be used. A pooler's
 * greeting has a process id that is not the backend's.
 */
export async function isDirect(client: Client): Promise<boolean> {
  const { rows } = await client.query("select pg_backend_pid() as pid");
  return "processID" in client && client.processID === rows[0]?.pid;
}
