import type { RandomBits } from "../journal/uuidv7.ts";
import type { Database, Session } from "../store/database.ts";
import { sqlStateOf } from "../store/sql-state.ts";

/** A fault that strikes a ledger's clients intermittently until it is lifted. */
export type Fault = {
  /** Wraps the ledger with the fault. The random bits decide when it strikes. */
  readonly befall: (ledger: Database, random: RandomBits) => Database;
  /** By how many milliseconds everybody's clock goes on after a round of the relay; may be negative. */
  readonly step?: (random: RandomBits) => number;
  /** How many messengers deliver events again, too early or not at all; 2 when left out. */
  readonly messengers?: number;
  /** How often it struck until now; when left out, with each event that comes at the wrong time. */
  readonly struck?: () => number;
  /** Ends it. When the promise is fulfilled, everything works. */
  readonly lift: () => Promise<void>;
};

/** Thrown in place of what a process would have done next. */
export class Crash extends Error {}

/** Beside classes of SQLSTATE: what a driver says of a connection that is gone or that it cannot make. */
const GONE = /^(?:ECONNREFUSED|ECONNRESET|EPIPE|ENOENT)$/;

/**
 * Returns whether an error is a symptom of an injected fault: a failed connection (class 08), exhausted
 * resources (53), a shutdown or intervention (57), or a system error (58). The caller cannot know whether its
 * work was committed.
 */
export function isFelt(error: unknown): boolean {
  if (error instanceof Crash) return true;
  if (!(error instanceof Error)) return false;
  if (/^(?:08|53|57|58)/.test(sqlStateOf(error) ?? "")) return true;
  const code = "code" in error ? String(error.code) : "";
  return GONE.test(code) || /^Connection terminated|Client has encountered/.test(error.message);
}

/**
 * Wraps a database so that one in eight transactions is struck before a statement or COMMIT, and one in eight
 * just after COMMIT.
 */
export function struckBetween(
  database: Database,
  random: RandomBits,
  strike: {
    readonly within: (session: Session) => Promise<void>;
    readonly after: () => Promise<void>;
  },
): Database {
  return {
    transaction: async (mode, work) => {
      const fate = Number(random(3));
      let left = fate === 0 ? Number(random(3)) : Number.POSITIVE_INFINITY;
      const result = await database.transaction(mode, async (session) => {
        const next = async () => {
          left -= 1;
          if (left === -1) await strike.within(session);
        };
        const answer = await work({
          query: async (sql, parameters) => {
            await next();
            return session.query(sql, parameters);
          },
          script: async (sql) => {
            await next();
            return session.script(sql);
          },
        });
        await next();
        return answer;
      });
      if (fate === 1) await strike.after();
      return result;
    },
    close: () => database.close(),
  };
}

/** Clients that stop between two statements, or that hear nothing of a COMMIT; nothing else happens. */
export const stopping = (): Fault => dying(async () => undefined);

/** Like `stopping`, but the server ends the connections. */
export const disconnecting = (): Fault => dying(endConnection);

/** Has the server end a session's connection. Throws when the connection lives on. */
async function endConnection(session: Session): Promise<void> {
  try {
    // The application's role may not end a connection of another login.
    await session.script("set local role none; select pg_terminate_backend(pg_backend_pid())");
  } catch (error) {
    if (isFelt(error)) return;
    throw error;
  }
  throw new Error("the server did not end the connection");
}

function dying(end: (session: Session) => Promise<void>): Fault {
  let struck = 0;
  const die = (moment: string) => {
    struck += 1;
    throw new Crash(moment);
  };
  return {
    befall: (ledger, random) =>
      struckBetween(ledger, random, {
        within: async (session) => {
          await end(session);
          die("between two statements");
        },
        after: async () => die("after COMMIT"),
      }),
    struck: () => struck,
    lift: async () => undefined,
  };
}
