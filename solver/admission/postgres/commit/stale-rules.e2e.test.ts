import { describe, expect, onTestFinished, test } from "vitest";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";

const { admin, createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql};
create type state as enum ('active', 'trial');
alter table accounts add state state default 'active', add level int default 1, add until timestamptz default 'infinity';
create table history (account text);
create function allows(level bigint) returns boolean language sql as 'select true';
create function permits(level int) returns boolean language plpgsql as 'begin return allows(level); end';
create function is_live(until timestamptz) returns boolean language sql as $$ select until > 'now' $$;
create function is_early(until timestamptz) returns boolean language sql as 'select clock_timestamp() < until'`;

const history = "insert into history select account from admitted";
const overload = (body: string) =>
  `create function allows(level int) returns boolean language sql as 'select ${body}'`;
const swapLabels = `alter type state rename value 'active' to 'old'; alter type state rename value 'trial' to 'active';
  alter type state rename value 'old' to 'trial'`;
const addOperator = (body: string) =>
  `create function exceeds(int, numeric) returns boolean language sql stable as 'select ${body}';
  create operator > (function = exceeds, leftarg = int, rightarg = numeric)`;
const addCast = `create function to_text(state) returns text language sql as $$ select 'other' $$;
  create cast (state as text) with function to_text`;
const expire = "update accounts set until = clock_timestamp()";
const pay = (id: string) => transfer(id, "ann", "bo", 1);

/** Opens an admitter, and runs enough batches for the server to keep its plans. */
async function openWarm(rules: object, setup = "") {
  const db = await createDatabase(`${schemaSql}; ${setup}`);
  // An operator or a cast would affect the admitters of later tests.
  onTestFinished(
    async () => void (await db.sql("drop function if exists exceeds, to_text cascade")),
  );
  const { submit } = await db.open({ sources: [createRulesFile(rules)] });
  for (const id of "1234567") expect(await submit(pay(id))).toMatchObject({ verdict: "admitted" });
  return { db, submit };
}

const withCondition = (sql: string, writes: readonly string[] = []) => ({
  conditions: { open: { sql, on: "takes" } },
  writes,
});

describe.for([
  ["guarded writes", [history]],
  ["transactions", [history, "select"]],
] as const)("a running admitter that uses %s", ([, writes]) => {
  test.for([
    ["until > 'now'", expire],
    ["is_live(until)", expire],
    ["state = 'active'", swapLabels],
    ["state = any('{active}')", swapLabels],
    ["allows(level)", overload("false")],
    ["permits(level)", overload("false")],
    ["state::text = 'active'", addCast],
    ["length(note::varchar) > 0", "create function length(varchar) returns int return 0"],
  ] as const)("finds that %s has become false", async ([sql, change]) => {
    const { db, submit } = await openWarm(withCondition(sql, writes));
    await db.sql(change);
    expect(await submit(pay("a"))).toMatchObject({ verdict: "refused" });
  });

  test("finds that a condition has become true again", async () => {
    const { db, submit } = await openWarm(withCondition("state = 'active'", writes));
    for (const verdict of ["refused", "admitted"]) {
      await db.sql(swapLabels);
      expect(await submit(pay("a"))).toMatchObject({ verdict });
    }
  });

  test.for([
    ["an overload", "allows(level)", overload],
    ["an operator", "level > 0.5", addOperator],
  ] as const)("decides one at a time once %s reads what the batch writes", async ([, sql, add]) => {
    const { db, submit } = await openWarm(withCondition(sql, writes));
    await db.sql(`delete from history; ${add("not exists (table history)")}`);
    expect(await collectOutcomes(["a", "b"].map(pay).map(submit))).toEqual(["admitted", "refused"]);
  });

  test("uses a new cast in a write", async () => {
    const cast = writes.map((sql) => sql.replace("select account", "select 'trial'::state::text"));
    const { db, submit } = await openWarm({ writes: cast });
    await db.sql(`delete from history; ${addCast}`);
    await submit(pay("a"));
    expect(await db.sql("select distinct account from history")).toEqual([["other"]]);
  });

  test("writes to the table that the search path now finds first", async () => {
    await admin.query(
      `create table public.shadowed (account text); grant all on shadowed to public`,
    );
    onTestFinished(async () => void (await admin.query("drop table public.shadowed")));
    const renamed = writes.map((sql) => sql.replace("history", "shadowed"));
    const { db, submit } = await openWarm({ writes: renamed });
    await db.sql("create table shadowed (account text)");
    await submit(pay("a"));
    expect(await db.sql("table shadowed")).toHaveLength(2);
  });
});

test.for([
  ["clock_timestamp() < until", undefined],
  ["is_early(until)", undefined],
  ["clock_timestamp() < until", "alter table accounts enable row level security"],
] as const)(
  "the deadline %s passes during a wait for a row lock, after: %s",
  async ([sql, setup]) => {
    const { db, submit } = await openWarm(withCondition(sql), setup);
    const other = await db.connect();
    await db.sql("update accounts set until = clock_timestamp() + interval '100 ms'");
    // The lock is released before the admitter would give up waiting, and the row keeps its version.
    await other.query("begin; select from accounts for update");
    const verdict = submit(pay("a"));
    await other.query("select pg_sleep_until(max(until)) from accounts; commit");
    expect(await verdict).toMatchObject({ verdict: "refused" });
  },
);
