import { expect, test } from "vitest";
import type { Database } from "./database.ts";
import { withRetries } from "./retry.ts";

/** Creates a retrying database that fails `times` times with the SQLSTATE `code`, and counts its attempts. */
function createFailingDatabase(
  failureCount: number,
  code: string,
): { readonly database: Database; runs: () => number } {
  let runs = 0;
  const database: Database = {
    transaction: async (_mode, work) => {
      runs += 1;
      if (runs <= failureCount) throw Object.assign(new Error("given up"), { code });
      return work({ query: async () => [], script: async () => undefined });
    },
    close: async () => undefined,
  };
  return { database: withRetries(database), runs: () => runs };
}

test.each([
  ["40001", 1, "done", 2],
  ["40P01", 9, "done", 10],
  ["40001", 10, "given up", 10],
  ["23514", 1, "given up", 1],
  ["57P01", 1, "given up", 1],
])(
  'a transaction that fails with SQLSTATE %s %i times ends as "%s" after %i attempts',
  async (state, failureCount, expected, runs) => {
    const failing = createFailingDatabase(failureCount, state);
    const outcome = await failing.database
      .transaction("append", async () => "done")
      .catch((error: Error) => error.message);
    expect([outcome, failing.runs()]).toEqual([expected, runs]);
  },
);
