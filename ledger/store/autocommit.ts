import type { Database, Session } from "./database.ts";

/**
 * Returns a session with the application role, in which each call is its own transaction. On a direct connection to a
 * server, a query then takes one round trip.
 */
export function createAutocommitSession(
  database: Database,
  { isUnprepared = false } = {},
): Session {
  return {
    query: (sql, parameters) =>
      database.transaction("append", (session) => session.query(sql, parameters), {
        isOneQuery: true,
        isUnprepared,
      }),
    script: (sql) => database.transaction("append", (session) => session.script(sql)),
  };
}
