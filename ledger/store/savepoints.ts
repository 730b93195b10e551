import type { Database, Session } from "./database.ts";

/** Returns a database whose transactions are savepoints in an open transaction, under that transaction's role. */
export function withinTransaction(session: Session): Database {
  let savepointCount = 0;
  return {
    transaction: async (_mode, work) => {
      savepointCount += 1;
      const savepoint = `evenly_${savepointCount}`;
      await session.script(`savepoint ${savepoint}`);
      try {
        const result = await work(session);
        await session.script(`release savepoint ${savepoint}`);
        return result;
      } catch (error) {
        await session.script(`rollback to savepoint ${savepoint}; release savepoint ${savepoint}`);
        throw error;
      }
    },
    close: async () => undefined,
  };
}
