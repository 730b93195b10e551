import { describe, expect, onTestFinished, test } from "vitest";
import { findPgbouncer, startPooler } from "../../../../scripts/servers/pgbouncer.ts";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";
import type { AdmitterOptions, WriteCallback } from "../index.ts";

const { server, admin, createDatabase } = await useTestServer();
const pgbouncer = findPgbouncer();

const partitionedSql = `
create table accounts (account text primary key, balance bigint not null, note text) partition by list (account);
create table early partition of accounts for values in ('ann', 'bo'); create table late partition of accounts default;
insert into accounts values ('ann', 200), ('bo', 60), ('cy', 40)`;

const untouched = { ann: "200", bo: "60", cy: "40" };

const createTrigger = (event: string, body: string, name = "on_write") =>
  `create function ${name}() returns trigger language plpgsql as $$ begin ${body}; end $$;
create trigger ${name} ${event} for each row execute function ${name}()`;

const sendEach =
  (...statements: readonly string[]): WriteCallback =>
  async (operations, client) => {
    for (const { id } of operations)
      for (const sql of statements) await client.query(sql.replace("ID", `'${id}'`));
  };

const insertOrders = sendEach("insert into orders values (ID)");

type Setup = Pick<AdmitterOptions, "write"> & { readonly sql?: string; readonly rules?: object };

async function startPool(role: string, connections: number): Promise<string> {
  const pooler = await startPooler(pgbouncer ?? "", server, { connections, user: role });
  onTestFinished(pooler.stop);
  return pooler.url();
}

describe("without writesPer", () => {
  const log = "perform nextval('calls')";
  test.for([
    ["an after trigger", "after update", "null", 4],
    ["a before trigger that names the balance", "before update", "new.note := new.balance", 4],
    ["a before trigger that writes", "before update", "insert into orders values ('')", 4],
    ["a before trigger whose function names the balance", "before update", "perform get(new)", 4],
    ["a before trigger that notifies", "before update", "perform pg_notify('a', new::text)", 4],
    ["a before trigger that only sets a time", "before update", "new.note := now()", 2],
  ] as const)("%s sees each operation only if it could notice", async ([, event, body, count]) => {
    const db =
      await createDatabase(`${accountsTableSql}; create table orders (id text); create sequence calls;
      create function get(a accounts) returns bigint language sql as 'select a.balance';
      ${createTrigger(`${event} on accounts`, `${log}; ${body}; return new`)}`);
    const countCalls = async () => Number((await db.sql("select last_value from calls"))[0]?.[0]);
    const { submit } = await db.open();
    await Promise.all([transfer("a", "ann", "bo", 9), transfer("b", "bo", "ann", 5)].map(submit));
    expect(await countCalls()).toBe(count);
    await db.admit({ "batch.csv": "id,source,target,amount\nc,ann,bo,9\nd,bo,ann,5\n" });
    expect(await countCalls()).toBe(2 * count);
  });

  const onHistory = "insert into history values (new.account); return null";
  const historySql = `${accountsTableSql}; create table history (account text, at timestamptz default now(), unique (account, at));
    ${createTrigger("after update on accounts", onHistory)}`;
  const step = '"writesPer": "batch"';

  test.for([
    ["is not set", {}, true],
    ['is "operation"', { writesPer: "operation" }, false],
  ] as const)(
    "a failure beside a repeated trigger names the other setting only by default: writesPer %s",
    async ([, rules, isNamed]) => {
      const db = await createDatabase(historySql);
      const { stderr } = await db.admit({
        "rules.json": createRulesFile(rules).text,
        "batch.csv": "id,source,target,amount\na,ann,bo,1\nb,ann,cy,1\n",
      });
      expect(stderr).toContain('Operation "b": PostgreSQL rejected');
      expect(stderr.includes(step)).toBe(isNamed);
    },
  );

  test.for([
    ["a transaction", {}],
    ["the operation loop", { conditions: { any: { sql: "exists (select from accounts o)" } } }],
  ] as const)("a trigger's failure in %s of a service names the setting", async ([, rules]) => {
    const db = await createDatabase(
      `${accountsTableSql}; ${createTrigger("after update on accounts", "raise 'no'")}`,
    );
    const { submit } = await db.open({ sources: [createRulesFile(rules)] });
    const submitted = ["a", "b"].map((id) => submit(transfer(id, "ann", "bo", 1)));
    await Promise.all(submitted.map((each) => expect(each).rejects.toThrow(step)));
  });

  test("a callback that reads the balances sees them as each operation left them", async () => {
    const db = await createDatabase(
      `${accountsTableSql}; create table orders (id text, account text references accounts, seen bigint)`,
    );
    const { submit } = await db.open({
      sources: [createRulesFile({ conditions: { open: { sql: "note = 'kept'" } } })],
      write: sendEach(
        "insert into orders select ID, account, balance from accounts where account = 'ann'",
      ),
    });
    await Promise.all(["a", "b"].map((id) => submit(transfer(id, "ann", "bo", 10))));
    expect(await db.sql("select id, seen from orders order by id")).toEqual([
      ["a", "190"],
      ["b", "180"],
    ]);
  });
});

