import { types } from "node:util";
import type { Queue } from "../queue.ts";

type Destination = {
  readonly client: object;
  readonly queue: Queue;
  /** Calls the client's own `query`. */
  readonly send: (args: readonly unknown[]) => unknown;
};

/** A query that speaks the protocol itself, such as a cursor, a stream or a `pg.Query`. */
type Submittable = { readonly handleError: (error: unknown, connection: unknown) => void };

/**
 * Queues a call of `client.query`, and returns what `pg` would: the submittable itself, nothing if there is a callback,
 * or else a promise. If `query` throws when its turn comes, the error is reported like that of a failed query.
 */
export function deferQuery(
  args: readonly unknown[],
  { client, queue, send }: Destination,
): unknown {
  const [config, ...rest] = args;
  // `pg` throws at once, and sends nothing.
  if (config === null || config === undefined) return send(args);
  const callback = [Reflect.get(Object(config), "callback"), ...rest].findLast(
    (arg) => typeof arg === "function",
  );
  const isCustom = isSubmittable(config);
  const savedArgs = isCustom ? args : [copyConfig(config), ...rest.map(copyValues)];
  // The next task waits for a returned promise, because instrumentation may delay the query. Once `pg` has a query, it
  // keeps the order itself.
  const reply = queue(async () => send(savedArgs));
  if (callback === undefined && !isCustom) return reply;
  reply.catch((error: unknown) => {
    if (callback !== undefined) callback(error);
    else if (isCustom) config.handleError(error, Reflect.get(client, "connection"));
  });
  return isCustom ? config : undefined;
}

function isSubmittable(config: unknown): config is Submittable {
  return typeof Reflect.get(Object(config), "submit") === "function";
}

/** Copies a query's configuration, which the application may reuse for its next query. */
function copyConfig(config: NonNullable<unknown>): unknown {
  if (typeof config !== "object") return config;
  // In SQL template tags, these fields are getters.
  const fields = ["text", "values", "name"]
    .filter((name) => name in config)
    .map((name) => [name, copyValues(Reflect.get(config, name))]);
  return Object.create(Object.getPrototypeOf(config), {
    ...Object.getOwnPropertyDescriptors(config),
    ...Object.getOwnPropertyDescriptors(Object.fromEntries(fields)),
  });
}

function copyValues(values: unknown): unknown {
  return Array.isArray(values) ? values.map(copyValue) : values;
}

/** Returns a value that `pg` sends as it would send this one now. An instance of another class is not copied. */
function copyValue(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copyValue);
  if (types.isDate(value)) return new Date(value);
  if (ArrayBuffer.isView(value))
    return Buffer.from(new Uint8Array(value.buffer, value.byteOffset, value.byteLength));
  if (Object.getPrototypeOf(value) !== Object.prototype || "toPostgres" in value) return value;
  try {
    return JSON.stringify(value);
  } catch {
    // `pg` meets the same error, and reports it.
    return value;
  }
}
