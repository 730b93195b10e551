import { randomInt } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import type pg from "pg";

/** The SQL files of pgledger (github.com/pgr0ss/pgledger), in the order in which it loads them. */
const sqlFiles = [
  "vendor/scoville-pgsql-ulid/ulid-to-uuid.sql",
  "vendor/scoville-pgsql-ulid/uuid-to-ulid.sql",
  "pgledger.sql",
];

/**
 * A group has three accounts, as it has three members in evenly. A transfer locks two of them, so two transfers conflict
 * exactly if they are in the same group, as two expenses do.
 */
const groupSize = 3;

/**
 * Installs pgledger from a checkout, and creates its accounts. Returns a function that transfers between two accounts
 * of a random group: one prepared call, without BEGIN and COMMIT.
 */
export async function installPgledger(
  checkout: string,
  pool: pg.Pool,
  groupCount: number,
): Promise<() => Promise<unknown>> {
  for (const file of sqlFiles) await pool.query(readFileSync(path.join(checkout, file), "utf8"));
  const { rows } = await pool.query<{ id: string }>(
    `select id from generate_series(1, ${groupCount * groupSize}) as n, pgledger_create_account('account ' || n, 'EUR')`,
  );
  return () => {
    const first = randomInt(groupCount) * groupSize;
    const from = randomInt(groupSize);
    const to = (from + 1) % groupSize;
    return pool.query({
      name: "transfer",
      text: "select id from pgledger_create_transfer($1, $2, 5)",
      values: [rows[first + from]?.id, rows[first + to]?.id],
    });
  };
}
