import type { PGlite } from "@electric-sql/pglite";
import { SQL_STATE } from "../sql-state.ts";

/** The functions through which PGlite runs a statement, recovers from its exception, answers it, and shuts down. */
const entryPoints = [
  "_PostgresMainLoopOnce",
  "stackRestore",
  "_PostgresSendReadyForQueryIfNecessary",
  "_pgl_run_atexit_funcs",
];

/**
 * Makes the current and all later statements fail once PostgreSQL aborts, as it does if it cannot write or flush its
 * log. PGlite would ignore the abort and continue, and then wait forever for a lock that the aborted code holds.
 */
export function stopOnPanic({ Module: engine }: PGlite): void {
  Reflect.set(engine, "onAbort", () => {
    for (const name of entryPoints) Reflect.set(engine, name, throwStopped);
  });
}

function throwStopped(): never {
  const message = "the local database stopped, and its last write may or may not be stored";
  throw Object.assign(new Error(message), { code: SQL_STATE.engineStopped });
}
