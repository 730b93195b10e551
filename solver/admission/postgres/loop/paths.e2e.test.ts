import { expect, onTestFinished, test } from "vitest";
import { openObservedTarget, settle } from "../commit/paths.testing.ts";
import { accountsTableSql, transfer, useTestServer } from "../database.testing.ts";

const { admin, createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql};
create table history (id text check (id not like '%!'));
create table audit (value text);
create function floor_of(text) returns int language sql stable as 'select count(*)::int * 0 from accounts'`;

const history = "insert into history select operation_id from admitted where leg = 1";
const summary = "insert into audit select count(*) from admitted";
const shared = {
  limits: { shared: { atLeast: { sql: "(select 0 * count(*) from accounts o)" } } },
};
const perOperation = { writesPer: "operation" };

const createTrigger = (body: string, when = "after") => `
create function fire() returns trigger language plpgsql as $$ begin ${body} end $$;
create trigger fire ${when} update on accounts for each row execute function fire()`;
const audit = "insert into audit values (new.account); return new;";
const stamp = createTrigger("new.note = old.balance; return new;", "before");

/** Settles four transfers, of which the first fails, and returns the paths that committed the others. */
async function listCommits(url: string, rules: object): Promise<readonly string[]> {
  const { target, commits } = await openObservedTarget(url, {
    rules: { writes: [history], ...rules },
  });
  const batch = ["a!", "b", "c", "d"].map((id) => transfer(id, "ann", "bo", 1));
  expect(await settle(target, batch)).toEqual([
    expect.stringContaining("history_id_check"),
    ...["admitted", "admitted", "admitted"],
  ]);
  return commits;
}

// biome-ignore format: one case per line.
test.for([
  ["a plain insert", "loop", {}, ""],
  ['a plain insert as a "batch" write', "loop", { writesPer: "batch" }, ""],
  ["another write for each operation", "loop", { ...perOperation, writes: [history, summary] }, ""],
  ["a trigger that only reads", "loop", {}, createTrigger("assert new.balance >= 0; return new;")],
  ["a trigger that writes for each operation", "loop", perOperation, createTrigger(audit)],
  ["a trigger that edits its row for each operation", "loop", perOperation, stamp],
  ['a shared limit and a "batch" write', "loop", { ...shared, writesPer: "batch", writes: [history, summary] }, ""],
  ["a limit that calls a function", "loop", { limits: { floor: { atLeast: { sql: "floor_of(account)" } } } }, ""],
  ["a shared limit and a trigger that catches every error", "loop", shared, createTrigger(`${audit} exception when others then return new;`)],
  ["a shared limit and dynamic SQL", "loop", shared, createTrigger("execute 'insert into audit values (1)'; return new;")],
  ['a "batch" write', "transaction", { writesPer: "batch", writes: [history, summary] }, ""],
  ["a trigger that writes once per batch", "transaction", { writesPer: "batch" }, createTrigger(audit)],
  ["a trigger that edits its row once per batch", "transaction", { writesPer: "batch" }, stamp],
  ["a trigger that edits its row once per batch, beside a repeated write", "transaction", { writes: [history, summary] }, createTrigger("new.note = now(); return new;", "before")],
  ["a shared limit and a trigger that reads xmin", "transaction", shared, createTrigger("perform old.xmin; return new;")],
] as const)("after a failure, a service with %s commits in one %s", async ([, path, rules, setup]) => {
  const db = await createDatabase(`${schemaSql}; ${setup}`);
  // Dynamic SQL in other tests could reach this function.
  onTestFinished(async () => void (await db.sql("drop function if exists fire cascade")));
  expect(await listCommits(db.url, rules)).toEqual([path]);
});

test("a service with a shared limit and a trigger in C commits in one loop", async () => {
  const db = await createDatabase(schemaSql);
  await admin.query(`create extension insert_username schema ${db.role}`);
  onTestFinished(async () => void (await admin.query("drop extension insert_username cascade")));
  await db.sql(
    "create trigger sign before update on accounts for each row execute function insert_username(note)",
  );
  expect(await listCommits(db.url, shared)).toEqual(["loop"]);
});

test("the user's code sees the same lock_timeout for each operation of a loop", async () => {
  const record = "insert into audit values (current_setting('lock_timeout')); return new;";
  const db = await createDatabase(`${schemaSql}; ${createTrigger(record)}`);
  expect(await listCommits(db.url, shared)).toEqual(["loop"]);
  expect(await db.sql("select distinct value from audit")).toEqual([["0"]]);
});

test.for([
  ["a plain insert", "create unique index on history (xact)", []],
  [
    "a trigger",
    createTrigger(
      "assert not exists (select from history where xact = txid_current()); return new;",
    ),
    [summary],
  ],
] as const)(
  "an operation that %s rejects only in a shared transaction starts the next loop",
  async ([, setup, writes]) => {
    const db = await createDatabase(
      `${schemaSql}; alter table history add xact bigint default txid_current(); ${setup}`,
    );
    const rules = { ...shared, ...perOperation, writes: [history, ...writes] };
    expect(await listCommits(db.url, rules)).toEqual(["loop", "loop", "loop"]);
    expect(await db.sql("select id from history order by xact")).toEqual([["b"], ["c"], ["d"]]);
  },
);

test("an operation that the loop undoes before its writes is admitted if they move a limit out of its way", async () => {
  const db = await createDatabase(`${schemaSql}; alter table accounts add held int default 199`);
  const legs = [
    { takes: ["account"], amount: "paid" },
    { adds: ["account"], amount: "change" },
  ];
  // Ann is above the cap, so the loop's check fails on her credit, although her net change is a debit.
  const { target, paths } = await openObservedTarget(db.url, {
    rules: {
      operations: { pay: { legs } },
      limits: { cap: { atMost: 100 }, held: { atLeast: { sql: "held" }, check: "after" } },
      ...perOperation,
      writes: ["update accounts set held = 0 where account in (select account from admitted)"],
    },
  });
  const input = { account: "ann", paid: 10, change: 5 };
  const batch = ["a", "b"].map((id) => ({ id, operation: "pay", input }));
  expect(await settle(target, batch)).toEqual(["admitted", "admitted"]);
  expect(paths).toContain("loop");
});

test("the loop's function for a lower limit and a history insert is as in its snapshot", async () => {
  const db = await createDatabase(schemaSql);
  await listCommits(db.url, perOperation);
  const source = await db.sql(
    "select prosrc from pg_proc where proowner = user::regrole and proname ~ '^yichus(?!_applied)'",
  );
  await expect(`${String(source).replaceAll(db.role, "shop")}\n`).toMatchFileSnapshot(
    "loop-sql.snapshot.sql",
  );
});
