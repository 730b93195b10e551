import { randomBytes, randomUUID } from "node:crypto";
import type pg from "pg";
import { expect, test } from "vitest";
import { step } from "../expect-no-race.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { type Call, createJudge } from "./judge.testing.ts";

const judge = await createJudge();

const fails = /^fails.*BROKEN/s;
const byReads = /^fails.*gets another query result/s;
const byWrites = /^passes.*its query results match none/s;

const bills = `create table bills (id int, is_sent bool); insert into bills values (1, false);
  create table reminders (id serial, bill int primary key, detail text);
  create table mails (reminder int, text text);
  create function send() returns void language sql as 'update bills set is_sent = true'`;
const openBills =
  "select id from bills where not is_sent and id not in (select bill from reminders)";
const addReminder = "insert into reminders (bill, detail) values (1, $1) on conflict do nothing";

/** Returns a call that returns nothing, and acts if the bill is open. */
const ifOpen =
  (act: Call): Call =>
  async (pool, name) => {
    if ((await pool.query(openBills)).rowCount) await act(pool, name);
  };

const remind = ifOpen((pool) => pool.query(addReminder, [randomBytes(16).toString("hex")]));

test.for<[string, Call, RegExp, Partial<RaceOptions>?]>([
  ["skips a duplicate", remind, byWrites],
  ["skips a duplicate in a strict race", remind, byReads, { strict: true }],
  [
    "checks again under a lock",
    ifOpen(async (pool) => {
      const client = await pool.connect();
      await client.query("begin");
      const { rowCount } = await client.query(`${openBills} for update`);
      if (rowCount) await client.query("update bills set is_sent = true");
      await client.query("commit");
      client.release();
    }),
    byWrites,
  ],
  [
    "rolls its other write back after a duplicate",
    ifOpen(async (pool) => {
      const client = await pool.connect();
      await client.query("begin");
      await client.query("insert into mails values (0, 'Pay')");
      const { rowCount } = await client.query(addReminder, [""]);
      await client.query(rowCount ? "commit" : "rollback");
      client.release();
    }),
    byWrites,
  ],
  ["repeats a write", ifOpen((pool) => pool.query("update bills set is_sent = true")), byReads],
  ["repeats a write in a function", ifOpen((pool) => pool.query("select send()")), byReads],
  [
    "repeats a write in a WITH clause",
    ifOpen((pool) =>
      pool.query("with u as (update bills set is_sent = true) delete from mails where false"),
    ),
    byReads,
  ],
  [
    "notifies before it skips a duplicate",
    ifOpen(async (pool) => {
      await pool.query("select pg_notify('mail', '')");
      await pool.query(addReminder, [""]);
    }),
    byReads,
  ],
  [
    "calls a fake service before it skips a duplicate",
    ifOpen((pool) => step("mail").then(() => pool.query(addReminder, [""]))),
    byReads,
  ],
])(
  "a call that returns nothing and %s is judged by its writes",
  async ([, call, expected, options]) => {
    expect(await judge(bills, call, options)).toMatch(expected);
  },
);

const tickets = `create table counters (n int); insert into counters values (0);
  create table tickets (id serial, text text)`;

test.for<[string, (n: number) => string, RegExp]>([
  ["a UUID and the time", () => `${randomUUID()} ${new Date().toISOString()}`, byWrites],
  ["a stale count beside a UUID", (n) => `${n} ${randomUUID()}`, byReads],
])(
  "a call with a stale read that stores %s is judged by that value",
  async ([, toText, expected]) => {
    const issue: Call = async (pool) => {
      const { n } = (await pool.query("table counters")).rows[0];
      const insert = "insert into tickets (text) values ($1) returning id";
      const { id } = (await pool.query(insert, [toText(n)])).rows[0];
      await pool.query("update counters set n = n + 1 where $1 > 0", [id]);
      return id;
    };
    expect(await judge(tickets, issue, { preemptions: 1 })).toMatch(expected);
  },
);

