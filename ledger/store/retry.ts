import type { Database } from "./database.ts";
import { SQL_STATE, sqlStateOf } from "./sql-state.ts";

/** The most attempts at one transaction. */
const RUNS_MAX = 10;

/**
 * Wraps a database to retry a transaction after a serialization failure (40001), a deadlock (40P01) or a stale
 * prepared statement (0A000). The work's effects outside its session must be safe to repeat.
 */
export function retrying(database: Database): Database {
  return {
    transaction: async (mode, work, hints) => {
      for (let run = 1; ; run += 1) {
        try {
          return await database.transaction(mode, work, hints);
        } catch (error) {
          if (run === RUNS_MAX || !isTransient(error)) throw error;
        }
      }
    },
    close: () => database.close(),
  };
}

function isTransient(error: unknown): boolean {
  const state = sqlStateOf(error);
  return (
    state === SQL_STATE.serialization ||
    state === SQL_STATE.deadlock ||
    state === SQL_STATE.stalePlan
  );
}
