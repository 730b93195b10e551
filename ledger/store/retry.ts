import type { Database } from "./database.ts";
import { getSqlState, SQL_STATE } from "./sql-state.ts";

/** The maximum number of attempts at one transaction. */
const MAX_ATTEMPTS = 10;

/**
 * Wraps a database so that it retries a transaction after a serialization failure (40001), a deadlock (40P01) or a
 * stale prepared statement (0A000). Any side effects that the callback has outside the database must be safe to
 * repeat.
 */
export function withRetries(database: Database): Database {
  return {
    ...database,
    transaction: async (mode, work, hints) => {
      for (let attemptNumber = 1; ; attemptNumber += 1) {
        try {
          return await database.transaction(mode, work, hints);
        } catch (error) {
          if (attemptNumber === MAX_ATTEMPTS || !isTransient(error)) throw error;
        }
      }
    },
    close: () => database.close(),
  };
}

function isTransient(error: unknown): boolean {
  const state = getSqlState(error);
  return (
    state === SQL_STATE.serialization ||
    state === SQL_STATE.deadlock ||
    state === SQL_STATE.stalePlan
  );
}
