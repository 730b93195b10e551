import type pg from "pg";
import type { Driver } from "./application-driver.ts";
import {
  answer,
  type Callback,
  type ListenedConnection,
  noServer,
  queryOf,
  routeEvents,
  routeQueries,
} from "./client.ts";

type Open = () => Promise<ListenedConnection>;

/** A client of the pool with its session, which it keeps from one checkout to the next. */
type Member = { readonly client: pg.Client; connection: ListenedConnection };

type PoolClient = pg.Client & { readonly release: (error?: unknown) => void };

/**
 * Returns a `pg.Pool` of the application's driver that hands its statements to the race.
 *
 * A library with another copy of the driver, as Prisma's adapter can have, does not recognize the pool and passes
 * it to `new Pool()` as options. The pool therefore also carries options that lead that pool back to the race.
 */
export function racePool(driver: Driver, open: Open, max: number): pg.Pool {
  const options = { ...noServer, Client: clientClass(driver, open), max, maxUses: 1 };
  const pool = new driver.Pool(options);
  const members = new Map<number, Member>();
  const counts = { used: 0, waiting: 0 };
  const memberOf = (connection: ListenedConnection): Member => {
    const member = members.get(connection.number) ?? {
      client: new driver.Client(noServer),
      connection,
    };
    member.connection = connection;
    routeEvents(member.client, connection);
    if (members.has(connection.number)) return member;
    members.set(connection.number, member);
    routeQueries(driver, member.client, () => member.connection);
    Object.assign(member.client, {
      end: (callback?: Callback) => answer(Promise.resolve(), callback),
    });
    pool.emit("connect", member.client);
    return member;
  };
  const checkOut = async (): Promise<Member & { readonly client: PoolClient }> => {
    counts.waiting += 1;
    const connection = await open().finally(() => {
      counts.waiting -= 1;
    });
    counts.used += 1;
    const { client } = memberOf(connection);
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
  const runAlone = async (config: pg.QueryConfig) => {
    const { client, connection } = await checkOut();
    const result = await client.query(config).catch((error: unknown) => {
      // `pg` closes the connection after every error. That takes a turn, so do it only where others can tell.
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
    connect: (callback?: Callback) =>
      answer(
        checkOut().then(({ client }) => client),
        callback,
        ({ release }) => [release],
      ),
    query: (...asked: readonly unknown[]) => {
      const { config, callback } = queryOf(asked);
      return answer(runAlone(config), callback);
    },
    // The race closes its connections itself.
    end: (callback?: Callback) => answer(Promise.resolve(), callback),
  });
}

/** Returns a subclass of `pg.Client` that connects to the race, whatever its settings. */
function clientClass(driver: Driver, open: Open): new () => pg.Client {
  return class Client extends driver.Client {
    constructor() {
      super(noServer);
      let opened: Promise<ListenedConnection> | undefined;
      const current = () => {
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
      routeQueries(driver, this, current);
      Object.assign(this, {
        connect: (callback?: Callback) => answer(current(), callback),
        end: (callback?: Callback) => answer(end(), callback),
      });
    }
  };
}
