import { readFileSync } from "node:fs";
import path from "node:path";
import { createBarePool } from "../../ledger/testing/bare-pool.ts";
import { randomBelow } from "./drafts.ts";

/** The SQL files of pgledger (github.com/pgr0ss/pgledger), in the order in which it loads them. */
const sqlFiles = [
  "vendor/scoville-pgsql-ulid/ulid-to-uuid.sql",
  "vendor/scoville-pgsql-ulid/uuid-to-ulid.sql",
  "pgledger.sql",
];

/** The number of accounts in pgledger's own low-contention benchmark. */
const accountCount = 50;

export type Pgledger = {
  /** Transfers between two random accounts: one prepared call, without BEGIN and COMMIT. */
  readonly transfer: () => Promise<unknown>;
  readonly close: () => Promise<void>;
};

/** Installs pgledger from a checkout into a database, and connects to it with the plain `pg` driver. */
export async function openPgledger(checkout: string, url: string): Promise<Pgledger> {
  const scripts = sqlFiles.map((file) => readFileSync(path.join(checkout, file), "utf8"));
  const pool = createBarePool(url);
  for (const script of scripts) await pool.query(script);
  const { rows } = await pool.query<{ id: string }>(
    `select id from generate_series(1, ${accountCount}) as n, pgledger_create_account('account ' || n, 'EUR')`,
  );
  return {
    transfer: () => {
      const from = randomBelow(accountCount);
      const to = (from + 1 + randomBelow(accountCount - 1)) % accountCount;
      return pool.query({
        name: "transfer",
        text: "select id from pgledger_create_transfer($1, $2, 5)",
        values: [rows[from]?.id, rows[to]?.id],
      });
    },
    close: () => pool.end(),
  };
}
