import { createRequire } from "node:module";
import { join } from "node:path";
import pg from "pg";

export type PgDriver = Pick<typeof pg, "Pool" | "Client" | "DatabaseError">;

/**
 * Returns the application's `pg`, which may be another copy than ours. Its classes are the ones that the
 * application tests with `instanceof`, and its type parsers may be configured.
 */
export function loadApplicationDriver(): PgDriver {
  try {
    const driver: unknown = createRequire(join(process.cwd(), "package.json"))("pg");
    if (typeof driver === "object" && driver !== null && "Pool" in driver && "Client" in driver) {
      return driver as PgDriver;
    }
  } catch {
    // The application uses another driver, or its query builder brings one.
  }
  return pg;
}
