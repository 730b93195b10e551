import type { Pool } from "pg";

/** What each call returned, by its name; `undefined` for one that threw. */
type Told = Readonly<Record<string, unknown>>;

export type RaceOfCalls = {
  /**
   * SQL that makes the tables, and the rows that every order starts from; or the application's own migrations,
   * given a pool. It runs once.
   */
  readonly schema: string | ((pool: Pool) => unknown);
  /** The application's functions that run concurrently. Each receives a `pg` pool. */
  readonly calls: Readonly<Record<string, (pool: Pool) => unknown>>;
  /**
   * Checks the end of every order, which is broken if this throws or returns false. By default, an order is
   * broken if no serial order of the calls ends the same way.
   */
  readonly rule?: (db: Pool, told: Told) => unknown;
  /** The level of transactions that set none. Default: `read committed`, as in PostgreSQL. */
  readonly isolation?: "read committed" | "repeatable read" | "serializable";
  /** Runs before every order, to reset fake clocks, seeds and other state outside the database. */
  readonly before?: () => unknown;
  /** The size of the pool. Default: 10, as in `pg`. */
  readonly max?: number;
  /** The most orders to run. Default: 2000. */
  readonly runs?: number;
};

/** How many orders there are, and how many of them had to be run. */
export type NoRace = { readonly orders: string; readonly runs: number };