test.for<[string, (n: number) => unknown]>([
  ["it", (n) => n],
  ["nothing", () => undefined],
])(
  "a call that reads a counter after its increment and returns %s fails with a hint",
  async ([, toValue]) => {
    const draw: Call = async (pool) => {
      await pool.query("update counters set n = n + 1");
      return toValue((await pool.query("table counters")).rows[0].n);
    };
    expect(await judge(tickets, draw)).toMatch(/^fails.*with update \.\.\. returning/s);
  },
);

const pages = `create table pages (tags text, version int); insert into pages values ('', 1);
  create table log (name text)`;

type Answer = (saved: { tags: string } | undefined, pool: pg.Pool, name: string) => unknown;

/** Returns a call that uses optimistic locking, and gives `answer` the row that it has saved, if any. */
const tag =
  (answer: Answer): Call =>
  async (pool, name) => {
    const [{ tags, version }] = (await pool.query("table pages")).rows;
    const update =
      "update pages set tags = $1, version = version + 1 where version = $2 returning *";
    return answer((await pool.query(update, [tags + name, version])).rows[0], pool, name);
  };

const readPage = async (pool: pg.Pool) => (await pool.query("table pages")).rows[0];
const sayConflict: Answer = (saved) => (saved ? "saved" : "conflict");

test.for<[string, Answer, Partial<RaceOptions>?]>([
  ["reports a conflict that is not declared", sayConflict],
  ["answers as the winner does", () => "saved"],
  ["returns the winner's row", (saved, pool) => saved ?? readPage(pool)],
  ["ends in a database error", (saved, pool) => saved ?? pool.query("select 1 / 0")],
  [
    "keeps another write",
    async (saved, pool, name) => {
      await pool.query("insert into log values ($1)", [name]);
      return sayConflict(saved, pool, name);
    },
  ],
  [
    "has called a fake service",
    (saved, pool, name) => step("charge").then(() => sayConflict(saved, pool, name)),
  ],
])("a loser that %s fails", async ([, answer, options]) => {
  expect(await judge(pages, tag(answer), options)).toMatch(fails);
});

test("a write that matches no row in any order does not excuse a refusal", async () => {
  const call: Call = async (pool, name) => {
    await pool.query("delete from log");
    const [before, after] = [await readPage(pool), await readPage(pool)];
    if (before.version !== after.version) return "confused";
    await pool.query("update pages set tags = tags || $1, version = version + 1", [name]);
    return "saved";
  };
  expect(await judge(pages, call)).toMatch(fails);
});

const named = (columns: string) =>
  new RegExp(`^passes.*good in all \\d+ interleavings; not comparing ${columns}\\n`, "s");

test.for<[string, string, string, () => unknown, RegExp]>([
  ["a stale text", "text", "", () => randomBytes(16).toString("hex"), named("seals.seal")],
  ["a stale JSON member", "jsonb", "", () => ({ key: randomUUID() }), named("parts of seals.seal")],
  ["a locked text", "text", "for update", () => randomUUID(), /^passes(?!.*not comparing)/s],
])(
  "the verdict names a masked column only if it may hide a difference: %s",
  async ([, type, lock, toSeal, expected]) => {
    const reseal: Call = async (pool) => {
      const client = await pool.connect();
      await client.query("begin");
      await client.query(`select seal from seals ${lock}`);
      await client.query("update seals set seal = $1", [toSeal()]);
      await client.query("commit");
      client.release();
      return "sealed";
    };
    const schema = `create table seals (seal ${type}); insert into seals values ('{"key": "first"}')`;
    expect(await judge(schema, reseal)).toMatch(expected);
  },
);

test("a stale read does not put the masked column of another call into the verdict", async () => {
  const calls: RaceOptions["calls"] = {
    ana: async (pool) => {
      await pool.query("update counters set n = n + 1");
      await pool.query("update counters set n = n + 1");
      await pool.query("insert into tickets (text) values (md5(random()::text))");
      return "issued";
    },
    ben: (pool) => pool.query("table counters").then(() => "seen"),
  };
  const report = await judge(tickets, async () => undefined, { calls });
  expect(report).toMatch(/^passes(?!.*not comparing).*serial orders: tickets.text/s);
});
