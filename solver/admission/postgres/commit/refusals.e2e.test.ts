// Rules and tables with which a result would be wrong without an error. Each refusal has neighbors that must be accepted.

import { describe, expect, test } from "vitest";
import { accountsTableSql, createRulesFile, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

const batch = "id,source,target,amount\nrent,ann,bo,10\ntip,ann,cy,1\n";

type Database = Awaited<ReturnType<typeof createDatabase>>;

/** Runs the command. Returns "admitted", or the message of a refusal that has changed no balance. */
async function admit(db: Database, rules: object, flags = {}): Promise<string> {
  const files = { "batch.csv": batch, "rules.json": createRulesFile(rules).text };
  const { exitCode, stderr } = await db.admit(files, flags);
  expect([exitCode, (await db.readBalances()).ann], stderr).toBeOneOf([
    [0, "189"],
    [2, "200"],
  ]);
  return exitCode === 0 ? "admitted" : stderr;
}

const createWith = (setup: string) => createDatabase(`${accountsTableSql}; ${setup}`);

describe("without writesPer", () => {
  const log = "create table log (id text, n bigint)";

  test.for([
    ["insert into log select operation_id, delta from admitted order by ordinal", 4],
    ["insert into log select operation_id, sum(delta) from admitted group by operation_id", 2],
    [
      "insert into log select operation_id, count(*) from admitted group by 1 order by min(ordinal)",
      2,
    ],
    ["insert into log select operation_id, 0 from admitted group by operation_id, ordinal", 2],
    ["insert into log select distinct operation_id, 0 from admitted", 2],
  ] as const)("the command runs %s", async ([write, rowCount]) => {
    const db = await createWith(log);
    expect(await admit(db, { writes: [write] })).toBe("admitted");
    expect(await db.sql("table log")).toHaveLength(rowCount);
  });

  test.for([
    "insert into log select 'total', sum(delta) from admitted",
    "insert into log values ('run', 1)",
    "update log set n = n + 1",
    "insert into log select operation_id, max(balance) from admitted join accounts using (account) group by operation_id",
    "insert into log select a.operation_id, count(*) from admitted a, admitted b group by a.operation_id",
    "insert into log select distinct on (account) operation_id, 0 from admitted",
    "insert into log select account, sum(delta) from admitted group by account",
    "insert into log select 'total', count(*) from (select from admitted group by operation_id) as each",
    "insert into log select array(select operation_id from admitted group by 1), 0",
    "insert into log select operation_id, count(*) over () from admitted group by operation_id",
    "insert into log select operation_id, 0 from admitted group by operation_id limit 1",
    "insert into log select operation_id, 0 from admitted group by rollup (operation_id)",
    "insert into log select operation_id, min(ordinal) from admitted group by operation_id",
  ])("the command refuses %s, and accepts it with the field", async (write) => {
    const db = await createWith(log);
    expect(await admit(db, { writes: [write] })).toMatch(/\/writes\/0 .*"writesPer": "operation"/);
    expect(await admit(db, { writes: [write], writesPer: "batch" })).toBe("admitted");
  });

  const grouped =
    "insert into log select operation_id, count(*) from admitted group by operation_id";
  const sorted = `${grouped} order by min(ordinal)`;
  const addTrigger = (event: string, body: string) => `${log}; create table audit (n int);
    create function run() returns trigger language plpgsql as $$ begin ${body}; return new; end $$;
    create trigger run ${event} execute function run()`;
  const audit = "insert into audit values (1)";
  const numbered = `${log}; alter table log add position serial`;

  // biome-ignore format: one case per line.
  test.for([
    ["has a trigger", addTrigger("after insert on log", audit), grouped, "writesPer"],
    ["is read by a trigger on the balances", addTrigger("after update on accounts", "perform from log"), grouped, "writesPer"],
    ["numbers rows in no order", numbered, grouped, "writesPer"],
    ["numbers rows in reverse order", numbered, `${sorted} desc`, "writesPer"],
    ["numbers rows in the order of the operations", numbered, sorted, "admitted"],
  ] as const)("the command judges a grouped insert whose table %s", async ([, setup, write, outcome]) => {
    expect(await admit(await createWith(setup), { writes: [write] })).toContain(outcome);
  });

  test("the command accepts a grouped insert beside a trigger on the balances, which sees each operation", async () => {
    const db = await createWith(addTrigger("after update on accounts for each row", audit));
    expect(await admit(db, { writes: [grouped] })).toBe("admitted");
    expect(await db.sql("table audit")).toHaveLength(4);
  });
});

describe("a column that looks like a version column", () => {
  const addTrigger = (
    event: string,
    body: string,
  ) => `alter table accounts add version int not null default 1;
    create function bump() returns trigger language plpgsql as $$ begin ${body}; return new; end $$;
    create trigger bump ${event} on accounts for each row execute function bump()`;
  const bump = "new.version := old.version + 1";

  test.for([
    ["an integer", "alter table accounts add version int"],
    ["a UUID", 'alter table accounts add "ConcurrencyStamp" uuid'],
    ["set by a trigger on another column", addTrigger("before update of note", bump)],
    ["set by a trigger that comes too late", addTrigger("after update", bump)],
    [
      "only compared by a trigger",
      addTrigger("before update", "if new.version = 0 then return null; end if"),
    ],
  ] as const)("is refused if it is %s, until a flag decides", async ([, setup]) => {
    const db = await createWith(setup);
    expect(await admit(db, {})).toContain("--no-version-column");
    expect(await admit(db, {}, { "no-version-column": true })).toBe("admitted");
  });

  test.for([
    ["set by a trigger", addTrigger("before update", bump)],
    [
      "set by a trigger on the balance",
      addTrigger("before update of balance", bump.replace(":=", "=")),
    ],
    ["a label", "alter table accounts add version text"],
  ] as const)("is accepted if it is %s", async ([, setup]) => {
    expect(await admit(await createWith(setup), {})).toBe("admitted");
  });
});

test("a condition may name an unknown field in a comment", async () => {
  const sql = "input ->> 'amount' <> '' /* was: input ->> 'sum' */";
  expect(await admit(await createDatabase(), { conditions: { cap: { sql } } })).toBe("admitted");
});

test("a trigger's change to a balance is refused until it moves to a table that yichus does not write", async () => {
  const createTrigger = (table: string) =>
    `create trigger post after insert on ${table} for each row when (new.kind = 'manual') execute function post()`;
  const db =
    await createWith(`create table entries (kind text); create table corrections (kind text);
    create function post() returns trigger language plpgsql as $$ begin
      insert into entries values ('posted'); update accounts set balance = balance + 1; return new; end $$;
    ${createTrigger("entries")}`);
  const rules = { writesPer: "batch", writes: ["insert into entries select 'paid' from admitted"] };
  expect(await admit(db, rules)).toContain("a trigger on a table that yichus does not write");
  await db.sql(`drop trigger post on entries; ${createTrigger("corrections")}`);
  expect(await admit(db, rules)).toBe("admitted");
});

test("a write may change another balance under rules without limits", async () => {
  const writes = ["update accounts set balance = balance - 99 where account = 'dee'"];
  const rules = { writesPer: "batch", writes, limits: {} };
  expect(await admit(await createDatabase(), rules)).toBe("admitted");
});

test.for([
  ["hides rows", "using (amount < 0)", false, "Row-level security may hide rows of holds"],
  ["shows every row", "using (true)", false, "admitted"],
  ["confines a tenant, on the balances too", "using (amount < 0)", true, "admitted"],
] as const)(
  "a limit over a table whose policy %s is refused only if it can miss its own rows",
  async ([, policy, isTenant, outcome]) => {
    const secure = (table: string, text: string) =>
      `alter table ${table} enable row level security, force row level security; create policy own on ${table} ${text}`;
    const db = await createWith(
      `create table holds as select 199 as amount where ${policy !== "using (true)"}; ${secure("holds", policy)}`,
    );
    if (isTenant) await db.sql(secure("accounts", "using (note = 'kept')"));
    const limits = { holds: { atLeast: { sql: "(select coalesce(sum(amount), 0) from holds)" } } };
    expect(await admit(db, { limits })).toContain(outcome);
  },
);
