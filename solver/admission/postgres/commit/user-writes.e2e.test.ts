import { describe, expect, test } from "vitest";
import { accountsTableSql, createRulesFile, transfer, useTestServer } from "../database.testing.ts";
import { openObservedTarget, settle } from "./paths.testing.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql}; alter table accounts alter balance type numeric(12, 4);
create table history (position int generated always as identity, n serial, account text references accounts, entry text);
create function total() returns numeric language plpgsql as 'begin return (select max(balance) from accounts); end'`;

const record = (value: string) => `insert into history (entry) select ${value} from admitted`;
const batches = [
  [
    transfer("a", "ann", "bo", "1.50"),
    transfer('b"\\', "bo", "ann", 7),
    transfer("c", "cy", "cy", 2),
  ],
  [transfer("large", "cy", "bo", 99)],
  [transfer("a", "ann", "bo", "1.50"), transfer("d", "bo", "cy", 1)],
];

test.for([
  ["every column", "statement", `${record("to_json(admitted)")};`],
  ["some columns", "statement", `${record("concat(operation_id, account, delta, input)")} -- legs`],
  ["renamed columns", "statement", `${record("concat(d, g, h)")} as x (a, b, c, d, e, f, g, h)`],
  [
    "the row in a list",
    "statement",
    `${record("v")}, lateral (values (to_json(admitted)), (null)) as l (v)`,
  ],
  ["a row even for no operation", "statement", record("count(*)")],
  [
    "the new balances",
    "transaction",
    `${record("balance")} join accounts using (account) order by 1`,
  ],
  ["the new balances through a function", "transaction", record("total()")],
  ["its own table's size", "transaction", record("(select count(*) from history)")],
])(
  "an insert of %s starts as a %s, and stores what a transaction would",
  async ([, path, write]) => {
    const run = async (isGuarded: boolean) => {
      const db = await createDatabase(schemaSql);
      const { target, paths } = await openObservedTarget(db.url, {
        rules: { writes: [write], writesPer: "batch" },
        scale: 2,
      });
      const outcomes = [];
      for (const batch of batches)
        outcomes.push(
          await settle(isGuarded ? target : { ...target, guardedWriter: undefined }, batch),
        );
      if (isGuarded) expect(paths.slice(0, 2)).toEqual([path, path]);
      return [
        outcomes,
        await db.readBalances(),
        await db.sql("select entry from history order by position"),
      ];
    };
    expect(await run(true)).toEqual(await run(false));
  },
);

test("a write with the literal 'now' gets the time of each batch", async () => {
  const db = await createDatabase(schemaSql);
  const { target } = await openObservedTarget(db.url, {
    rules: { writes: [record("'now'::timestamptz")] },
    scale: 2,
  });
  for (const id of ["a", "b"]) await settle(target, [transfer(id, "ann", "bo", 1)]);
  expect(await db.sql("select distinct entry from history")).toHaveLength(2);
});

test("a prepared write survives a migration that changes its result", async () => {
  const db = await createDatabase(schemaSql);
  const { target } = await openObservedTarget(db.url, {
    rules: { writes: [`${record("1")} returning *`] },
    scale: 2,
  });
  await settle(target, [transfer("a", "ann", "bo", 1)]);
  await db.sql("alter table history add extra int");
  expect(await settle(target, [transfer("b", "ann", "bo", 1)])).toEqual(["admitted"]);
});

describe("an operation with two legs and an ungrouped update", () => {
  const setup = `${accountsTableSql};
    create table totals (account text primary key, n int); insert into totals values ('ann', 0), ('bo', 0);
    create table parts (account text, n int) partition by list (account);
    create table ann partition of parts for values in ('ann'); create table rest partition of parts default;
    insert into parts table totals;
    create table quiet as table totals;
    create trigger skip before update on quiet for each row execute function suppress_redundant_updates_trigger()`;
  const legs = "from admitted a where a.account = t.account";
  const bySource = "t.account = input ->> 'source'";
  const add = `update totals t set n = n + delta ${legs}`;
  const run = async (write: string, target: string) => {
    const db = await createDatabase(setup);
    const { submit } = await db.open({
      sources: [createRulesFile({ writes: [write], writesPer: "operation" })],
    });
    const submitted = submit(transfer("a", "ann", target, 5));
    const outcome = await submitted.then(({ verdict }) => verdict, String);
    const [[sum] = []] = await db.sql(
      "select sum(abs(n))::int from (table totals union all table parts union all table quiet) t",
    );
    return { outcome, sum, balances: await db.readBalances() };
  };

  // biome-ignore format: one case per line.
  const byKey = [
    [add, 10],
    [`${add}; -- returning (`, 10],
    [`${add} and ') returning' <> $$;$$ and e'\\')' <> '' -- end`, 10],
    [`${add} returning n`, 10],
    [`with u as (${add}) select from admitted`, 10],
    [`with u as (${add}) insert into totals values ('cy', 0) on conflict (account) do update set n = 0`, 10],
    [`with "A b" as materialized (select account, delta as d from admitted) update totals t set n = n + d from "A b" where "A b".account = t.account`, 10],
    [`update totals t set n = balance_after ${legs}`, 260],
    [`update totals t set (n) = (select n + delta) ${legs}`, 10],
    [`with u as (update totals t set n = (to_json(a) ->> 'delta')::int ${legs}) select from admitted`, 10],
    [`update parts t set n = n + delta ${legs}`, 10],
    [`update quiet t set n = n + delta ${legs}`, 10],
  ] as const;

  test.for([
    ...byKey.map(([write]) => [write, "ann"] as const),
    [`update totals t set n = n + delta from admitted where ${bySource}`, "bo"],
    [
      `update totals t set n = n + balance from admitted join accounts using (account) where ${bySource}`,
      "bo",
    ],
    [
      `update totals t set n = n + (select balance from accounts where account = a.account) from admitted a where ${bySource}`,
      "bo",
    ],
  ] as const)("fails and writes nothing if a leg would be lost in: %s", async ([write, target]) => {
    expect(await run(write, target)).toEqual({
      outcome: expect.stringMatching(/\/writes\/0 matches one row with several legs.*group by/),
      sum: 0,
      balances: { ann: "200", bo: "60", cy: "40" },
    });
  });

  test.for([...byKey, [`update quiet t set n = n + greatest(delta, 0) ${legs}`, 5]] as const)(
    "is admitted if its legs match different rows in: %s",
    async ([write, sum]) => {
      expect(await run(write, "bo")).toMatchObject({ outcome: "admitted", sum });
    },
  );

  test("fails alone in the command's batch", async () => {
    const db = await createDatabase(setup);
    const { exitCode, stderr } = await db.admit({
      "rules.json": createRulesFile({ writes: [add], writesPer: "operation" }).text,
      "batch.csv": "id,source,target,amount\na,ann,bo,1\nb,ann,ann,2\nc,ann,bo,4\n",
    });
    expect(stderr).toContain('Operation "b": The statement at /writes/0 matches one row');
    expect([exitCode, await db.sql("select n from totals order by account")]).toEqual([
      1,
      [[-5], [5]],
    ]);
  });

  // biome-ignore format: one case per line.
  test.for([
    [`${add} and delta < 0`, 5],
    [`${add} and leg = 2`, 5],
    [`update totals t set n = n + 1 ${legs}`, 1],
    [`update totals t set n = n + ordinal + (input ->> 'amount')::int ${legs}`, 6],
    [`with u as (update totals t set n = n + (input ->> 'amount')::int ${legs}) select from admitted`, 5],
    [`update totals t set n = b.balance from admitted a join accounts b using (account) where a.account = t.account`, 200],
    [`update totals t set n = n + balance from admitted join accounts b on b.account = input ->> 'target' where ${bySource}`, 200],
    [`update totals t set n = n + (select sum(abs(delta)) from admitted b where b.account = t.account) ${legs}`, 10],
    ["update totals t set n = n + d from (select account, sum(abs(delta)) as d from admitted group by 1) a where a.account = t.account", 10],
  ] as const)("is admitted if one row loses nothing in: %s", async ([write, sum]) => {
    expect(await run(write, "ann")).toMatchObject({ outcome: "admitted", sum });
  });
});

