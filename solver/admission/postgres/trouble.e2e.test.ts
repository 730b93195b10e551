import { describe, expect, onTestFinished, test } from "vitest";
import { findPgbouncer, startPooler } from "../../../scripts/servers/pgbouncer.ts";
import { openObservedTarget, settle } from "./commit/paths.testing.ts";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "./database.testing.ts";
import type { WriteCallback } from "./index.ts";

const { server, createDatabase } = await useTestServer();
const pgbouncer = findPgbouncer();

/** The sequence `tries` counts how often an operation is written, also in transactions that are rolled back. */
const schemaSql = `${accountsTableSql}; create sequence tries;
create table shops (account text primary key, taken int default 0); insert into shops select account from accounts;
create table sales (position int default nextval('tries'), id text, account text constraint known_shop references shops, balance int)`;
const sell =
  "insert into sales (id, account, balance) select operation_id, account, balance_after from admitted where leg = 2";
const take =
  "update shops s set taken = taken + abs(delta) from admitted a where a.account = s.account";
const shared = { atLeast: { sql: "(select 0 * count(*) from accounts o)" }, check: "after" };

const indexes = Array.from({ length: 64 }, (_, index) => index);
const isOdd = (index: number) => index % 16 === 7;
/** Every sixteenth transfer goes to `cy`. */
const transfers = indexes.map((index) =>
  transfer(`t${index}`, "ann", isOdd(index) ? "cy" : "bo", 1),
);
const others = transfers.filter((_, index) => !isOdd(index));
/** The failed batch, a screening and the commit each write an operation at most once. */
const triesMax = 3 * transfers.length;

