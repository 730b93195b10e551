import { join, type Ledger, open, orThrow } from "evenly";
import pg from "pg";

/** The connections of a running application: a pool for its own tables, and the ledger. */
export type App = { readonly pool: pg.Pool; readonly ledger: Ledger };

/** A request of a user whom the caller has authenticated. `seed` is the client's idempotency key. */
export type Request = App & { readonly user: string; readonly seed: string };

const ledgerOptions = { decimalMark: "." } as const;

/** Connects to a database that has a ledger and the tables of `schema.sql`. */
export async function openApp(url: string): Promise<App> {
  const ledger = orThrow(await open({ server: url, ...ledgerOptions }));
  const pool = new pg.Pool({ connectionString: url });
  // Without these listeners, `pg` ends the process if the server restarts. The affected query fails by itself.
  pool.on("error", () => undefined);
  pool.on("connect", (client) => client.on("error", () => undefined));
  return { pool, ledger };
}

export async function closeApp({ pool, ledger }: App): Promise<void> {
  await Promise.all([pool.end(), ledger.close()]);
}

/** Returns the options of a write. A seed is unique in the whole ledger, so each user gets their own. */
export function toWriteOptions({ user, seed }: Request) {
  return { at: new Date().toISOString(), seed: `${user} ${seed}` };
}

/** Runs `work` in one transaction with the ledger. If it throws, nothing is stored. */
export async function withTransaction<Value>(
  { pool }: App,
  work: (client: pg.PoolClient, ledger: Ledger) => Promise<Value>,
): Promise<Value> {
  const client = await pool.connect();
  try {
    await client.query("begin");
    const value = await work(client, await join(client, ledgerOptions));
    await client.query("commit");
    return value;
  } catch (error) {
    await client.query("rollback");
    throw error;
  } finally {
    client.release();
  }
}
