import { EventEmitter } from "node:events";
import pg from "pg";
import type { Connection } from "../run/side.ts";
import { applicationTypes } from "./application-types.ts";

type Callback = (error: unknown, result?: unknown, done?: () => void) => void;

/**
 * A replacement for `pg.Pool` that hands statements to the race. Query builders recognize a pool by its
 * methods and by "Pool" in its class name.
 */
export class RacePool extends EventEmitter {
  readonly options: { readonly max: number };
  readonly #open: () => Promise<Connection>;
  totalCount = 0;
  waitingCount = 0;
  readonly idleCount = 0;
  readonly ended = false;

  constructor(open: () => Promise<Connection>, max: number) {
    super();
    this.#open = open;
    this.options = { max };
  }

  connect(callback?: Callback): Promise<RaceClient> | undefined {
    return answer(this.#client(), callback, (client) => () => client.release());
  }

  /** Runs a query on a separate connection, as `pg` does even while the caller has a transaction open. */
  query(...asked: readonly unknown[]): Promise<unknown> | undefined {
    const { config, callback } = queryOf(asked);
    const run = async () => {
      const client = await this.#client();
      try {
        return await client.query(config);
      } finally {
        client.release();
      }
    };
    return answer(run(), callback);
  }

  /** Does nothing: the race closes its connections itself. */
  async end(): Promise<void> {
    await Promise.resolve();
  }

  async #client(): Promise<RaceClient> {
    this.waitingCount += 1;
    try {
      const client = new RaceClient(await this.#open());
      this.totalCount += 1;
      client.once("release", () => {
        this.totalCount -= 1;
      });
      return client;
    } finally {
      this.waitingCount -= 1;
    }
  }
}

export class RaceClient extends EventEmitter {
  readonly #connection: Connection;
  #isReleased = false;
  readonly escapeIdentifier = pg.escapeIdentifier;
  readonly escapeLiteral = pg.escapeLiteral;

  constructor(connection: Connection) {
    super();
    this.#connection = connection;
  }

  query(...asked: readonly unknown[]): Promise<unknown> | undefined {
    const { config, callback } = queryOf(asked);
    return answer(this.#connection.query(config), callback);
  }

  release(): void {
    if (this.#isReleased) {
      throw new Error("Release called on client which has already been released to the pool.");
    }
    this.#isReleased = true;
    this.#connection.release();
    this.emit("release");
  }
}

/** Parses the arguments of `query`: a text or a configuration, then values, then a callback. */
function queryOf([first, ...rest]: readonly unknown[]): {
  readonly config: pg.QueryConfig;
  readonly callback: Callback | undefined;
} {
  if (typeof first === "object" && first !== null && "submit" in first) {
    throw new Error("Cursors, streams and COPY are not supported in a race.");
  }
  const given = typeof first === "string" ? { text: first } : (first as pg.QueryConfig);
  const config = { types: applicationTypes(), ...given };
  const values = rest.find((each) => Array.isArray(each));
  const callback = rest.find((each) => typeof each === "function") as Callback | undefined;
  return { config: values === undefined ? config : { ...config, values }, callback };
}

/** Passes a result to the callback if there is one, and otherwise returns the promise. */
function answer<Result>(
  result: Promise<Result>,
  callback: Callback | undefined,
  done?: (given: Result) => () => void,
): Promise<Result> | undefined {
  if (callback === undefined) return result;
  result.then(
    (given) => callback(undefined, given, done?.(given)),
    (error: unknown) => callback(error),
  );
  return undefined;
}
