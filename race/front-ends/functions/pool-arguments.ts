import type pg from "pg";

// The calling conventions of `pg`, which the race's pool and its clients share.

export type QueryCallback = (error: unknown, ...results: readonly unknown[]) => void;

/** The fields that `pg` reads from a query. They may be getters of a class, as in SQL template tags. */
const queryFields = ["text", "values", "name", "rowMode", "types", "queryMode", "binary"];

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