// biome-ignore format: one case per line.
test.for([
  "(select account, sum(delta) as d from admitted group by 1) a join accounts b using (account) where b.note = t.note",
  "(select 'kept' as note, sum(delta) as d from admitted group by account, ordinal) a where a.note = t.note",
  "(select account, sum(delta) as d from admitted group by 1) a",
  "(select distinct on (account) left('kept' || account, 4) as note, delta as d from admitted) a where a.note = t.note",
  "(select min(replace(operation, 'spend', 'kept')) as note, sum(delta) as d from admitted group by account) a where a.note = t.note",
  "(select left('kept' || account, 4) as note, sum(delta) as d from admitted group by account) a where a.note = t.note",
  "(select account, sum(delta) as d from admitted group by 1) a where t.note = 'kept'",
  "(select account, sum(delta) as d from admitted group by 1) a where a.account = t.note or a.account < t.note",
  "(select account, sum(delta) as d from admitted group by 1) a where left(a.account, 0) = left(t.note, 0)",
])("an update loses nothing if several groups match one row in: %s", async (source) => {
  const db = await createDatabase(`${accountsTableSql}; create table totals as select 'kept' as note, 0 as n`);
  const operations = { spend: { takes: ["account"], amount: "amount" } };
  const writes = [`update totals t set n = n + d from ${source}`];
  const { submit } = await db.open({ sources: [createRulesFile({ operations, writes })] });
  const spend = (id: string) => submit({ id, operation: "spend", input: { account: id, amount: 5 } });
  await Promise.all(["ann", "bo", "cy"].map(spend));
  expect(await db.sql("select n from totals")).toEqual([[-15]]);
});

