import type { Pool } from "pg";

/** What each call returned, by its name; `undefined` for one that threw. */
type Told = Readonly<Record<string, unknown>>;

/** A temporary database that any PostgreSQL client can connect to. It lasts until the process exits. */
export type RaceDatabase = {
  /** The connection string for a client that the calls share. A race that uses it runs every interleaving. */
  readonly url: string;
  /** Resolves to the connection string for a client that only the named call uses. */
  readonly urlFor: (call: string) => Promise<string>;
};

export type RaceOfCalls = {
  /** The database from `raceDatabase()`, if the calls use clients of their own. It is emptied for each race. */
  readonly database?: RaceDatabase;
  /**
   * SQL that makes the tables, and the rows that every order starts from; or the application's own migrations,
   * given a pool. It runs once.
   */
  readonly schema: string | ((pool: Pool) => unknown);
  /** The application's functions that run concurrently. Each receives a `pg` pool. */
  readonly calls: Readonly<Record<string, (pool: Pool) => unknown>>;
  /**
   * Checks the end of every order, which is broken if this throws or returns false. By default, an order is
   * broken if no serial order of the calls ends the same way, with the same errors.
   */
  readonly rule?: (db: Pool, told: Told) => unknown;
  /** The level of transactions that set none. Default: `read committed`, as in PostgreSQL. */
  readonly isolation?: "read committed" | "repeatable read" | "serializable";
  /** Runs before every order, to reset fake clocks, seeds and other state outside the database. */
  readonly before?: () => unknown;
  /** Also fails the test when a call ends in a database error, such as a deadlock. Default: false. */
  readonly strict?: boolean;
  /** The size of the pool. Default: 10, as in `pg`. */
  readonly max?: number;
  /** The most orders to run. Default: 2000. */
  readonly runs?: number;
  /** Stops at the first order that fails, without counting the others. Default: false. */
  readonly first?: boolean;
  /** Tables, such as audit logs, in which the order, the serial ids and the times of inserted rows do not matter. */
  readonly logs?: readonly string[];
};

export type NoRace = {
  /** The number of orders, as a decimal string. */
  readonly orders: string;
  /** The number of orders that had to be run. */
  readonly runs: number;
  /** The number of orders in the second pass, where autocommit writes overlap. Absent without such writes. */
  readonly overlapping?: string;
  /** The database errors that ended a call, each with its SQLSTATE and number of orders. Absent if none did. */
  readonly errors?: readonly { readonly code: string; readonly orders: string }[];
  /** What the calls did that was not explored in full. Absent if there is nothing. */
  readonly notes?: readonly string[];
};