describe.for([
  ["a table", accountsTableSql, false],
  ["a partitioned table", partitionedSql, false],
  ["a partitioned table behind PgBouncer", partitionedSql, true],
] as const)("on %s", ([, tableSql, isPooled]) => {
  const it = test.skipIf(isPooled && pgbouncer === undefined);
  const open = async ({ sql = "", rules = {}, write }: Setup) => {
    const db = await createDatabase(`${tableSql}; create table orders (id text); ${sql}`);
    const database = isPooled ? await startPool(db.role, 2) : db.url;
    return { db, ...(await db.open({ database, sources: [createRulesFile(rules)], write })) };
  };
  const onOrder = (statement: string) =>
    createTrigger(
      "after insert on orders",
      `if new.id = 'fee' then ${statement}; end if; return null`,
    );
  const fee = "set balance = balance - 50 where account = 'cy'";
  const dynamic = (sql: string) => `execute $q$update $q$ || $q$accounts ${sql}$q$`;
  const writes = {
    writesPer: "operation",
    writes: ["insert into orders select operation_id from admitted where leg = 1"],
  };
  const partition = tableSql === partitionedSql ? "late" : "view";
  const viewSql = "create view view as table accounts";

  it.for<[string, Setup]>([
    [
      "a trigger behind a callback",
      { sql: onOrder(`update accounts ${fee}`), write: insertOrders },
    ],
    ["dynamic SQL behind a write", { sql: onOrder(dynamic(fee)), rules: writes }],
    [
      "a subtransaction behind a callback",
      {
        sql: onOrder(`begin ${dynamic(fee)}; exception when others then raise; end`),
        write: insertOrders,
      },
    ],
    [
      "a callback's update of a view or a partition",
      { sql: viewSql, write: sendEach(`update ${partition} ${fee} and ID = 'fee'`) },
    ],
    [
      "a write's update of a view or a partition",
      { sql: `${viewSql}; ${onOrder(`update ${partition} ${fee}`)}`, rules: writes },
    ],
    [
      "a callback's delete and insert",
      {
        write:
          sendEach(`with gone as (delete from accounts where account = 'cy' and ID = 'fee' returning account)
          insert into accounts select account, -1 from gone`),
      },
    ],
    [
      "a write's delete and insert",
      {
        sql: onOrder(
          "delete from accounts where account = 'cy'; insert into accounts values ('cy', -1)",
        ),
        rules: writes,
      },
    ],
    [
      "a before trigger that a callback's update of another column fires",
      {
        sql: createTrigger(
          "before update on accounts",
          "if new.note = 'fee' then new.balance := -1; end if; return new",
        ),
        write: sendEach("update accounts set note = 'fee' where account = 'cy' and ID = 'fee'"),
      },
    ],
  ])("a balance that %s changes fails only that operation", async ([, setup]) => {
    const { db, submit } = await open(setup);
    const batch = [
      transfer("a", "ann", "bo", 1),
      transfer("fee", "ann", "bo", 2),
      transfer("b", "ann", "cy", 4),
    ];
    const submitted = batch.map(submit);
    expect(await collectOutcomes(submitted)).toEqual(["admitted", "operation", "admitted"]);
    await expect(submitted[1]).rejects.toThrow(/changed the balance of "cy"/);
    expect(await collectOutcomes([submit(transfer("fee", "ann", "bo", 2))])).toEqual(["operation"]);
    expect(await db.readBalances()).toEqual({ ann: "195", bo: "61", cy: "44" });
  });

  it("dynamic SQL may change another column of another account", async () => {
    const sql = onOrder(dynamic("set note = 'seen' where account = 'cy'"));
    const { db, submit } = await open({ sql, rules: writes });
    const submitted = ["a", "fee"].map((id) => submit(transfer(id, "ann", "bo", 1)));
    expect(await collectOutcomes(submitted)).toEqual(["admitted", "admitted"]);
    expect(await db.sql("select account from accounts where note = 'seen'")).toEqual([["cy"]]);
  });

  const openAccount = "insert into accounts values (gen_random_uuid(), 0)";

  it("dynamic SQL may insert an account with a generated key", async () => {
    const sql = onOrder(`${dynamic("set note = 'seen' where account = 'cy'")}; ${openAccount}`);
    const { db, submit } = await open({ sql, rules: writes });
    expect(await collectOutcomes([submit(transfer("fee", "ann", "bo", 1))])).toEqual(["admitted"]);
    expect(await db.sql("select from accounts")).toHaveLength(4);
  });

  it("a new account does not hide a changed balance that differs between attempts", async () => {
    const change = dynamic(`${fee} and nextval('attempts') > 1`);
    const touch = dynamic("set note = 'seen' where account = 'ann'");
    const sql = `create sequence attempts; ${onOrder(`${touch}; ${change}; ${openAccount}`)}`;
    const { submit } = await open({ sql, rules: writes });
    await expect(submit(transfer("fee", "ann", "bo", 1))).rejects.toThrow(/balance of "cy"/);
  });

  it("a callback that changes another column runs once, until a migration makes it change a balance", async () => {
    let callCount = 0;
    const { db, submit } = await open({
      sql: onOrder("update accounts set note = 'seen' where account = 'cy'"),
      write: (_, client) => {
        callCount += 1;
        return client.query("insert into orders values ('fee')").then(() => undefined);
      },
    });
    for (const id of ["a", "b"]) await submit(transfer(id, "ann", "bo", 1));
    expect(callCount).toBe(2);
    await db.sql(`drop function on_write cascade; ${onOrder(`update accounts ${fee}`)}`);
    await expect(submit(transfer("c", "ann", "bo", 1))).rejects.toThrow(/changed the balance/);
  });

  const count = (condition: string) =>
    `update totals set n = n + 1 where new.id like id || '%'; return null; exception when ${condition} then return null`;
  const totalsSql = (condition = "others") =>
    `create table totals as select unnest('{held,free}'::text[]) as id, 0 as n; ${createTrigger("after insert on orders", count(condition))}`;
  const later = { "no overdraft": { atLeast: { sql: "(select count(*) - 99 from orders)" } } };

  it.for<[string, Setup]>([
    ["every error, in a transaction", { sql: totalsSql(), rules: writes }],
    [
      "every error, in the operation loop",
      { sql: totalsSql(), rules: { ...writes, limits: later } },
    ],
    ["every error, behind a callback", { sql: totalsSql(), write: insertOrders }],
    ["the cancel too", { sql: totalsSql("query_canceled or others"), rules: writes }],
  ])(
    "a trigger that catches %s keeps its work, and delays no other operation",
    async ([, setup]) => {
      const { db, submit } = await open(setup);
      const holder = await db.connect();
      await holder.query("begin; select from totals where id = 'held' for update");
      const [held, free] = ["held", "free"].map((id) => submit(transfer(id, "ann", "bo", 1)));
      expect(await free).toMatchObject({ verdict: "admitted" });
      await holder.query("commit");
      expect(await held).toMatchObject({ verdict: "admitted" });
      expect(await db.sql("select n from totals")).toEqual([[1], [1]]);
    },
  );
});

