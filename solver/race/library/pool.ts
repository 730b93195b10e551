import type pg from "pg";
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

/** A client of the pool with its session, which it keeps from one checkout to the next. */
type PoolMember = { readonly client: pg.Client; connection: WatchedConnection };

type PoolClient = pg.Client & { readonly release: (error?: unknown) => void };

/**
 * Returns a `pg.Pool` of the application's driver that sends its statements to the race's scheduler.
 *
 * A library with another copy of the driver, such as Prisma's adapter, does not recognize the pool and passes it to
 * `new Pool()` as options. The pool therefore also carries options that route the second pool to the race.
 */
export function createRacePool(driver: PgDriver, open: OpenConnection, max: number): pg.Pool {
  const options = {
    ...unreachableConfig,
    Client: createClientClass(driver, open),
    max,
    maxUses: 1,
  };
  const pool = new driver.Pool(options);
  const members = new Map<number, PoolMember>();
  const counts = { used: 0, waiting: 0 };
  const getMember = (connection: WatchedConnection): PoolMember => {
    const member = members.get(connection.number) ?? {
      client: new driver.Client(unreachableConfig),
      connection,
    };
    member.connection = connection;
    routeEvents(member.client, connection);
    if (members.has(connection.number)) return member;
    members.set(connection.number, member);
    routeQueries(driver, member.client, () => member.connection);
    Object.assign(member.client, {
      end: (callback?: QueryCallback) => toCallbackOrPromise(Promise.resolve(), callback),
    });
    pool.emit("connect", member.client);
    return member;
  };
  const checkOut = async (): Promise<PoolMember & { readonly client: PoolClient }> => {
    counts.waiting += 1;
    const connection = await open().finally(() => {
      counts.waiting -= 1;
    });
    counts.used += 1;
    const { client } = getMember(connection);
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
      members.delete(connection.number);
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
    totalCount: { get: () => members.size },
    idleCount: { get: () => Math.max(0, members.size - counts.used) },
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
      return toCallbackOrPromise(queryOnNewConnection(config), callback);
    },
    // The race closes its connections itself.
    end: (callback?: QueryCallback) => toCallbackOrPromise(Promise.resolve(), callback),
  });
}

/** Returns a subclass of `pg.Client` that connects to the race, whatever its settings. */
function createClientClass(driver: PgDriver, open: OpenConnection): new () => pg.Client {
  return class Client extends driver.Client {
    constructor() {
      super(unreachableConfig);
      let opened: Promise<WatchedConnection> | undefined;
      const getConnection = () => {
        opened ??= open().then((connection) => {
          routeEvents(this, connection);
          return connection;
        });
        return opened;
      };
      const end = async () => {
        const closing = opened;
        opened = undefined;
        const connection = await closing?.catch(() => undefined);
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