describe.for(["directly", "behind PgBouncer"])("an admitter that connects %s", (route) => {
  const it = test.skipIf(route !== "directly" && pgbouncer === undefined);

  async function prepare(setup = "") {
    const db = await createDatabase(`${schemaSql}; ${setup}`);
    if (route === "directly") return { db, database: db.url };
    const pooler = await startPooler(pgbouncer ?? "", server, { connections: 2, user: db.role });
    onTestFinished(() => pooler.stop());
    return { db, database: pooler.url() };
  }

  it.for([
    ["a foreign key", "", {}],
    [
      "a deferred foreign key",
      "alter table sales alter constraint known_shop initially deferred",
      {},
    ],
    ["a foreign key of new rows", "delete from accounts where account <> 'ann'", { newKeys: 60 }],
    ["a foreign key beside a shared limit", "", { limits: { shared } }],
  ] as const)(
    "finds all failures of %s in one pass, and keeps their causes and the order",
    async ([, setup, rules]) => {
      const { db, database } = await prepare(`delete from shops where account = 'cy'; ${setup}`);
      const { submit } = await db.open({
        database,
        sources: [createRulesFile({ writes: [sell, "select 1"], ...rules })],
      });
      const cause = { code: "23503", constraint: "known_shop" };
      expect(await Promise.allSettled(transfers.map(submit))).toMatchObject(
        indexes.map((index) =>
          isOdd(index)
            ? { reason: { code: "operation", cause } }
            : { value: { verdict: "admitted" } },
        ),
      );
      expect(await db.sql("select id, balance from sales order by position")).toEqual(
        others.map(({ id }, index) => [id, 61 + index]),
      );
      expect(Number(await db.sql("select last_value from tries"))).toBeLessThanOrEqual(triesMax);
    },
  );

  it("commits the operations that need no locked row of a second table together, and the others after the release", async () => {
    const { db, database } = await prepare();
    const { submit } = await db.open({ database, sources: [createRulesFile({ writes: [take] })] });
    const holder = await db.connect();
    await holder.query("begin; select from shops where account = 'cy' for update");
    const submitted = transfers.map(submit);
    await Promise.all(submitted.filter((_, index) => !isOdd(index)));
    const commits = await db.sql(
      "select count(*)::int from yichus_applied_accounts_balance group by xmin::text",
    );
    await holder.query("commit");
    expect(commits).toEqual([[60]]);
    expect(await collectOutcomes(submitted)).toEqual(indexes.map(() => "admitted"));
    expect(await db.sql("select taken from shops order by account")).toEqual([[64], [60], [4]]);
  });

  it("sets a further operation on a locked row of a second table aside without waiting for the lock", async () => {
    const { db, database } = await prepare("create sequence first_wait");
    const recordWait = `select setval('first_wait', setting::int) from admitted, first_wait, pg_settings
      where operation_id = 'further' and not is_called and name = 'lock_timeout'`;
    const sources = [createRulesFile({ writes: [recordWait, take] })];
    const { submit } = await db.open({ database, sources });
    const holder = await db.connect();
    await holder.query("begin; select from shops where account = 'cy' for update");
    const blocked = [];
    for (const id of ["first", "further"]) {
      blocked.push(submit(transfer(id, "ann", "cy", 1)));
      await submit(transfer(`after ${id}`, "ann", "bo", 1));
    }
    await holder.query("commit");
    expect(await collectOutcomes(blocked)).toEqual(["admitted", "admitted"]);
    expect(await db.sql("select last_value::int, is_called from first_wait")).toEqual([[1, true]]);
    expect(await db.sql("select taken from shops order by account")).toEqual([[4], [2], [2]]);
  });

  it.for(["a write", "the callback"])(
    "admits an operation that needs the row of one that an earlier credit funds, in %s",
    async (place) => {
      const { db, database } = await prepare(
        "create table holds (id text primary key, parent text references holds)",
      );
      const hold =
        "insert into holds select operation_id, case operation_id when 'capture' then 'reserve' end from";
      const write: WriteCallback = (operations, { query }) =>
        query(`${hold} unnest($1::text[]) as operation_id`, [operations.map(({ id }) => id)]);
      const sources = [createRulesFile({ writes: [`${hold} admitted where leg = 1`] })];
      const { submit } = await db.open({
        database,
        ...(place === "a write" ? { sources } : { write }),
      });
      const batch = [
        transfer("fund", "ann", "cy", 50),
        transfer("reserve", "cy", "bo", 80),
        transfer("capture", "bo", "ann", 1),
        transfer("other", "bo", "ann", 1),
      ];
      expect(await collectOutcomes(batch.map(submit))).toEqual(Array(4).fill("admitted"));
    },
  );

  it.for([
    ["deferred", "ann", 999],
    ["refused", "ann", 0],
    ["inconclusive", "nobody", 1],
  ] as const)(
    "continues the loop after each operation that is %s",
    async ([verdict, source, amount]) => {
      const { db, database } = await prepare();
      const { target, paths } = await openObservedTarget(database, {
        rules: { limits: { shared }, writes: [sell] },
      });
      const batch = transfers.map((each, index) =>
        isOdd(index) ? transfer(each.id, source, "bo", amount) : each,
      );
      expect((await settle(target, batch)).map((each) => each.split(":")[0])).toEqual(
        indexes.map((index) => (isOdd(index) ? verdict : "admitted")),
      );
      expect(paths).toEqual(["transaction", "loop", "transaction", "loop"]);
      expect(await db.sql("select id, balance from sales order by position")).toEqual(
        others.map(({ id }, index) => [id, 61 + index]),
      );
    },
  );

  it.for([{}, { limits: { shared } }])(
    "keeps an ungrouped update in one statement per transaction, and fails a transfer that would lose a leg, with %j",
    async (rules) => {
      const { db, database } = await prepare(
        "alter table sales add sent timestamptz default statement_timestamp()",
      );
      const { submit } = await db.open({
        database,
        sources: [createRulesFile({ writes: [take, sell], ...rules })],
      });
      await Promise.all(transfers.map(submit));
      expect(await db.sql("select distinct sent from sales")).toHaveLength(
        "limits" in rules ? 2 : 1,
      );
      const later = ["bo", "ann", "cy"].map((target) => submit(transfer(target, "ann", target, 1)));
      expect(await collectOutcomes(later)).toEqual(["admitted", "operation", "admitted"]);
      expect(await db.sql("select sum(taken)::int from shops")).toEqual([[2 * 66]]);
    },
  );

  it.for([
    ["a write", { writes: [take] }],
    ["a limit", { limits: { floor: { atLeast: { sql: "(select min(taken) from shops)" } } } }],
  ] as const)("gives the code setup while a column that %s names is renamed", async ([, rules]) => {
    const { db, database } = await prepare();
    const { submit } = await db.open({ database, sources: [createRulesFile(rules)] });
    const run = () => collectOutcomes(transfers.slice(0, 3).map(submit));
    await db.sql("alter table shops rename taken to sold");
    expect([...(await run()), ...(await run())]).toEqual(Array(6).fill("setup"));
    await db.sql("alter table shops rename sold to taken");
    expect(await run()).toEqual(Array(3).fill("admitted"));
  });
});

test("the command finds all failures in one pass", async () => {
  const db = await createDatabase(`${schemaSql}; delete from shops where account = 'cy'`);
  const rows = transfers.map(({ id, input }) => `${id},ann,${input.target},1\n`);
  const { stdout } = await db.admit({
    "rules.json": createRulesFile({ writes: [sell] }).text,
    "batch.csv": `id,source,target,amount\n${rows.join("")}`,
  });
  expect(stdout).toContain("Failed: t7 t23 t39 t55\nCommitted 60 operations");
  expect(Number(await db.sql("select last_value from tries"))).toBeLessThanOrEqual(triesMax);
});