describe("a total of two accounts", () => {
  const setup = `${accountsTableSql}; create table totals as select 'kept' as note, 0 as n, 5 as fee;
    create unique index on totals (note); create table seen as select account, note, 0 as n from accounts;
    create table lines (id text, note text, n int);
    create view ruled as table totals;
    create rule instead as on update to ruled do instead update totals set n = new.n where note = old.note`;
  const operations = {
    spend: { takes: ["source"], amount: "amount" },
    both: { takes: ["source", "target"], amount: "amount" },
  };
  const grouped = (filter = "true") =>
    `(select account, sum(delta) as d from admitted where ${filter} group by 1) a`;
  const byNote = (filter = "true") =>
    `(select note, sum(delta) as d from admitted join accounts using (account) where ${filter} group by 1) a`;
  const addLines = "insert into lines select operation_id, 'kept', delta from admitted";

  async function run(writes: readonly string[], rows: readonly string[]) {
    const db = await createDatabase(setup);
    const batch = rows.map((row, id) => {
      const [operation, source, target = ""] = row.split(" ");
      return `${id},${operation},${source},${target},5\n`;
    });
    const { exitCode, stderr } = await db.admit({
      "rules.json": createRulesFile({ operations, writes, writesPer: "operation" }).text,
      "batch.csv": `id,operation,source,target,amount\n${batch.join("")}`,
    });
    const [[total] = []] = await db.sql("select n from totals");
    return { exitCode, stderr, total };
  }

  // biome-ignore format: one case per line.
  const byLeg = [
    [`with u as (update seen s set n = n + d from ${grouped()} where a.account = s.account returning note, d) update totals t set n = n + d from u where u.note = t.note`],
    [addLines, "update totals t set n = t.n + l.n from lines l where l.note = t.note and l.id in (select operation_id from admitted)"],
    [addLines, "update totals t set n = t.n + l.n from lines l where l.note = t.note", "delete from lines"],
    [addLines, "update totals t set n = t.n + l.n from admitted a join lines l on l.id = a.operation_id where l.note = t.note"],
    [`update totals t set n = n + d from ${grouped()} join accounts b using (account) where b.note = t.note`],
    [`with u as (update totals t set n = n + d from ${byNote("account = 'ann'")} where a.note = t.note) update totals t set n = n + d from ${byNote("account <> 'ann'")} where a.note = t.note`],
  ].map((writes) => [writes] as const);

  test.for(byLeg)("counts every operation of a batch with %j", async ([writes]) => {
    expect(await run(writes, ["spend ann", "spend bo", "spend ann"])).toMatchObject({
      exitCode: 0,
      total: -15,
    });
  });

  test.for(["delete from seen", "update seen set note = 'gone'"])(
    "admits an operation if a row stops matching while its update waits for: %s",
    async (change) => {
      const db = await createDatabase(setup);
      const writes = [
        "update seen s set n = n + delta from admitted a where a.account = s.account and note = 'kept'",
      ];
      const { submit } = await db.open({ sources: [createRulesFile({ writes })] });
      const other = await db.connect();
      await other.query(`begin; ${change} where account = 'ann'`);
      const submitted = submit(transfer("a", "ann", "bo", 5));
      await db.waitUntilBlocked();
      await other.query("commit");
      expect(await submitted).toMatchObject({ verdict: "admitted" });
      expect(await db.sql("select sum(n)::int from seen")).toEqual([[5]]);
    },
  );

  test.for(byLeg)("fails an operation whose second leg would be lost with %j", async ([writes]) => {
    expect(await run(writes, ["both ann bo"])).toMatchObject({
      stderr: expect.stringContaining("matches one row with several legs"),
      total: 0,
    });
  });

  test("an update of a view with a rewrite rule runs for an operation with two legs", async () => {
    const write = "update ruled t set n = n + delta from admitted where account = 'bo'";
    expect(await run([write], ["both ann bo"])).toMatchObject({ exitCode: 0, total: -5 });
  });
});

test.for([[0], [{ sql: "0" }]])(
  "with the limit %j, triggers see a new row's initial balance and then its change",
  async ([atLeast]) => {
    const db =
      await createDatabase(`${accountsTableSql}; create table log (event text, balance int);
      create function log() returns trigger language plpgsql as $$ begin insert into log values (tg_op, new.balance); return null; end $$;
      create trigger log after insert or update on accounts for each row when (new.account = 'dee') execute function log()`);
    const sources = [createRulesFile({ limits: { floor: { atLeast } }, newKeys: 10 })];
    await (await db.open({ sources })).submit(transfer("a", "ann", "dee", 50));
    expect((await db.sql("table log")).flat()).toEqual(["INSERT", 10, "UPDATE", 60]);
  },
);
