import type { Database } from "./database.ts";

/** Runs a task after all earlier ones have ended. */
export type Queue = <Value>(task: () => Promise<Value>) => Promise<Value>;

const lastTasks = new WeakMap<object, Promise<unknown>>();

/** Returns the queue of a connection, on which savepoints must not overlap. */
export function getQueue(connection: object): Queue {
  return (task) => {
    const result = (lastTasks.get(connection) ?? Promise.resolve()).then(task, task);
    lastTasks.set(connection, result);
    return result;
  };
}

/** Wraps a database so that each transaction is a task of the queue. */
export function queueTransactions(database: Database, queue: Queue): Database {
  return {
    transaction: (mode, work, hints) => queue(() => database.transaction(mode, work, hints)),
    close: () => database.close(),
  };
}
