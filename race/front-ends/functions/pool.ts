import { createRequire } from "node:module";
import { join } from "node:path";
import pg from "pg";
import { isServerError } from "../../database/session.ts";
import { traceQuery } from "../../drivers/call-sites.ts";
import type { CallConnection } from "../../scheduler/participant.ts";

export type PgDriver = Pick<typeof pg, "Pool" | "Client" | "DatabaseError">;

type OpenConnection = () => Promise<WatchedConnection>;

/** A pooled client and its database connection. The client keeps the connection from one checkout to the next. */
type PoolEntry = { readonly client: pg.Client; connection: WatchedConnection };

type PoolClient = pg.Client & { readonly release: (error?: unknown) => void };

type QueryCallback = (error: unknown, ...results: readonly unknown[]) => void;

/**
 * A connection that can monitor a client for `notification` listeners, so that the race can reject a call which
 * depends on LISTEN.
 */
export type WatchedConnection = CallConnection & {
  readonly watchListeners?: (client: pg.Client) => void;
};

/**
 * Connection settings that point to no server. If a library copies them to open its own connection, that connection
 * fails.
 */
const unreachableConfig = {
  host: "/dev/null/use-the-pool-of-the-race",
  port: 5432,
  ssl: false,
  sslnegotiation: "postgres" as const,
};

/** The fields that `pg` reads from a query. They may be getters of a class, as in SQL template tags. */
const queryFields = ["text", "values", "name", "rowMode", "types", "queryMode", "binary"];

/**
 * Returns the application's `pg` module, which may be a different copy from ours. That copy is needed because the
 * application uses `instanceof` with its classes, and may have configured its type parsers.
 */
export function loadApplicationDriver(): PgDriver {
  try {
    const driver: unknown = createRequire(join(process.cwd(), "package.json"))("pg");
    if (typeof driver === "object" && driver !== null && "Pool" in driver && "Client" in driver) {
      return driver as PgDriver;
    }
  } catch {
    // The application has no `pg` of its own: it uses another driver, or its query builder bundles one.
  }
  return pg;
}

/**
 * Returns a `pg.Pool` from the application's copy of `pg` that sends its statements to the race's scheduler.
 *
 * A library with another copy of `pg`, such as Prisma's adapter, does not recognize the pool and passes it to `new
 * Pool()` as options. The pool therefore also carries options that route that second pool to the race.
 */
export function createRacePool(
  driver: PgDriver,
  openConnection: OpenConnection,
  poolSize: number,
): pg.Pool {
  const options = {
    ...unreachableConfig,
    Client: createClientClass(driver, openConnection),
    max: poolSize,
    maxUses: 1,
  };
  const pool = new driver.Pool(options);
  const poolEntries = new Map<number, PoolEntry>();
  const counts = { used: 0, waiting: 0 };
  // The race closes its connections itself.
  const end = (callback?: QueryCallback) => toCallbackOrPromise(Promise.resolve(), callback);
  const getPoolEntry = (connection: WatchedConnection): PoolEntry => {
    const entry = poolEntries.get(connection.number) ?? {
      client: new driver.Client(unreachableConfig),
      connection,
    };
    entry.connection = connection;
    routeEvents(entry.client, connection);
    if (poolEntries.has(connection.number)) return entry;
    poolEntries.set(connection.number, entry);
    routeQueries(driver, entry.client, () => entry.connection);
    Object.assign(entry.client, { end });
    pool.emit("connect", entry.client);
    return entry;
  };
  const checkOut = async (): Promise<PoolEntry & { readonly client: PoolClient }> => {
    counts.waiting += 1;
    const connection = await openConnection().finally(() => {
      counts.waiting -= 1;
    });
    counts.used += 1;
    const { client } = getPoolEntry(connection);
    let isReleased = false;
    const release = (error?: unknown) => {
      if (isReleased) {
        throw new Error("Release called on client which has already been released to the pool.");
      }
      isReleased = true;
      counts.used -= 1;
      pool.emit("release", error, client);
      connection.release(Boolean(error));
      if (!error) return;
      poolEntries.delete(connection.number);
      pool.emit("remove", client);
    };
    pool.emit("acquire", client);
    return { client: Object.assign(client, { release }), connection };
  };
  /** Runs a query on a separate connection, as `pg` does even while the caller has a transaction open. */
  const queryOnNewConnection = async (config: pg.QueryConfig) => {
    const { client, connection } = await checkOut();
    const result = await client.query(config).catch((error: unknown) => {
      // `pg` closes the connection after every error. Closing costs a scheduler step, so it is done only inside a
      // transaction, where other calls can notice it.
      client.release(connection.isInTransaction() ? error : undefined);
      throw error;
    });
    client.release();
    return result;
  };
  Object.defineProperties(pool, {
    totalCount: { get: () => poolEntries.size },
    idleCount: { get: () => Math.max(0, poolEntries.size - counts.used) },
    waitingCount: { get: () => counts.waiting },
  });
  return Object.assign(pool, options, {
    connect: (callback?: QueryCallback) =>
      toCallbackOrPromise(
        checkOut().then(({ client }) => client),
        callback,
        ({ release }) => [release],
      ),
    query: (...args: readonly unknown[]) => {
      const { config, callback } = parseQueryArgs(args);
      const result = traceQuery(config, () => queryOnNewConnection(config));
      return toCallbackOrPromise(result, callback);
    },
    end,
  });
}