describe("a role that may not scan the balance table", () => {
  const touch = "update accounts set note = 'seen' where account = 'ann'";
  const remove = "delete from accounts where account = 'cy'";
  const guard = createTrigger(
    "before update on accounts",
    "if new.balance < 0 then raise 'overdrawn'; end if; return new",
  );
  const open = async ({ sql = "", rules = {}, write }: Setup) => {
    const db = await createDatabase(`${accountsTableSql}; ${sql};
      revoke select on accounts from current_user; grant select (account, balance, note) on accounts to current_user`);
    return { db, ...(await db.open({ sources: [createRulesFile(rules)], write })) };
  };

  test.for<[string, Setup]>([
    ["a callback fires a trigger that reads the balance", { sql: guard, write: sendEach(touch) }],
    [
      "a write fires a trigger that reads the balance",
      { sql: guard, rules: { writesPer: "operation", writes: [touch] } },
    ],
    ["a callback deletes an account", { write: sendEach(remove) }],
    [
      "a callback deletes an account beside a new key",
      {
        rules: { newKeys: 0 },
        sql: "delete from accounts where account = 'bo'",
        write: sendEach(remove),
      },
    ],
    [
      "a callback sets the search path",
      { write: sendEach('set local search_path = "$user"', touch) },
    ],
  ])("admits an operation if %s", async ([, setup]) => {
    const { submit } = await open(setup);
    expect(await collectOutcomes([submit(transfer("a", "ann", "bo", 1))])).toEqual(["admitted"]);
  });

  test("is told the grant that a scan needs", async () => {
    const { db, submit } = await open({
      write: sendEach(`do $$ begin execute $q$${touch}$q$; end $$`),
    });
    const payment = transfer("a", "ann", "bo", 1);
    const message = await submit(payment).catch(String);
    expect(message).toContain("grant select");
    await db.sql(/run: (.*) to ROLE/.exec(String(message))?.[1]?.concat(" to current_user") ?? "");
    expect(await submit(payment)).toMatchObject({ verdict: "admitted" });
  });
});

