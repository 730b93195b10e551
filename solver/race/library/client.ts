import type pg from "pg";
import { isFromServer } from "../run/session.ts";
import type { Connection } from "../run/side.ts";
import type { Driver } from "./application-driver.ts";

export type Callback = (error: unknown, ...results: readonly unknown[]) => void;

/** Settings that reach no server, for a library that copies them into a connection of its own. */
export const noServer = {
  host: "/dev/null/use-the-pool-of-the-race",
  port: 5432,
  ssl: false,
  sslnegotiation: "postgres" as const,
};

/** The fields that `pg` reads from a query. They may be getters of a class, as in SQL template tags. */
const queryFields = ["text", "values", "name", "rowMode", "types", "queryMode", "binary"];

/** Makes a `pg.Client` send its statements to the race, through the connection that `current` returns. */
export function routeQueries(
  driver: Driver,
  client: pg.Client,
  current: () => Connection | Promise<Connection>,
): void {
  const types = { getTypeParser: client.getTypeParser.bind(client) };
  const query = (...asked: readonly unknown[]) => {
    const { config, callback } = queryOf(asked);
    const send = (connection: Connection) => connection.query({ types, ...config });
    const connection = current();
    const sent = connection instanceof Promise ? connection.then(send) : send(connection);
    const result = sent.catch((error: unknown) => {
      const type = driver.DatabaseError;
      throw isFromServer(error) && type ? Object.setPrototypeOf(error, type.prototype) : error;
    });
    return answer(result, callback);
  };
  Object.assign(client, { query });
}

/** Passes a connection's notices to a client, and shows the race whether the client expects notifications. */
export function routeEvents(client: pg.Client, connection: ListenedConnection): void {
  connection.onNotice((notice) => client.emit("notice", notice));
  connection.watchListeners?.(client);
}

/** A connection that can refuse a client which waits for notifications. */
export type ListenedConnection = Connection & {
  readonly watchListeners?: (client: pg.Client) => void;
};

/** Parses the arguments of `query`: a text or a configuration, then values, then a callback. */
export function queryOf([first, ...rest]: readonly unknown[]): {
  readonly config: pg.QueryConfig;
  readonly callback: Callback | undefined;
} {
  if (first === null || first === undefined) {
    throw new TypeError("Client was passed a null or undefined query");
  }
  const given: object = typeof first === "string" ? { text: first } : Object(first);
  if ("submit" in given) throw new Error("Cursors, streams and COPY are not supported in a race.");
  const fields = queryFields
    .map((name) => [name, Reflect.get(given, name)])
    .filter(([, value]) => value !== undefined);
  const config: pg.QueryConfig = { text: "", ...Object.fromEntries(fields) };
  const values = rest.find((each) => Array.isArray(each));
  const callback = [...rest, Reflect.get(given, "callback")].find(
    (each): each is Callback => typeof each === "function",
  );
  return { config: values === undefined ? config : { ...config, values }, callback };
}

/** Passes a result to the callback if there is one, and otherwise returns the promise. */
export function answer<Result>(
  result: Promise<Result>,
  callback: Callback | undefined,
  more: (given: Result) => readonly unknown[] = () => [],
): Promise<Result> | undefined {
  if (callback === undefined) return result;
  result.then(
    (given) => callback(null, given, ...more(given)),
    (error: unknown) => callback(error),
  );
  return undefined;
}
