// Each race that must not pass has a correct neighbor, which must.

import assert from "node:assert/strict";
import type pg from "pg";
import { describe, expect, test } from "vitest";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { type Call, createJudge, readPastedOption } from "./judge.testing.ts";
import { createCommandRunner } from "./replay/command.testing.ts";

const judge = await createJudge();
const runCommand = await createCommandRunner();

function createFile(setup: string, ana: string, ben: string, rule: string): string {
  return `-- setup\n${setup};\n-- transaction ana\n${ana};\n-- transaction ben\n${ben};\n-- rule: it is right\n${rule};`;
}

const inTransaction =
  (work: (client: pg.PoolClient) => Promise<unknown>): Call =>
  async (pool) => {
    const client = await pool.connect();
    try {
      await client.query("begin");
      return await work(client);
    } finally {
      await client.query("commit");
      client.release();
    }
  };

const counter = "create table counter as select 0 as n";

describe("under a rule that holds", () => {
  const accounts =
    "create table t (id int primary key, n int); insert into t values (1, 0), (2, 0)";
  const move = (from: number, to: number) =>
    `begin; update t set n = n - 1 where id = ${from}; update t set n = n + 1 where id = ${to}; commit`;

  test("a deadlock fails a SQL file, and the marker in its note makes it pass", async () => {
    const file = createFile(accounts, move(1, 2), move(2, 1), "select sum(n) = 0 from t");
    const { status, out } = await runCommand(file);
    expect([status, out]).toEqual([1, expect.stringContaining("NAME, retries 1")]);
    const retried = file.replaceAll(/transaction \w+/g, "$&, retries 1");
    expect((await runCommand(retried)).status).toBe(0);
  });

  const users = "create table users (name text primary key)";
  const signUp = "insert into users select 'kim' where not exists (table users)";

  test("a unique violation passes in a SQL file, which cannot catch it", async () => {
    const file = createFile(users, signUp, signUp, "select count(*) = 1 from users");
    expect(await runCommand(file)).toMatchObject({
      status: 0,
      out: expect.stringContaining("23505"),
    });
  });

  const send = (sql: string) => inTransaction((client) => client.query(sql));

  test.for<[string, string, RegExp, string, Partial<RaceOptions>?]>([
    [
      "a unique violation that no serial order has",
      users,
      /^fails:.*catch it in the call/s,
      signUp,
    ],
    [
      "a unique violation that a serial order has too",
      users,
      /^passes/,
      "insert into users values ('kim')",
    ],
    [
      "a lock that is not available",
      counter,
      /^passes:.*55P03/s,
      "select from counter for update nowait",
    ],
    [
      "a serialization failure",
      counter,
      /^passes:.*need a retry/s,
      "update counter set n = n + 1",
      { isolation: "serializable" },
    ],
  ])("the verdict of a function with %s", async ([, schema, verdict, sql, options]) => {
    expect(await judge(schema, send(sql), { rule: () => true, ...options })).toMatch(verdict);
  });
});

describe("a rule of a race with a lost update", () => {
  const sql = "select n from counter; update counter set n = /*n*/0 + 1";
  const increment: Call = async (pool) => {
    const { rows } = await pool.query("table counter");
    await pool.query("update counter set n = $1", [rows[0].n + 1]);
  };
  const read = async (db: pg.Pool, text: string) => (await db.query(text)).rows;

  test.for(["select true from counter where n = 2", "select nullif(n = 2, false) from counter"])(
    "is refused at its line if it answers only in serial orders: %s",
    async (rule) => {
      const { status, out, error } = await runCommand(createFile(counter, sql, sql, rule));
      expect([status, out]).toEqual([2, ""]);
      expect(error).toMatch(/^race\.sql:\d+: .*coalesce/);
    },
  );

  test("may list violations, and then has no row in a serial order either", async () => {
    const file = createFile(counter, sql, sql, "select false from counter where n > 2");
    expect((await runCommand(file)).status).toBe(0);
  });

  test.for<[string, NonNullable<RaceOptions["rule"]>, string]>([
    ["a query result", (db) => db.query("select n = 2 from counter"), "returned data"],
    ["rows", (db) => read(db, "select n = 2 from counter"), "returned data"],
    [
      "a count",
      async (db) => (await read(db, "select from counter where n = 2")).length,
      "returned data",
    ],
    [
      "a list with false",
      async (db) => (await read(db, "table counter")).map(({ n }) => n === 2),
      "returned data",
    ],
    [
      "undefined",
      async (db) => (await read(db, "select true as ok from counter where n = 2"))[0]?.ok,
      "?? false",
    ],
    [
      "null",
      async (db) => (await read(db, "select nullif(n = 2, false) as ok from counter"))[0].ok,
      "?? false",
    ],
  ])("is refused if it returns %s", async ([, rule, message]) => {
    await expect(judge(counter, increment, { rule })).rejects.toThrow(message);
  });

  test("may return the results of its assertions", async () => {
    const rule = async (db: pg.Pool) =>
      (await read(db, "table counter")).map(({ n }) => assert.ok(n > 0));
    expect(await judge(counter, increment, { rule })).toMatch(/^passes/);
  });
});

