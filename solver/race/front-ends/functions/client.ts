import type pg from "pg";
import { isServerError } from "../../database/session.ts";
import { traceQuery } from "../../drivers/call-sites.ts";
import type { CallConnection } from "../../scheduler/participant.ts";
import type { PgDriver } from "./application-driver.ts";

export type QueryCallback = (error: unknown, ...results: readonly unknown[]) => void;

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

/** The fields that `pg` reads from a query. They may be getters of a class, as in SQL template tags. */
const queryFields = ["text", "values", "name", "rowMode", "types", "queryMode", "binary"];

/** Makes a `pg.Client` send its statements to the race, through the connection that `getConnection` returns. */
export function routeQueries(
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
export function routeEvents(client: pg.Client, connection: WatchedConnection): void {
  connection.onNotice((notice) => client.emit("notice", notice));
  connection.watchListeners?.(client);
}

/**
 * A connection that can monitor a client for `notification` listeners, so that the race can reject a call which
 * depends on LISTEN.
 */
export type WatchedConnection = CallConnection & {
  readonly watchListeners?: (client: pg.Client) => void;
};

/**
 * Parses the arguments of `query`: the SQL text or a config object, followed by optional values and an optional
 * callback.
 */
export function parseQueryArgs([first, ...rest]: readonly unknown[]): {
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
export function toCallbackOrPromise<Result>(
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
