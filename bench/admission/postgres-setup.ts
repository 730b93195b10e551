import type pg from "pg";
import { type Admitter, openAdmitter, type Source } from "../../solver/admission/postgres/index.ts";
import { getTemplateFiles } from "../../solver/init/templates.ts";
import { withDurableServer } from "./durable-server.ts";

// The tables, rules and hand-written statements of the benchmarks on PostgreSQL. Baselines use the tables `plain_*`.

export const accountCount = 10_000;

export type Settings = {
  readonly source: Source;
  /** What both sides do besides moving the amount. */
  readonly extra?: Extra;
};

export type Clients = { readonly pool: pg.Pool; readonly admitter: Admitter };

type Extra = {
  readonly setupSql?: string;
  /** Returns the baseline's statement, given its `with` queries and its update of the balances. */
  readonly formatBaseline: (start: string, update: string) => string;
  /** Selects `isComplete`: whether both sides have done all their work. */
  readonly checkSql: string;
};

const bosatsuPath = "transfer.bosatsu";

export const bosatsuSettings = {
  source: { path: bosatsuPath, text: getTemplateFiles("transfer").get(bosatsuPath) ?? "" },
} as const;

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

/** Selects whether an aggregate of a table is twice the number of transfers, on both sides. */
const formatLegCheck = (aggregate: string, table: string): string => `select
  (select ${aggregate} from ${table}) = 2 * (select count(*) from yichus_applied_accounts_balance) and
  (select ${aggregate} from plain_${table}) = 2 * (select count(*) from plain_applied) as "isComplete"`;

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
    setupSql: ["accounts", "plain_accounts"]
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
    checkSql: `select (select sum(balance) from accounts) = (select sum(balance) from plain_accounts) as "isComplete"`,
  },
};

const schemaSql = `
create table accounts (account text primary key, balance bigint not null check (balance >= 0));
create table plain_accounts (like accounts including all);
create table plain_applied (id text collate "C" primary key);
create table history (
  position bigint generated always as identity primary key,
  operation_id text not null, account text not null, amount bigint not null, balance bigint not null);
create table plain_history (like history including all);
insert into accounts select 'a' || g, 1000000 from generate_series(0, ${accountCount - 1}) as g;
insert into plain_accounts table accounts;
create table counters (account text primary key, n bigint not null default 0);
create table plain_counters (like counters including all);
insert into counters select account from accounts;
insert into plain_counters table counters;
analyze accounts, plain_accounts, counters, plain_counters`;

/** Returns one statement that locks both rows in key order, records the id, moves the amount and does any extra work. */
export function formatBaselineSql({ extra }: Settings): string {
  const start = `
with locked as (select account from plain_accounts where account in ($1, $2) order by account for update),
recorded as (insert into plain_applied values ($4))`;
  const update = `update plain_accounts a set balance = balance + ${deltaSql} from locked where a.account = locked.account`;
  return extra?.formatBaseline(start, update) ?? `${start} ${update}`;
}

/** Runs `measure` on a new server with the tables, and then checks that neither side has lost a write. */
export function withTables<Result>(
  settings: Settings,
  measure: (clients: Clients) => Promise<Result>,
): Promise<Result> {
  return withDurableServer(async (pool, database) => {
    await pool.query(`${schemaSql}; ${settings.extra?.setupSql ?? ""}`);
    const admitter = await openAdmitter({
      sources: [settings.source],
      database,
      table: "accounts",
      keyColumn: "account",
      balanceColumn: "balance",
      onNotice: () => undefined,
    });
    try {
      const result = await measure({ pool, admitter });
      if (settings.extra && !(await pool.query(settings.extra.checkSql)).rows[0].isComplete)
        throw new Error("some writes were lost");
      return result;
    } finally {
      await admitter.close();
    }
  });
}
