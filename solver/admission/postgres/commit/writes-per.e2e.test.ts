import { describe, expect, onTestFinished, test } from "vitest";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";
import type { WriteCallback } from "../index.ts";
import { openObservedTarget, settle } from "./paths.testing.ts";

const { admin, createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql};
create table history (position serial primary key, n int, account text references accounts);
create table totals as select 0 as n`;
const record = "insert into history (n) select ordinal from admitted where leg = 1";
const count = "update totals set n = n + 1";
const transfers = ["a", "b", "c"].map((id) => transfer(id, "ann", "bo", 1));
const batchCsv = "id,source,target,amount\na,ann,bo,1\nb,ann,bo,1\nc,ann,bo,1\n";

type Database = Awaited<ReturnType<typeof createDatabase>>;

const readOrdinals = async (db: Database) =>
  (await db.sql("select n from history order by position")).join();

const createTrigger = (event: string, body = "null") => `
create function run() returns trigger language plpgsql as 'begin ${body}; return new; end';
create trigger run ${event} for each row execute function run()`;

// biome-ignore format: one case per line.
test.for([
  ["nothing else", "1,2,3", "", []],
  ["a write to another table", "1,2,3", "", [count]],
  ["a trigger that its insert does not run", "1,2,3", createTrigger("before update on history"), []],
  ["a trigger on the balance table", "1,2,3", createTrigger("after update on accounts", count), []],
  ["a write that advances another sequence", "1,2,3", "create sequence tickets", ["update totals set n = nextval('tickets')"]],
  ["a write that advances its sequence", "1,1,1", "", ["update totals set n = nextval('history_position_seq')"]],
  ["a trigger of its own", "1,1,1", createTrigger("before insert on history"), []],
  ["a trigger that reads its table", "1,1,1", createTrigger("after update on accounts", "perform from history"), []],
  ["a trigger that reads it through a view", "1,1,1", `create view past as table history; ${createTrigger("after update on accounts", "perform from past")}`, []],
  ["a function in a default", "1,1,1", "create function one() returns int language sql as 'select 1'; alter table history add x int default one()", []],
  ["a foreign key to itself", "1,1,1", "alter table history add parent int references history", []],
  ["a write that reads its table", "1,1,1", "", ["update totals set n = (select count(*) from history)"]],
  ["a write to a table that it refers to", "1,1,1", "", ["update accounts set note = 'x'"]],
  ["a write that reads its sequence", "1,1,1", "", ["update totals set n = lastval()"]],
  ["a write that shares its sequence", "1,1,1", "create table other (like history including defaults)", ["insert into other (n) select 1 from admitted"]],
] as const)("a history insert beside %s stores the ordinals %s", async ([, ordinals, setup, others]) => {
  const db = await createDatabase(`${schemaSql}; ${setup}`);
  const { target } = await openObservedTarget(db.url, { rules: { writesPer: "operation", writes: [record, ...others] } });
  expect(await settle(target, transfers)).toEqual(["admitted", "admitted", "admitted"]);
  expect(await readOrdinals(db)).toBe(ordinals);
});

test.for([
  ["order by ordinal, leg", "1,2,3"],
  ["and input ->> 'source' = 'ann' order by 1", "1,2,3"],
  ["order by ordinal desc", "1,1,1"],
  ["order by account, ordinal", "1,1,1"],
  ["and ordinal > 0", "1,1,1"],
  ["on conflict do nothing", "1,1,1"],
])("a history insert that ends with %s stores the ordinals %s", async ([rest, ordinals]) => {
  const db = await createDatabase(schemaSql);
  const { target } = await openObservedTarget(db.url, {
    rules: { writesPer: "operation", writes: [`${record} ${rest}`] },
  });
  await settle(target, transfers);
  expect(await readOrdinals(db)).toBe(ordinals);
});

test("an insert stops being batched when its table gets a trigger", async () => {
  const db = await createDatabase(schemaSql);
  const { target } = await openObservedTarget(db.url, {
    rules: { writesPer: "operation", writes: [record] },
  });
  await db.sql(createTrigger("before insert on history"));
  await settle(target, transfers);
  expect(await readOrdinals(db)).toBe("1,1,1");
});

test.for([
  ["operation", 3],
  ["batch", 1],
] as const)("with writesPer %s, three operations add %i to a counter", async ([writesPer, n]) => {
  const rules = { writes: [count], writesPer };
  const db = await createDatabase(schemaSql);
  const files = { "rules.json": createRulesFile(rules).text, "batch.csv": batchCsv };
  expect(await db.admit(files)).toMatchObject({
    exitCode: 0,
    stderr: expect.not.stringMatching(/Warning|one at a time/),
  });
  const { target, paths } = await openObservedTarget(db.url, { rules });
  await settle(
    target,
    transfers.map((each) => ({ ...each, id: `${each.id}2` })),
  );
  expect([paths, await db.sql("table totals")]).toEqual([["transaction"], [[2 * n]]]);
});

test("with writesPer batch, an update that would lose an operation's leg fails it", async () => {
  const db = await createDatabase(schemaSql);
  const writes = ["update totals set n = n + delta from admitted where leg = 2"];
  const rules = createRulesFile({ writes, writesPer: "batch" }).text;
  const { exitCode, stderr } = await db.admit({ "rules.json": rules, "batch.csv": batchCsv });
  expect(stderr).toContain("matches one row with several legs");
  expect([exitCode, await db.sql("table totals")]).toEqual([1, [[1]]]);
  expect(await db.readBalances()).toMatchObject({ bo: "61" });
});

test("the rules reject any other writesPer", async () => {
  const db = await createDatabase();
  await expect(db.open({ sources: [createRulesFile({ writesPer: "leg" })] })).rejects.toThrow(
    'at /writesPer: expected "operation" or "batch"',
  );
});

test("the writes run for each operation if the role cannot use PL/pgSQL", async () => {
  const db = await createDatabase(schemaSql);
  await admin.query("revoke usage on language plpgsql from public");
  onTestFinished(async () => void (await admin.query("grant usage on language plpgsql to public")));
  const { target, paths } = await openObservedTarget(db.url, { rules: { writes: [count] } });
  await settle(target, transfers);
  expect([paths, await db.sql("table totals")]).toEqual([["transaction"], [[3]]]);
});

test("a write that fails for one operation of a batch fails only that one", async () => {
  const db = await createDatabase(`${schemaSql}; alter table totals add check (n <> 3)`);
  const writes = ["update totals set n = n + (select max(delta) from admitted)"];
  const { target } = await openObservedTarget(db.url, { rules: { writes } });
  const batch = [1, 2, 4].map((amount) => transfer(`t${amount}`, "ann", "bo", amount));
  expect(await settle(target, batch)).toEqual([
    "admitted",
    expect.stringContaining("totals_n_check"),
    "admitted",
  ]);
});

// biome-ignore format: one case per line.
test.for([
  ["update totals set n = abs(delta) from admitted where true", "admitted", 30],
  ["update totals as t set n = (array[abs(delta), 0])[1], m = (leg is distinct from 3)::int from admitted a where t.m = 0 returning n; -- paid", "admitted", 30],
  ["update totals set n = delta from admitted where true", "operation", 0],
  ["update totals set n = abs(delta), m = leg from admitted where true", "operation", 0],
  ["update totals set n = m + abs(delta) from admitted where true", "operation", 0],
] as const)("if both legs match one row in %s, the outcome is %s", async ([write, outcome, n]) => {
  const db = await createDatabase(`${schemaSql}; alter table totals add m int default 0`);
  const { submit } = await db.open({ sources: [createRulesFile({ writes: [write] })] });
  expect(await collectOutcomes([submit(transfer("a", "ann", "bo", 30))])).toEqual([outcome]);
  expect(await db.sql("select n from totals")).toEqual([[n]]);
});

test.for([1, 3])(
  "an update of a large table by its key scans nothing for %i operations",
  async (size) => {
    const db = await createDatabase(`${accountsTableSql};
    create table spent (account text primary key, n bigint); create table scans (n bigint);
    insert into spent select g::text, 0 from generate_series(1, 10000) g union all select account, 0 from accounts; analyze spent`);
    const writes = [
      "update spent s set n = n + change from (select account, sum(delta) as change from admitted group by account) as a where a.account = s.account",
      "insert into scans select pg_stat_get_xact_numscans('spent'::regclass)",
    ];
    const { target } = await openObservedTarget(db.url, { rules: { writes } });
    await settle(target, transfers.slice(0, size));
    expect(await db.sql("select max(n)::int from scans")).toEqual([[0]]);
  },
);

describe("a callback beside a limit from the row", () => {
  const setup = `${accountsTableSql}; alter table accounts add floor int default 0;
    create table outbox (id text); create table blocks (account text); insert into blocks values ('nobody')`;
  const blocked = "(select count(*) * 1000 from blocks b where b.account = accounts.account)";

  async function run(limit: string, sql: string, prepare = async (_role: string) => {}) {
    const db = await createDatabase(setup);
    await prepare(db.role);
    const sizes: number[] = [];
    const write: WriteCallback = (operations, client) => {
      sizes.push(operations.length);
      return client.query(sql);
    };
    const limits = { floor: { atLeast: { sql: limit }, check: "before" } };
    const { submit } = await db.open({
      sources: [createRulesFile({ limits, writesPer: "operation" })],
      write,
    });
    const outcomes = await collectOutcomes(transfers.map((each) => submit(each)));
    return { sizes, outcomes: outcomes.join() };
  }

  const outbox = "insert into outbox values ('x')";

  test.for(["floor", blocked])("runs once if it leaves %s alone", async (limit) => {
    expect(await run(limit, outbox)).toEqual({
      sizes: [3],
      outcomes: "admitted,admitted,admitted",
    });
  });

  test.for([
    ["floor", "update accounts set floor = 1000"],
    [blocked, "insert into blocks values ('ann')"],
    ["(select 1000 - 1000 * count(*) from blocks)", "truncate blocks"],
  ] as const)("starts again one at a time if %s is changed by: %s", async ([limit, sql]) => {
    expect(await run(limit, sql)).toEqual({
      sizes: [3, 1],
      outcomes: "admitted,deferred,deferred",
    });
  });

  test("starts again one at a time even if its changes cancel out", async () => {
    const { sizes } = await run("floor", "update accounts set floor = floor");
    expect(sizes).toEqual([3, 1, 1, 1]);
  });

  test.for([
    [undefined, [63, 63, 63]],
    [1, [61, 62, 63]],
  ] as const)(
    "with writesPer and batchMax %s, reads the balances %j",
    async ([batchMax, balances]) => {
      const db = await createDatabase(setup);
      const write: WriteCallback = async (operations, client) => {
        for (const _ of operations)
          await client.query(
            "insert into outbox select balance from accounts where account = 'bo'",
          );
      };
      const sources = [
        createRulesFile({
          writesPer: "operation",
          limits: { floor: { atLeast: { sql: "floor" } } },
        }),
      ];
      const { submit } = await db.open({ sources, write, batchMax });
      await Promise.all(transfers.map((each) => submit(each)));
      expect((await db.sql("select id::int from outbox order by 1")).flat()).toEqual(balances);
    },
  );

  test("runs for each operation without track_counts", async () => {
    const { sizes } = await run("floor", outbox, async (role) => {
      await admin.query(`alter role ${role} set track_counts = off`);
    });
    expect(sizes).toEqual([1, 1, 1]);
  });
});
