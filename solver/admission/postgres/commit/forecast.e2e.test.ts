import { streamCompactJson } from "@receipts/formats/solver/compact.ts";
import { expect, test } from "vitest";
import { verifyAdmission } from "../../../certificate/certificate.ts";
import { accountsTableSql, createRulesFile, transfer, useTestServer } from "../database.testing.ts";
import { openObservedTarget, settle } from "./paths.testing.ts";
import type { CommitTarget } from "./target.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql};
alter table accounts add doubled bigint generated always as (2 * balance) stored;
create table caps (cap int); insert into caps values (90); create table history (id text);
create view everyone as select * from accounts;
create aggregate min(boolean) (sfunc = booland_statefunc, stype = boolean)`;

const readCy = (column: string, table = "accounts") =>
  `(select o.${column} from ${table} o where o.account = 'cy')`;
const aggregateCy = (name: string) =>
  `(select ${name}(o.balance) from accounts o where o.account = 'cy')`;
const lowestOfCy =
  "(select o.balance from accounts o where o.account = 'cy' order by o.balance nulls last limit 1)";
const readAnn = "(select balance - 110 from accounts o where o.account = 'ann')";
const compiled = `(select (balance < 0 and current_setting('jit') = 'on')::int from accounts o where o.account = 'cy')`;
const history = ["insert into history select operation_id from admitted"];

// Cy has 40 and sends 41 to Bo, who has 60. Each bound is 90 before the operation. The last two values are the amount by
// which the operation is known to break it, and the largest amount that is known to fit.
test.for<[string, string, readonly string[], string?, string?]>([
  ["reads a table that nothing changes", "(select cap from caps)", history, "11", "30"],
  ["reads a balance that stays", readAnn, history, "11", "30"],
  ["falls with a balance", `50 + ${readCy("balance")}`, [], "52"],
  [
    "would differ if its forecast were compiled",
    `50 + ${readCy("balance")} + ${compiled}`,
    [],
    "52",
  ],
  ["rises with a balance", `130 - ${readCy("balance")}`, []],
  ["fails on the new balances", `90 + 0 / (1 + ${readCy("balance")})`, []],
  ["is NULL on the new balances", `90 + 0 * nullif(${readCy("balance")}, -1)`, []],
  ["reads a balance through a view", `130 - ${readCy("balance", "everyone")}`, []],
  ["reads a column that follows a balance", `170 - ${readCy("doubled")}`, []],
  ["calls a built-in aggregate", `50 + ${aggregateCy("max")}`, [], "52"],
  [
    "calls an aggregate whose name is overloaded, as by citext",
    `50 + ${aggregateCy("min")}`,
    [],
    "52",
  ],
  ["sorts instead of calling an aggregate", `50 + ${lowestOfCy}`, [], "52"],
  ["reads a system column", `90 + 0 * length(${readCy("ctid::text")})`, []],
  ["reads a table that a write changes", "(select 90 + 20 * count(*) from history)", history],
  [
    "counts rows that a write adds",
    "(select 30 * count(*) from accounts o)",
    ["insert into accounts select operation_id, 0 from admitted where leg = 1"],
  ],
])(
  'a deferral by another limit reports what is known of an "after" bound that %s',
  async ([, sql, writes, excess, amountAtMost]) => {
    const db = await createDatabase(schemaSql);
    const limits = { floor: { atLeast: 0 }, cap: { atMost: { sql }, key: "bo", check: "after" } };
    // The condition has the operations decided one at a time, whatever the bound reads.
    const conditions = { any: { sql: "exists (select from accounts o)" } };
    const rules = createRulesFile({ limits, conditions, writes, writesPer: "operation" });
    const operation = transfer("a", "cy", "bo", 41);
    const expected = [["floor", "1"], ...(excess ? [["cap", excess]] : [])];

    // The command decides in a transaction.
    const files = { "rules.json": rules.text, "batch.json": JSON.stringify([operation]) };
    const { stdout } = await db.admit(files, { batch: "batch.json", format: "json" });
    const result = JSON.parse(stdout);
    const [{ why, admittedIff }] = result.operations;
    expect(why).toMatchObject(expected.map(([bound, shortfall]) => ({ bound, shortfall })));
    expect(admittedIff?.amountAtMost).toBe(amountAtMost);
    expect(verifyAdmission(result)).toMatchObject({ ok: true });

    const { submit, stats } = await db.open({ sources: [rules], details: true });
    const [first] = await Promise.all([operation, transfer("b", "ann", "cy", 1)].map(submit));
    expect(first?.deferredBy?.map(({ limit, amount }) => [limit, amount])).toEqual(expected);
    expect(stats().diagnostics).toMatchObject({ loopCommits: 1 });
  },
);

test("a compact result keeps a deferral whose admitted amounts are unknown", async () => {
  const db = await createDatabase(schemaSql);
  const cap = { atMost: { sql: `50 + ${readCy("balance")}` }, key: "bo" };
  const files = {
    "rules.json": createRulesFile({ limits: { floor: { atLeast: 0 }, cap } }).text,
    "batch.json": JSON.stringify([transfer("a", "cy", "bo", 41)]),
  };
  const { stdout } = await db.admit(files, { batch: "batch.json", format: "json" });
  const compact = JSON.parse([...streamCompactJson(JSON.parse(stdout))].join(""));
  // `yichus explain` would compute a range for the verdict 0.
  expect(compact.operations[0][1]).toMatchObject({ verdict: "deferred" });
});

const flush = "select pg_stat_force_next_flush()";

async function countRowsRead({ connection }: Pick<CommitTarget, "connection">): Promise<number> {
  const text =
    "select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relid = 'accounts'::regclass";
  const session = await connection.getSession();
  return Number((await session({ text: flush }, { text })).at(-1));
}

const accountCount = 10_000;
const overdrafts =
  "-500 - (select coalesce(sum(balance), 0) from accounts o where o.balance < 0 and o.account <> accounts.account)";
const lowest = "-500 - (select min(balance) from accounts o where o.account <> accounts.account)";
const family = `-(select sum(o.balance) from members me join members m using (family) join accounts o on o.account = m.account
  where me.account = accounts.account and m.account <> me.account)`;
const readFirst = (clauses: string) => `-(select balance from accounts o ${clauses} limit 1)`;
const latest = readFirst("order by seq desc");
const previous = readFirst("where o.seq < accounts.seq order by seq desc");
const highest = readFirst("where seq = (select max(seq) from accounts)");
const lastKey = readFirst("order by account desc");
const lastCode = readFirst("order by code desc");

test.for([
  ["an index on the balance", overdrafts, "numeric(12, 0)", ["account"]],
  ["an index on a balance of a domain", overdrafts, "cents", ["account"]],
  ["an index on the balance, with a composite key", overdrafts, "bigint", ["account", "unit"]],
  ["the lowest balance", lowest, "bigint", ["account"]],
  ["a join", family, "bigint", ["account"]],
  ["a join, with a composite key", family, "bigint", ["account", "unit"]],
  ["the latest row", latest, "bigint", ["account"]],
  ["the previous row", previous, "bigint", ["account"]],
  ["the maximum of a column", highest, "bigint", ["account"]],
  ["the order of a column with a length and a collation", lastCode, "bigint", ["account"]],
  ["the order of the key", lastKey, "bigint", ["account"]],
  ["the order of a part of the key", lastKey, "bigint", ["account", "unit"]],
] as const)(
  "a deferral reads few rows if a shared limit uses %s",
  async ([, sql, type, keyColumn]) => {
    const db =
      await createDatabase(`create domain cents as bigint; create type unit as enum ('EUR');
    create domain ordinal as int;
    create table accounts (account int, unit unit, balance ${type}, seq ordinal unique, code varchar(9) collate "POSIX" unique);
    insert into accounts select n, 'EUR', 10, n, n from generate_series(1, ${accountCount}) as n;
    alter table accounts add primary key (${keyColumn});
    create index on accounts (balance) ${sql === lowest ? "" : "where balance < 0"};
    create table members as select account, account / 4 as family from accounts;
    create index on members (account); create index on members (family); analyze accounts, members`);
    const key = keyColumn.length === 1 ? "account" : "account/'EUR'";
    const rules = {
      operations: { spend: { takes: [key], amount: "amount" } },
      limits: { floor: { atLeast: -100 }, shared: { atLeast: { sql }, check: "after" } },
    };
    const { target, commits } = await openObservedTarget(db.url, { rules, keyColumn });
    await db.sql(flush);
    for (const [path, guardedWriter] of [
      ["transaction", undefined],
      ["loop", target.guardedWriter],
    ] as const) {
      const before = await countRowsRead(target);
      const batch = [9000, 1].map((amount) => ({
        id: `${path} ${amount}`,
        operation: "spend",
        input: { account: String(accountCount / 2), amount },
      }));
      expect(await settle({ ...target, guardedWriter }, batch)).toEqual([
        expect.stringMatching(/^deferred.*floor.*shared/s),
        "admitted",
      ]);
      expect(commits.splice(0)).toEqual([path]);
      const rowsRead = (await countRowsRead(target)) - before;
      expect(rowsRead).toBeGreaterThan(0);
      expect.soft(rowsRead, path).toBeLessThan(accountCount / 10);
    }
  },
);

test.for([
  ["one item, in a table of one shop without statistics", 1, 1, ""],
  ["30 items from different shops", 30, 100, "analyze accounts"],
] as const)(
  "a deferred order of %s finds its rows by their whole composite key",
  async ([, itemCount, shopCount, analyze]) => {
    const db =
      await createDatabase(`create table accounts (shop int, sku int, balance bigint, shelf int, primary key (shop, sku));
    insert into accounts select n % ${shopCount}, n / ${shopCount}, 100, n / 5 from generate_series(0, ${accountCount}) as n;
    create index on accounts (shelf); ${analyze}`);
    const sql = "-(select sum(balance) from accounts o where o.shelf = accounts.shelf)";
    const rules = {
      operations: { order: { takes: ["items.shop/items.sku"], amount: "items.count" } },
      limits: { floor: { atLeast: 0 }, shared: { atLeast: { sql }, check: "after" } },
    };
    const { target, commits } = await openObservedTarget(db.url, {
      rules,
      keyColumn: ["shop", "sku"],
    });
    await db.sql(flush);
    for (const [path, guardedWriter] of [
      ["transaction", undefined],
      ["loop", target.guardedWriter],
    ] as const) {
      const before = await countRowsRead(target);
      const items = Array.from({ length: itemCount }, (_, n) => ({ shop: n, sku: n, count: 101 }));
      const batch = [items, [{ shop: 0, sku: 0, count: 1 }]].map((each, index) => ({
        id: `${path} ${index}`,
        operation: "order",
        input: { items: each },
      }));
      expect(await settle({ ...target, guardedWriter }, batch)).toEqual([
        expect.stringMatching(/^deferred.*floor/s),
        "admitted",
      ]);
      expect(commits.splice(0)).toEqual([path]);
      expect.soft((await countRowsRead(target)) - before, path).toBeLessThan(accountCount / 10);
    }
  },
);
