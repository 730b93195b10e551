import { createRequire } from "node:module";
import { join } from "node:path";
import pg from "pg";

export type PgDriver = Pick<typeof pg, "Pool" | "Client" | "DatabaseError">;

/**
 * Returns the application's `pg` module, which may be a different copy from ours. The application tests against that
 * copy's classes with `instanceof`, and may have configured its type parsers.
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
