import type pg from "pg";
import { traceQuery } from "../../drivers/call-sites.ts";
import type { PgDriver } from "./application-driver.ts";
import {
  parseQueryArgs,
  type QueryCallback,
  routeEvents,
  routeQueries,
  toCallbackOrPromise,
  unreachableConfig,
  type WatchedConnection,
} from "./client.ts";

type OpenConnection = () => Promise<WatchedConnection>;

/** A pooled client and its database connection. The client keeps the connection from one checkout to the next. */
type PoolEntry = { readonly client: pg.Client; connection: WatchedConnection };

type PoolClient = pg.Client & { readonly release: (error?: unknown) => void };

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
    Object.assign(entry.client, {
      end: (callback?: QueryCallback) => toCallbackOrPromise(Promise.resolve(), callback),
    });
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
    // The race closes its connections itself.
    end: (callback?: QueryCallback) => toCallbackOrPromise(Promise.resolve(), callback),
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