/** Returns a subclass of `pg.Client` that ignores its connection settings and always connects to the race. */
function createClientClass(driver: PgDriver, openConnection: OpenConnection): new () => pg.Client {
  return class Client extends driver.Client {
    constructor() {
      super(unreachableConfig);
      let connectionPromise: Promise<WatchedConnection> | undefined;
      const getConnection = () => {
        connectionPromise ??= openConnection().then((connection) => {
          routeEvents(this, connection);
          return connection;
        });
        return connectionPromise;
      };
      const end = async () => {
        const connectionToClose = connectionPromise;
        connectionPromise = undefined;
        const connection = await connectionToClose?.catch(() => undefined);
        connection?.release(connection.isInTransaction());
      };
      routeQueries(driver, this, getConnection);
      Object.assign(this, {
        connect: (callback?: QueryCallback) => toCallbackOrPromise(getConnection(), callback),
        end: (callback?: QueryCallback) => toCallbackOrPromise(end(), callback),
      });
    }
  };
}

/** Makes a `pg.Client` send its statements to the race, through the connection that `getConnection` returns. */
function routeQueries(
  driver: PgDriver,
  client: pg.Client,
  getConnection: () => CallConnection | Promise<CallConnection>,
): void {
  const types = { getTypeParser: client.getTypeParser.bind(client) };
  const query = (...args: readonly unknown[]) => {
    const { config, callback } = parseQueryArgs(args);
    const send = (connection: CallConnection) => connection.query({ types, ...config });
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
  });
}

/**
 * Forwards a connection's notices to a client, and registers the client so that the race can detect notification
 * listeners.
 */
function routeEvents(client: pg.Client, connection: WatchedConnection): void {
  connection.onNotice((notice) => client.emit("notice", notice));
  connection.watchListeners?.(client);
}

/**
 * Parses the arguments of `query`: the SQL text or a config object, followed by optional values and an optional
 * callback.
 */
function parseQueryArgs([first, ...rest]: readonly unknown[]): {
  readonly config: pg.QueryConfig;
  readonly callback: QueryCallback | undefined;
} {
  if (first === null || first === undefined) {
    throw new TypeError("Client was passed a null or undefined query");
  }
  const queryObject: object = typeof first === "string" ? { text: first } : Object(first);
  if ("submit" in queryObject)
    throw new Error("Cursors, streams and COPY are not supported in a race.");
  const fields = queryFields
    .map((name) => [name, Reflect.get(queryObject, name)])
    .filter(([, value]) => value !== undefined);
  const config: pg.QueryConfig = { text: "", ...Object.fromEntries(fields) };
  const values = rest.find((arg) => Array.isArray(arg));
  const callback = [...rest, Reflect.get(queryObject, "callback")].find(
    (arg): arg is QueryCallback => typeof arg === "function",
  );
  return { config: values === undefined ? config : { ...config, values }, callback };
}

/** Passes a result to the callback if there is one, and otherwise returns the promise. */
function toCallbackOrPromise<Result>(
  result: Promise<Result>,
  callback: QueryCallback | undefined,
  getExtraArgs: (value: Result) => readonly unknown[] = () => [],
): Promise<Result> | undefined {
  if (callback === undefined) return result;
  result.then(
    (value) => callback(null, value, ...getExtraArgs(value)),
    (error: unknown) => callback(error),
  );
  return undefined;
}
