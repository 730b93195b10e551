import { createRequire } from "node:module";
import { join } from "node:path";
import pg from "pg";

/**
 * Returns the type parsers of the application's `pg`, which may be another copy than ours and may be
 * configured, for example to parse `bigint` as a number.
 */
export function applicationTypes(): pg.CustomTypesConfig {
  try {
    const driver: unknown = createRequire(join(process.cwd(), "package.json"))("pg");
    if (typeof driver === "object" && driver !== null && "types" in driver) {
      return driver.types as pg.CustomTypesConfig;
    }
  } catch {
    // The application uses another driver, or its query builder brings one.
  }
  return pg.types;
}