test("a second pass that stops at the run limit before two preemptions is not decided", async () => {
  const book = "insert into seats select 7 where not exists (table seats)";
  const file = createFile(
    "create table seats (n int)",
    book,
    book,
    "select count(*) = 1 from seats",
  );
  expect(await runCommand(file, { runs: 3 })).toMatchObject({
    status: 1,
    out: expect.stringMatching(/NOT DECIDED.*--runs/s),
  });
});

test.for([undefined, null])(
  "a loser that returns %s fails without the option conflicts, and passes with the printed line",
  async (lost) => {
    const save: Call = async (pool) => {
      const [{ n }] = (await pool.query("table counter")).rows;
      const { rows } = await pool.query("update counter set n = $1 + 1 where n = $1 returning n", [
        n,
      ]);
      return rows[0] ?? lost;
    };
    const report = await judge(counter, save);
    expect(report).toMatch(/^fails/);
    expect(readPastedOption(report)).toEqual({ conflicts: [lost] });
    expect(await judge(counter, save, readPastedOption(report))).toMatch(/^passes/);
  },
);

describe("a number that varies with the clock", () => {
  const createBuckets = (type: string) =>
    `create table buckets (tokens ${type}, filled_at timestamptz); insert into buckets values (5, now())`;
  const take = (lock: string, compute = (tokens: number) => tokens - 1) =>
    inTransaction(async (client) => {
      const [bucket] = (await client.query(`select * from buckets ${lock}`)).rows;
      const now = new Date();
      const tokens = Number(bucket.tokens) + (Number(now) - bucket.filled_at) / 60_000;
      await client.query("update buckets set tokens = $1, filled_at = $2", [compute(tokens), now]);
      return 200;
    });

  test.for(["float8", "numeric(20, 9)"])(
    "of type %s leaves a race undecided if a call overwrites it after a stale read",
    async (type) => {
      expect(await judge(createBuckets(type), take(""))).toMatch(
        /^fails:.*NOT DECIDED: an update of buckets.tokens may be lost/s,
      );
    },
  );

  test.for([
    ["the read locks the row", take("for update")],
    ["the number is the time itself", take("", () => (Date.now() + 0.5) / 1000)],
  ] as const)("passes if %s", async ([, call]) => {
    expect(await judge(createBuckets("float8"), call)).toMatch(/^passes/);
  });

  const refilled = "round(tokens + extract(epoch from clock_timestamp() - filled_at) / 60, 9)";
  const sendBack = (lock: string, toQuery: (tokens: string) => [string, unknown[]?]) =>
    inTransaction(async (client) => {
      const [{ n }] = (await client.query(`select ${refilled} as n from buckets ${lock}`)).rows;
      await client.query(...toQuery(n));
    });
  const set = "update buckets set tokens =";

  test.for<[string, Parameters<typeof sendBack>[1]]>([
    ["an operand", (n) => [`${set} $1::numeric - 1`, [n]]],
    ["a literal operand", (n) => [`${set} ${n} - 1`]],
    ["an operand that the call has changed", (n) => [`${set} $1::numeric - 2`, [Number(n) + 1]]],
    ["the result", (n) => [`${set} $1`, [Number(n) - 1]]],
  ])("that SQL computes and a call sends back as %s needs a lock", async ([, toQuery]) => {
    const schema = createBuckets("numeric");
    expect(await judge(schema, sendBack("", toQuery))).toMatch(
      /^fails:.*NOT DECIDED: an update of buckets.tokens may be lost/s,
    );
    expect(await judge(schema, sendBack("for update", toQuery))).toMatch(/^passes/);
  });

  test("passes if a call has read only another table's column of that name", async () => {
    const schema = `${createBuckets("float8")}; create table plans as select 3 as tokens`;
    const call = inTransaction(async (client) => {
      await client.query("select tokens from plans");
      await client.query("update buckets set tokens = $1", [Math.random()]);
    });
    expect(await judge(schema, call)).toMatch(/^passes/);
  });

  test("is not decided if the stale read joins a view to another table with that column", async () => {
    const schema = `${createBuckets("numeric")}; create table plans as select 9 as tokens; create view levels as table buckets`;
    const call = inTransaction(async (client) => {
      const { rows } = await client.query(
        `select least(plans.tokens, (select ${refilled} from levels)) as n from plans`,
      );
      await client.query(`${set} $1`, [Number(rows[0].n) - 1]);
    });
    expect(await judge(schema, call)).toMatch(/NOT DECIDED: an update of buckets.tokens/);
  });

  test("passes if an operand from a stale read is added to the stored value", async () => {
    const call = sendBack("", (n) => [`${set} tokens + $1::numeric / 100`, [n]]);
    expect(await judge(createBuckets("numeric"), call)).toMatch(/^passes/);
  });
});
