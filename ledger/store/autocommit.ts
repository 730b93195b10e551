import type { Database, Session } from "./database.ts";

/**
 * Returns a session of the application in which each call is a whole transaction. On a direct connection to a
 * server, a query then takes one round trip.
 */
export function autocommit(database: Database): Session {
  return {
    query: (sql, parameters) =>
      database.transaction("append", (session) => session.query(sql, parameters), {
        isOneQuery: true,
      }),
    script: (sql) => database.transaction("append", (session) => session.script(sql)),
  };
}
