import type { RandomBits } from "../journal/uuidv7.ts";
import type { Database, Session } from "../store/database.ts";
import { ConnectionError, getSqlState } from "../store/sql-state.ts";

/** An injected fault, which affects a ledger's clients intermittently until `lift` removes it. */
export type Fault = {
  /** Wraps the ledger with the fault. The random bits decide when it is injected. */
  readonly inject: (ledger: Database, random: RandomBits) => Database;
  /** Returns how many milliseconds the shared clock advances after a relay round. May be negative. */
  readonly clockStepMs?: (random: RandomBits) => number;
  /** The number of workers that deliver events twice, too early or not at all. Defaults to 2. */
  readonly deliveryWorkers?: number;
  /**
   * Returns how often the fault has been injected so far. If this function is omitted, the number of events that were
   * delivered too early or more than once is reported instead.
   */
  readonly injectedCount?: () => number;
  /** Removes the fault. Everything works again once the promise resolves. */
  readonly lift: () => Promise<void>;
};

/** Thrown to simulate a process that dies before its next action. */
export class SimulatedCrash extends Error {}

/** The driver's error codes, other than SQLSTATEs, for a connection that was lost or cannot be made. */
const CONNECTION_ERROR_CODES = /^(?:ECONNREFUSED|ECONNRESET|EPIPE|ENOENT)$/;

/**
 * Returns whether an error is a symptom of an injected fault: a failed connection (class 08), exhausted
 * resources (53), a shutdown or intervention (57), or a system error (58). The caller cannot know whether its
 * work was committed.
 */
export function isInjectedFailure(error: unknown): boolean {
  if (error instanceof SimulatedCrash) return true;
  if (error instanceof ConnectionError) return isInjectedFailure(error.cause);
  if (!(error instanceof Error)) return false;
  if (/^(?:08|53|57|58)/.test(getSqlState(error) ?? "")) return true;
  const code = "code" in error ? String(error.code) : "";
  return (
    CONNECTION_ERROR_CODES.test(code) ||
    /^Connection terminated|Client has encountered/.test(error.message)
  );
}

/**
 * Wraps a database so that one in eight transactions fails before a statement or COMMIT, and one in eight just after
 * COMMIT.
 */
export function withInjectedFailures(
  database: Database,
  random: RandomBits,
  inject: {
    readonly duringTransaction: (session: Session) => Promise<void>;
    readonly afterCommit: () => Promise<void>;
  },
): Database {
  return {
    transaction: async (mode, work) => {
      const randomChoice = Number(random(3));
      let statementsLeft = randomChoice === 0 ? Number(random(3)) : Number.POSITIVE_INFINITY;
      const result = await database.transaction(mode, async (session) => {
        // Later statements wait for the fault too, because the ledger relies on the order of those that it starts together.
        let injected = Promise.resolve();
        const countStatement = () => {
          statementsLeft -= 1;
          if (statementsLeft === -1)
            injected = injected.then(() => inject.duringTransaction(session));
          return injected;
        };
        const value = await work({
          query: async (sql, parameters) => {
            await countStatement();
            return session.query(sql, parameters);
          },
          script: async (sql) => {
            await countStatement();
            return session.script(sql);
          },
        });
        await countStatement();
        return value;
      });
      if (randomChoice === 1) await inject.afterCommit();
      return result;
    },
    close: () => database.close(),
  };
}

/** Creates a fault in which clients crash between two statements, or miss the reply to a COMMIT. Nothing else fails. */
export const crashFault = (): Fault => createCrashFault(async () => undefined);

/** Like `crashFault`, but the server terminates the connections. */
export const disconnectFault = (): Fault => createCrashFault(endConnection);

/** Makes the server terminate a session's connection. Throws if the connection survives. */
async function endConnection(session: Session): Promise<void> {
  try {
    // The application's role may not end a connection of another login.
    await session.script("set local role none; select pg_terminate_backend(pg_backend_pid())");
  } catch (error) {
    if (isInjectedFailure(error)) return;
    throw error;
  }
  throw new Error("the server did not end the connection");
}

function createCrashFault(beforeCrash: (session: Session) => Promise<void>): Fault {
  let injectedCount = 0;
  const crash = (crashPoint: string) => {
    injectedCount += 1;
    throw new SimulatedCrash(crashPoint);
  };
  return {
    inject: (ledger, random) =>
      withInjectedFailures(ledger, random, {
        duringTransaction: async (session) => {
          await beforeCrash(session);
          crash("between two statements");
        },
        afterCommit: async () => crash("after COMMIT"),
      }),
    injectedCount: () => injectedCount,
    lift: async () => undefined,
  };
}
