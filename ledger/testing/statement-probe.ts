import type pg from "pg";
import type { Database } from "../store/database.ts";

/** The statements of one call. */
type Observation = {
  readonly sent: string[];
  /** The length of the longest chain of statements in which each was sent after the reply to the one before. */
  trips: number;
  /** The statement that was replaced by a failing one. */
  failed?: string;
  error?: unknown;
};

/** Records the statements that a connection sends, and can make the server reject one of them. */
export type StatementProbe = {
  /** Intercepts all statements of a client, including BEGIN and COMMIT. */
  readonly attach: (client: pg.ClientBase) => void;
  /** Intercepts the statements within the transactions of a database that has no `pg` client. */
  readonly wrap: (database: Database) => Database;
  /** Observes a call. The statement at the index `failAt` divides by zero instead. */
  readonly run: (call: () => Promise<unknown>, failAt?: number) => Promise<Observation>;
};

export function createStatementProbe(): StatementProbe {
  let current: { readonly observation: Observation; readonly failAt: number } | undefined;
  const intercept = async <Reply>(
    sql: string,
    send: () => Promise<Reply>,
    sendInstead: (sql: string) => Promise<Reply>,
  ): Promise<Reply> => {
    if (current === undefined) return send();
    const { observation, failAt } = current;
    const fails = observation.sent.push(sql.trim()) - 1 === failAt;
    if (fails) observation.failed = sql;
    const trip = observation.trips + 1;
    try {
      return await (fails ? sendInstead("select 1 / 0") : send());
    } finally {
      observation.trips = Math.max(observation.trips, trip);
    }
  };
  return {
    attach: (client) => {
      const send: (query: string | pg.QueryConfig) => Promise<unknown> = client.query.bind(client);
      Object.assign(client, {
        query: (query: string | pg.QueryConfig) =>
          intercept(typeof query === "string" ? query : query.text, () => send(query), send),
      });
    },
    wrap: (database) => ({
      ...database,
      transaction: (mode, work) =>
        database.transaction(mode, ({ query, script }) =>
          work({
            query: (sql, parameters) => intercept(sql, () => query(sql, parameters), query),
            script: (sql) => intercept(sql, () => script(sql), script),
          }),
        ),
    }),
    run: async (call, failAt = -1) => {
      const observation: Observation = { sent: [], trips: 0 };
      current = { observation, failAt };
      await call().catch((error: unknown) => {
        observation.error = error;
      });
      current = undefined;
      return observation;
    },
  };
}
