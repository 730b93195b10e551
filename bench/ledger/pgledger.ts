import { readFileSync } from "node:fs";
import path from "node:path";
import { createBarePool } from "../../ledger/testing/bare-pool.ts";
import { groupCount, randomBelow } from "./drafts.ts";

/** The SQL files of pgledger (github.com/pgr0ss/pgledger), in the order in which it loads them. */
const sqlFiles = [
  "vendor/scoville-pgsql-ulid/ulid-to-uuid.sql",
  "vendor/scoville-pgsql-ulid/uuid-to-ulid.sql",
  "pgledger.sql",
];

/**
 * A group has three accounts, as it has three members in evenly. A transfer locks two of them, so two transfers conflict
 * exactly if they are in the same group, as two appends do.
 */
const groupSize = 3;

export type Pgledger = {
  /** Transfers between two accounts of a random group: one prepared call, without BEGIN and COMMIT. */
  readonly transfer: () => Promise<unknown>;
  readonly close: () => Promise<void>;
};

/** Installs pgledger from a checkout into a database, and connects to it with the plain `pg` driver. */
export async function openPgledger(checkout: string, url: string): Promise<Pgledger> {
  const scripts = sqlFiles.map((file) => readFileSync(path.join(checkout, file), "utf8"));
  const pool = createBarePool(url);
  for (const script of scripts) await pool.query(script);
  const { rows } = await pool.query<{ id: string }>(
    `select id from generate_series(1, ${groupCount * groupSize}) as n, pgledger_create_account('account ' || n, 'EUR')`,
  );
  return {
    transfer: () => {
      const first = randomBelow(groupCount) * groupSize;
      const from = randomBelow(groupSize);
      const to = (from + 1) % groupSize;
      return pool.query({
        name: "transfer",
        text: "select id from pgledger_create_transfer($1, $2, 5)",
        values: [rows[first + from]?.id, rows[first + to]?.id],
      });
    },
    close: () => pool.end(),
  };
}
