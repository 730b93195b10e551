import type pg from "pg";
import { type Admitter, openAdmitter, type Source } from "yichus/postgres";
import { withDurableServer } from "./durable-server.ts";
import { formatLoopFunction, type LoopSql } from "./postgres-loop.ts";
import { accountCount } from "./postgres-trial.ts";
import { readTransferTemplate } from "./prepare.ts";

// The tables, rules and hand-written statements of the benchmarks on PostgreSQL.

/** Each side has its own tables: the admitter, one statement per transfer, and the hand-written batch. */
export const tablePrefixes = ["", "plain_", "loop_"] as const;

export type Settings = {
  readonly source: Source;
  /** What every side does besides moving the amount. */
  readonly extra?: Extra;
  /** Whether every side reaches the server through the proxy of `withNetwork`. */
  readonly hasNetwork?: boolean;
  readonly lockWaitMs?: number;
};

export type Clients = {
  /** The pools of the baseline that sends one statement per transfer. */
  readonly pools: readonly pg.Pool[];
  /** One of them, for the setup and the hand-written batch. */
  readonly pool: pg.Pool;
  readonly admitter: Admitter;
};

type Extra = {
  readonly setupSql?: string;
  /** Returns the baseline's statement, given its `with` queries and its update of the balances. */
  readonly formatBaseline: (start: string, update: string) => string;
  readonly loopSql: LoopSql;
  /** Selects `isComplete`: whether every side has done all its work. */
  readonly checkSql: string;
};

export const bosatsuSettings = { source: readTransferTemplate() };

const rules = {
  operations: { transfer: { takes: ["source"], adds: ["target"], amount: "amount" } },
  limits: { "no overdraft": { atLeast: 0 } },
};

export const rulesSettings = {
  source: { path: "rules.json", text: JSON.stringify(rules) },
};

const toSource = (overrides: object): Source => ({
  path: "rules.json",
  text: JSON.stringify({ ...rules, writesPer: "operation", ...overrides }),
});

export const deltaSql = "case when a.account = $1 then -$3::bigint else $3::bigint end";

/** Selects whether an aggregate of a table is twice the number of transfers, on every side. */
const formatLegCheck = (aggregate: string, table: string): string => `select
  (select ${aggregate} from ${table}) = 2 * (select count(*) from yichus_applied_accounts_balance) and
  (select ${aggregate} from plain_${table}) = 2 * (select count(*) from plain_applied) and
  (select ${aggregate} from loop_${table}) = 2 * (select count(*) from loop_applied) as "isComplete"`;

export const historySettings: Settings = {
  source: toSource({
    writes: [
      "insert into history (operation_id, account, amount, balance) select operation_id, account, delta, balance_after from admitted order by ordinal, leg",
    ],
  }),
  extra: {
    formatBaseline: (
      start,
      update,
    ) => `${start}, changed as (${update} returning a.account, a.balance)
insert into plain_history (operation_id, account, amount, balance) select $4, account, ${deltaSql}, balance from changed a`,
    loopSql: {
      floor: "0",
      write: `insert into loop_history (operation_id, account, amount, balance)
      values (t.id, t.source, -t.amount, source_balance), (t.id, t.target, t.amount, target_balance)`,
    },
    checkSql: formatLegCheck("count(*)", "history"),
  },
};

export const counterSettings: Settings = {
  source: toSource({
    writes: ["update counters set n = n + 1 where account in (select account from admitted)"],
  }),
  extra: {
    formatBaseline: (start, update) => `${start}, changed as (${update} returning a.account)
update plain_counters c set n = n + 1 from changed where c.account = changed.account`,
    loopSql: {
      floor: "0",
      write: "update loop_counters set n = n + 1 where account in (t.source, t.target)",
    },
    checkSql: formatLegCheck("sum(n)", "counters"),
  },
};

/** An account may be overdrawn by as much as the others of its family have. */
export const formatSharedLimit = (table: string, row: string): string =>
  `-(select sum(balance) from ${table} o where o.family = ${row}.family and o.account <> ${row}.account)`;

export const sharedSettings: Settings = {
  source: toSource({
    limits: {
      family: { atLeast: { sql: formatSharedLimit("accounts", "accounts") }, check: "after" },
    },
  }),
  extra: {
    setupSql: tablePrefixes
      .map((prefix) => `${prefix}accounts`)
      .map(
        (
          table,
        ) => `alter table ${table} add family int generated always as (substr(account, 2)::int / 4) stored;
create index on ${table} (family); analyze ${table}`,
      )
      .join(";"),
    // This locks no other row of the family, so it is faster than a statement that is safe under concurrency.
    formatBaseline: (start, update) =>
      `${start} ${update} and (a.account <> $1 or balance - $3 >= ${formatSharedLimit("plain_accounts", "a")})`,
    loopSql: { floor: formatSharedLimit("loop_accounts", "a"), write: "null" },
    checkSql: `select (select sum(balance) from accounts) = all (
      select sum(balance) from plain_accounts union all select sum(balance) from loop_accounts) as "isComplete"`,
  },
};

const formatTables = (prefix: string): string => `
create table ${prefix}accounts (account text primary key, balance bigint not null check (balance >= 0));
create table ${prefix}history (
  position bigint generated always as identity primary key,
  operation_id text not null, account text not null, amount bigint not null, balance bigint not null);
create table ${prefix}counters (account text primary key, n bigint not null default 0);
insert into ${prefix}accounts select 'a' || g, 1000000 from generate_series(0, ${accountCount - 1}) as g;
insert into ${prefix}counters select account from ${prefix}accounts;
analyze ${prefix}accounts, ${prefix}counters;`;

const schemaSql = `${tablePrefixes.map(formatTables).join("")}
create table plain_applied (id text collate "C" primary key);
create table loop_applied (like plain_applied including all)`;

/** Returns one statement that locks both rows in key order, records the id, moves the amount and does any extra work. */
export function formatBaselineSql({ extra }: Settings): string {
  const start = `
with locked as (select account from plain_accounts where account in ($1, $2) order by account for update),
recorded as (insert into plain_applied values ($4))`;
  const update = `update plain_accounts a set balance = balance + ${deltaSql} from locked where a.account = locked.account`;
  return extra?.formatBaseline(start, update) ?? `${start} ${update}`;
}

/** Runs `measure` on a new server with the tables, and then checks that no side has lost a write. */
export function withTables<Result>(
  settings: Settings,
  measure: (clients: Clients) => Promise<Result>,
): Promise<Result> {
  return withDurableServer(async (pools, database) => {
    const [pool] = pools;
    if (pool === undefined) throw new Error("there is no connection pool");
    await pool.query(`${schemaSql}; ${settings.extra?.setupSql ?? ""}`);
    if (settings.extra) await pool.query(formatLoopFunction(settings.extra.loopSql));
    const admitter = await openAdmitter({
      sources: [settings.source],
      database,
      table: "accounts",
      keyColumn: "account",
      balanceColumn: "balance",
      lockWaitMs: settings.lockWaitMs,
      onNotice: () => undefined,
    });
    try {
      const result = await measure({ pools, pool, admitter });
      if (settings.extra && !(await pool.query(settings.extra.checkSql)).rows[0].isComplete)
        throw new Error("some writes were lost");
      return result;
    } finally {
      await admitter.close();
    }
  }, settings.hasNetwork);
}