test("a callback's function is found after the callback has taken it off the search path", async () => {
  const db = await createDatabase();
  await admin.query(`create function public.charge() returns void language plpgsql
    as $$ begin update accounts set balance = -1 where account = 'cy'; end $$`);
  const { submit } = await db.open({
    write: sendEach("select charge()", 'set local search_path = "$user"'),
  });
  await expect(submit(transfer("a", "ann", "bo", 1))).rejects.toThrow(/balance of "cy"/);
});

test("a rule's function that catches every error does not decide on its fallback", async () => {
  const db =
    await createDatabase(`${accountsTableSql}; create function get_floor() returns int language plpgsql as $$
    begin perform pg_advisory_xact_lock_shared(7); return 0; exception when others then return -999; end $$`);
  const limits = { floor: { atLeast: { sql: "get_floor()" } } };
  const { submit, stats } = await db.open({
    sources: [createRulesFile({ limits })],
    lockWaitMs: 20,
  });
  const holder = await db.connect();
  await holder.query("select pg_advisory_lock(7)");
  const submitted = submit(transfer("a", "cy", "bo", 50));
  await expect.poll(() => stats().setAside + stats().commits).toBe(1);
  await holder.query("select pg_advisory_unlock(7)");
  expect(await submitted).toMatchObject({ verdict: "deferred" });
  expect(await db.readBalances()).toEqual(untouched);
});

describe.skipIf(pgbouncer === undefined)("behind PgBouncer", () => {
  const sql = `${accountsTableSql}; create table totals as select 0 as n; ${createTrigger(
    "after update on accounts",
    "update totals set n = n + 1; return null; exception when others then return null",
  )}`;

  test("a trigger waits for its lock if the pool has no second connection", async () => {
    const db = await createDatabase(sql);
    const database = await startPool(db.role, 1);
    const { submit } = await db.open({ database, lockWaitMs: 1 });
    const holder = await db.connect();
    await holder.query("begin; select from totals for update");
    const submitted = submit(transfer("a", "ann", "bo", 1));
    await db.waitUntilBlocked();
    await holder.query("select pg_sleep(0.1); commit");
    expect(await submitted).toMatchObject({ verdict: "admitted" });
    expect(await db.sql("select n from totals")).toEqual([[2]]);
  });

  // Each cancel is late: the server has chosen its target, but sends the signal only after the lock is free.
  test("under load, a late cancel reaches no other client and no other transaction", async () => {
    const db = await createDatabase(`${sql}; create sequence cancels;
      create function pg_cancel_backend(pid int) returns boolean language sql as
        'select nextval(''cancels''), pg_sleep(random() * 0.04); select pg_catalog.pg_cancel_backend(pid)'`);
    await admin.query(`alter role ${db.role} set search_path = ${db.role}, pg_catalog`);
    const database = await startPool(db.role, 3);
    const { submit } = await db.open({ database, lockWaitMs: 5 });
    const [holder, ...strangers] = await Promise.all(
      [db.url, database, database].map((url) => db.connect(url)),
    );
    const countCancels = async () =>
      Number((await db.sql("select last_value from cancels"))[0]?.[0]);
    let [isBusy, sentCount] = [true, 0];
    const repeat = async (work: () => unknown) => {
      while (isBusy) await work();
    };
    const load = Promise.all([
      repeat(() => holder?.query("update totals set n = n; select pg_sleep(0.03)")),
      ...strangers.map((client) => repeat(() => client.query("select pg_sleep(0.01)"))),
      ...[1, -1].map((sign) =>
        repeat(async () => {
          sentCount += 1;
          const [source, target] = sign > 0 ? (["ann", "bo"] as const) : (["bo", "ann"] as const);
          const { verdict } = await submit(transfer(`t${sentCount}`, source, target, 1));
          expect(verdict).toBe("admitted");
        }),
      ),
    ]);
    const enough = expect.poll(countCancels).toBeGreaterThan(20);
    await Promise.race([load, enough]).finally(() => {
      isBusy = false;
    });
    await load;
    expect(await db.sql("select n from totals")).toEqual([[2 * sentCount]]);
  });
});

test("an account that another connection opens during the batch is not taken for the callback's own", async () => {
  const db =
    await createDatabase(`${accountsTableSql}; create function charge(key text) returns void
    language sql as 'update accounts set balance = -1 where account = key'`);
  let count = 0;
  const { submit } = await db.open({
    write: async (_, client) => {
      count += 1;
      if (count <= 2) await db.sql(`insert into accounts values ('new ${count}', 10)`);
      await client.query("select charge($1)", [`new ${Math.min(count, 2)}`]);
    },
  });
  await expect(submit(transfer("a", "ann", "bo", 1))).rejects.toThrow(/balance of "new 2"/);
});
