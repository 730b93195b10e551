import type { Database, Session } from "./database.ts";

/** Returns a database whose transactions are savepoints in an open transaction, under that transaction's role. */
export function within(session: Session): Database {
  let parts = 0;
  return {
    transaction: async (_mode, work) => {
      parts += 1;
      const part = `evenly_${parts}`;
      await session.script(`savepoint ${part}`);
      try {
        const result = await work(session);
        await session.script(`release savepoint ${part}`);
        return result;
      } catch (error) {
        await session.script(`rollback to savepoint ${part}; release savepoint ${part}`);
        throw error;
      }
    },
    close: async () => undefined,
  };
}
