import { describe, expect, test } from "vitest";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";
import type { WriteCallback } from "../index.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql};
alter table accounts add spent int default 0, add updated_at timestamptz, add remaining int generated always as (9 - spent) stored;
create table history (position bigint generated always as identity, account text references accounts on delete cascade);
create table holds (account text); create table recalls (account text);
create table stock as table accounts; create unique index on stock (account)`;

const history = "insert into history (account) select account from admitted";
const trigger = (event: string, body: string) => `
  create function run() returns trigger language plpgsql as $$ begin ${body}; return new; end $$;
  create trigger t ${event} for each row execute function run()`;
const onUpdate = (body: string) => trigger("before update on accounts", body);
const immutable = (body: string) =>
  `create function cap(n int) returns int immutable language plpgsql as 'begin return ${body}; end'`;
const spend = "update accounts set spent = 0";

type Case = { setup?: string; later?: string; sql?: string; writes?: readonly string[] };

// biome-ignore format: one case per line.
test.for<readonly [string, string, Case]>([
  ["a history insert", "none", {}],
  ["an updated_at trigger", "none", { setup: onUpdate("if new is distinct from old then new.updated_at = now(); end if") }],
  ["an updated_at trigger beside a subquery", "none", { setup: onUpdate("new.updated_at = now()"), sql: "not exists (table holds)" }],
  ["an audit trigger", "none", { setup: trigger("after update on accounts", "insert into holds values (new.spent)") }],
  ["an immutable function", "none", { setup: immutable("n * 2"), sql: "cap(spent) < 9" }],
  ["a write to another column", "none", { writes: ["update accounts set note = ''"] }],
  ["a write that keeps the value", '/writes/0 may change "spent"', { writes: [spend] }],
  ["a generated column", '"spent"', { sql: "remaining > 0", writes: [spend] }],
  ["a rule on the whole row", '"spent"', { sql: "to_jsonb(a) is not null", writes: [spend] }],
  ["the version column", '"lock_version"', { setup: "alter table accounts add lock_version int default 0", sql: "lock_version < 9" }],
  ["a write through a view", "a write to v", { setup: "create view v (s) as select spent from accounts", writes: ["update v set s = 0"] }],
  ["a trigger that sets the column", 'trigger "t"', { setup: onUpdate("new.SPENT = 0") }],
  ["a trigger that replaces the row", 'trigger "t"', { setup: onUpdate("new = jsonb_populate_record(new, '{}')") }],
  ["a trigger with dynamic SQL", 'function "run"', { setup: onUpdate("execute 'select'") }],
  ["a later trigger on the history", 'function "run"', { later: trigger("after insert on history", spend) }],
  ["a default that writes", 'function "f"', { setup: `create function f() returns int language sql as '${spend} returning 1'; alter table history add n int default f()` }],
  ["a foreign key's action", 'foreign key "accounts_level_fkey"', { setup: "create table levels (n int primary key); insert into levels values (0); alter table accounts add level int references levels on update cascade", sql: "level is null", writes: ["update levels set n = 0"] }],
  ["an immutable function with a query", 'function "cap"', { setup: immutable("(select count(*) from history)"), sql: "cap(1) < 9" }],
  ["a function that gets a query later", 'function "cap"', { setup: immutable("n"), later: immutable("(select count(*) from history)").replace("create", "create or replace"), sql: "cap(spent) < 9" }],
])("with %s, the reason to decide one at a time is: %s", async ([, reason, { setup = "", later = "", sql = "spent < 9", writes = [history] }]) => {
  const db = await createDatabase(`${schemaSql}; ${setup}`);
  const notices: string[] = [];
  const sources = [createRulesFile({ conditions: { open: { sql } }, writes })];
  const { submit } = await db.open({ sources, onNotice: (notice) => notices.push(notice) });
  await submit(transfer("a", "ann", "bo", 1));
  await db.sql(later);
  expect(await collectOutcomes([transfer("b", "ann", "bo", 1), transfer("c", "bo", "ann", 1)].map(submit))).toEqual(["admitted", "admitted"]);
  expect(notices.filter((notice) => notice.includes("one at a time"))).toEqual(reason === "none" ? [] : [expect.stringContaining(reason)]);
});

describe("while an admitter that reads holds is in its callback,", () => {
  const reading = (table: string) => ({
    conditions: { free: { sql: `not exists (table ${table})` } },
  });
  const payment = transfer("t", "ann", "bo", 1);

  async function pauseReader(lock: string | undefined) {
    const db = await createDatabase(schemaSql);
    const [entered, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const write = () => {
      entered.resolve();
      return released.promise;
    };
    const reader = await db.open({
      sources: [createRulesFile({ ...reading("holds"), lock })],
      write,
    });
    const verdict = reader.submit(payment);
    await entered.promise;
    const release = async () => {
      released.resolve();
      await verdict;
    };
    return { db, release };
  }

  test.for([
    ["writes", undefined, { writes: ["insert into recalls default values", "select"] }],
    ["reads", "tables", reading("recalls")],
  ] as const)(
    "one that %s an unrelated table commits, with the lock %s",
    async ([, lock, rules]) => {
      const { db, release } = await pauseReader(lock);
      const other = await db.open({
        table: "stock",
        sources: [createRulesFile({ ...rules, lock })],
      });
      const verdict = other.submit(payment, { signal: AbortSignal.timeout(30_000) });
      expect(await verdict.finally(release)).toMatchObject({ verdict: "admitted" });
    },
  );

  test("one whose callback changes holds waits", async () => {
    const { db, release } = await pauseReader("tables");
    const write: WriteCallback = (_, client) => client.query("insert into holds default values");
    const verdict = (await db.open({ table: "stock", write })).submit(payment);
    await db.waitUntilBlocked().finally(release);
    expect(await verdict).toMatchObject({ verdict: "admitted" });
    expect(await db.sql("table holds")).toHaveLength(1);
  });

  test.for([
    ["the documented lock", "tables", "lock(2036949864, 0)"],
    ["0.5.0's lock for writes", undefined, "lock_shared(2036949864, 0)"],
    [
      "0.5.0's lock for balances in holds",
      "tables",
      "lock_shared(2036949864, 'holds'::regclass::int)",
    ],
  ] as const)("%s is not available, with the lock %s", async ([, lock, call]) => {
    const { db, release } = await pauseReader(lock);
    expect(await db.sql(`select pg_try_advisory_xact_${call}`).finally(release)).toEqual([[false]]);
  });
});

test.for([
  ["not exists (table holds)", "may hide rows of holds"],
  ["is_free()", "may hide rows of holds"],
  ["spent < 9", "opened"],
] as const)("with row-level security on holds, the rule %s gives: %s", async ([sql, outcome]) => {
  const db =
    await createDatabase(`${schemaSql}; alter table holds enable row level security, force row level security;
    create function is_free() returns boolean language sql as 'select not exists (table holds)'`);
  const sources = [createRulesFile({ conditions: { free: { sql } } })];
  expect(await db.open({ sources }).then(() => "opened", String)).toContain(outcome);
});

const fee = `update "accounts" set spent = 1, balance = balance - 500 where account = 'house'`;
const inCallback: WriteCallback = async (_, client) => void (await client.query(fee));

// biome-ignore format: one case per line.
test.for<[string, Case & { write?: WriteCallback }, string | undefined]>([
  ["a fee in a write", { writes: [fee] }, "the statement at /writes/0"],
  ["a fee in a trigger", { setup: trigger("after insert on history", fee), writes: [history] }, 'the function "run"'],
  ["a fee in the callback", { write: inCallback }, "the write callback"],
  ["a write that only reads the balance", { writes: ["update accounts set spent = balance where balance = 0"] }, undefined],
  ["a balance in another table", { writes: ["update stock set balance = 1"] }, undefined],
])("the refusal of an unchecked balance, for %s", async ([, { setup = "", writes, write }, writer]) => {
  const db = await createDatabase(`${schemaSql}; insert into accounts (account, balance) values ('p', 5), ('q', 5); ${setup}`);
  const submit = async () => (await db.open({ sources: [createRulesFile({ writes })], write })).submit(transfer("1", "p", "q", 1));
  const outcome = await submit().then(({ verdict }) => verdict, String);
  expect(outcome).toContain(writer ? `No limit checks the change that ${writer} makes` : "admitted");
});
