import { createRequire } from "node:module";
import { join } from "node:path";
import pg from "pg";

export type PgDriver = Pick<typeof pg, "Pool" | "Client" | "DatabaseError">;

/**
 * Returns the application's `pg` module, which may be a different copy from ours. That copy is needed because the
 * application uses `instanceof` with its classes, and may have configured its type parsers.
 */
export function loadApplicationDriver(): PgDriver {
  try {
    const driver: unknown = createRequire(join(process.cwd(), "package.json"))("pg");
    if (typeof driver === "object" && driver !== null && "Pool" in driver && "Client" in driver) {
      return driver as PgDriver;
    }
  } catch {
    // The application has no `pg` of its own: it uses another driver, or its query builder bundles one.
  }
  return pg;
}
