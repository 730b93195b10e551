import type { Database, TransactionMode } from "../store/database.ts";
import { getSqlState } from "../store/sql-state.ts";

/** Runs and commits a script. Returns `ok`, or the error's SQLSTATE and message. */
export async function tryScript(
  database: Database,
  mode: TransactionMode,
  sql: string,
): Promise<string> {
  try {
    await database.transaction(mode, (session) => session.script(sql));
    return "ok";
  } catch (error) {
    const state = getSqlState(error);
    if (state === undefined || !(error instanceof Error)) throw error;
    return `${state} ${error.message}`;
  }
}
