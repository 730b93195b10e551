import type pg from "pg";
import { isServerError } from "../../database/session.ts";
import { traceQuery } from "../../drivers/call-sites.ts";
import type { CallConnection } from "../../scheduler/participant.ts";
import { parseQueryArgs, type QueryCallback, toCallbackOrPromise } from "./pool-arguments.ts";

// The clients of a race's pool are instances of `pg.Client` that never connect, so every member that needs a connection
// is replaced. `tests/clients/pg-members.test.ts` lists the members.

type ClientDriver = Pick<typeof pg, "Client" | "DatabaseError">;

export type OpenConnection = () => Promise<WatchedConnection>;

/** A connection of a call, or of a rule, which lacks the optional functions. */
export type WatchedConnection = CallConnection & {
  /** Monitors a client for `notification` listeners, so that the race can reject a call which depends on LISTEN. */
  readonly watchListeners?: (client: pg.Client) => void;
  /** Closes the session, and never rejects. As in `pg`, the connection keeps its slot in the pool until it is released. */
  readonly disconnect?: () => Promise<void>;
};

export type PoolEntry = {
  readonly client: pg.Client;
  /** Gives the client the connection of a new checkout. */
  readonly attach: (connection: WatchedConnection) => void;
  readonly isEnded: () => boolean;
};

/**
 * Connection settings that point to no server. If a library copies them to open its own connection, that connection
 * fails.
 */
export const unreachableConfig = {
  host: "/dev/null/use-the-pool-of-the-race",
  port: 5432,
  ssl: false,
  sslnegotiation: "postgres" as const,
};

/** Creates a client of the race's own pool. */
export function createPoolEntry(driver: ClientDriver, first: WatchedConnection): PoolEntry {
  const client = new driver.Client(unreachableConfig);
  let connection = first;
  let ending: Promise<void> | undefined;
  routeQueries(driver, client, () =>
    ending === undefined
      ? connection
      : Promise.reject(new Error("Client was closed and is not queryable")),
  );
  Object.assign(client, {
    connect: (callback?: QueryCallback) => {
      const error = new Error("Client has already been connected. You cannot reuse a client.");
      return toCallbackOrPromise(Promise.reject(error), callback);
    },
    end: (callback?: QueryCallback) => {
      ending ??= endSession(client, connection);
      return toCallbackOrPromise(ending, callback);
    },
  });
  const attach = (next: WatchedConnection) => {
    connection = next;
    attachSession(client, next);
  };
  return { client, attach, isEnded: () => ending !== undefined };
}

/**
 * Returns a subclass of `pg.Client` that ignores its connection settings and always connects to the race. A second pool
 * ends such a client after every use. Its session then stays open, like that of an idle client.
 */
export function createClientClass(
  driver: ClientDriver,
  openConnection: OpenConnection,
  onClose: (sessionNumber: number) => void,
): new () => pg.Client {
  return class Client extends driver.Client {
    constructor() {
      super(unreachableConfig);
      let connectionPromise: Promise<WatchedConnection> | undefined;
      const isReleased = watchRelease(this);
      const getConnection = () => {
        connectionPromise ??= openConnection().then((connection) => {
          attachSession(this, connection);
          return connection;
        });
        return connectionPromise;
      };
      const end = async () => {
        const closesSession = !isReleased();
        const connectionToClose = connectionPromise;
        connectionPromise = undefined;
        const connection = await connectionToClose?.catch(() => undefined);
        if (connection !== undefined && closesSession) {
          onClose(connection.number);
          await endSession(this, connection);
        }
        connection?.release(connection.isInTransaction());
      };
      routeQueries(driver, this, getConnection);
      Object.assign(this, {
        connect: (callback?: QueryCallback) =>
          toCallbackOrPromise(
            getConnection().then(() => this),
            callback,
          ),
        end: (callback?: QueryCallback) => toCallbackOrPromise(end(), callback),
      });
    }
  };
}

/** Makes a `pg.Client` send its statements to the race, through the connection that `getConnection` returns. */
function routeQueries(
  driver: ClientDriver,
  client: pg.Client,
  getConnection: () => CallConnection | Promise<CallConnection>,
): void {
  const types = { getTypeParser: client.getTypeParser.bind(client) };
  const query = (...args: readonly unknown[]) => {
    const { config, callback } = parseQueryArgs(args);
    const send = (connection: CallConnection) =>
      connection.query({ types, ...config }).finally(() => copySessionInfo(client, connection));
    const connection = getConnection();
    const pending = connection instanceof Promise ? connection.then(send) : send(connection);
    const result = pending.catch((error: unknown) => {
      const errorClass = driver.DatabaseError;
      throw isServerError(error) && errorClass
        ? Object.setPrototypeOf(error, errorClass.prototype)
        : error;
    });
    return toCallbackOrPromise(result, callback);
  };
  Object.assign(client, {
    query: (...args: readonly unknown[]) => traceQuery(args[0], () => query(...args)),
    ref: () => undefined,
    unref: () => undefined,
  });
}

/** Forwards a session's notices to a client, and registers the client so that the race can detect its listeners. */
function attachSession(client: pg.Client, connection: WatchedConnection): void {
  connection.onNotice((notice) => client.emit("notice", notice));
  connection.watchListeners?.(client);
  copySessionInfo(client, connection);
}

/** Copies the status only between statements, because the scheduler may run one in a transaction of its own. */
function copySessionInfo(client: pg.Client, connection: CallConnection): void {
  const { processId, status } = connection.getInfo();
  Object.assign(client, { processID: processId, getTransactionStatus: () => status });
}

/** Never rejects, like `end` in `pg`. */
async function endSession(client: pg.Client, connection: WatchedConnection): Promise<void> {
  await connection.disconnect?.();
  client.emit("end");
}

/**
 * Returns a function that tells whether a pool has taken the client back for reuse. That includes a release with the
 * error of a query, as in `pool.query`, because closing the session could cost a step.
 */
function watchRelease(client: pg.Client): () => boolean {
  let isReleased = false;
  let release: unknown;
  Object.defineProperty(client, "release", {
    configurable: true,
    get: () => release,
    set: (original: (error?: unknown) => void) => {
      release = (error?: unknown) => {
        isReleased = !error || isServerError(error);
        original.call(client, error);
      };
    },
  });
  return () => isReleased;
}
