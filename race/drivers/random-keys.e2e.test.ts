import { expect, test } from "vitest";
import { type Call, createJudge } from "./judge.testing.ts";
import { createRandomText, keyFormats } from "./key-formats.testing.ts";

const judge = await createJudge();

const random = createRandomText("races");
const cuid = () => keyFormats.cuid(random);

const silent = /^passes(?!.*(?:Note:|not comparing))/s;
const wrongRow = /^fails.*another row/s;

const users = `create table users (id text primary key, email text unique, secret text);
  create table posts (id varchar(30) primary key, author text references users);
  create table jobs (name text, subject text)`;
const upsert = `insert into users values ($1, 'kim@example.test')
  on conflict (email) do update set email = excluded.email returning id`;

test.for(["cuid", "Nano ID"] as const)(
  "a correct upsert with %s keys, and references to them, passes without a note",
  async (format) => {
    const publish: Call = async (pool, name) => {
      const [{ id }] = (await pool.query(upsert, [keyFormats[format](random)])).rows;
      await pool.query("insert into posts values ($1, $2)", [cuid(), id]);
      await pool.query("insert into jobs values ($1, $2)", [name, id]);
      return "published";
    };
    expect(await judge(users, publish)).toMatch(silent);
  },
);

test("a random key is named after a stale read, like a random value beside it", async () => {
  const signUp: Call = async (pool) => {
    if ((await pool.query("table users")).rowCount) return "taken";
    const insert = "insert into users values ($1, 'kim', $2) on conflict do nothing";
    return (await pool.query(insert, [cuid(), cuid()])).rowCount ? "created" : "taken";
  };
  expect(await judge(users, signUp)).toMatch(
    /^passes.*; not comparing users.id, users.secret\n.*serial orders: users.id, users.secret\./s,
  );
});

test("a hash chain that is taken for a random key is named if it can fork", async () => {
  const append: Call = async (pool, name) => {
    const [last] = (await pool.query("select hash from audit order by position desc")).rows;
    await pool.query("insert into audit values (md5($1 || clock_timestamp()))", [last.hash + name]);
    return "logged";
  };
  const audit = `create table audit (hash text primary key, position serial);
    insert into audit values ('start')`;
  expect(await judge(audit, append)).toMatch(/^passes.*; not comparing audit.hash\n/s);
});

test("a random key of a row that the call deletes again has no note", async () => {
  const call: Call = async (pool, name) => {
    await pool.query("insert into users values ($1, $2)", [cuid(), name]);
    await pool.query("delete from users where email = $1", [name]);
    return "done";
  };
  expect(await judge(users, call)).toMatch(silent);
});

test.for([
  ["the stored key", (stored: string) => stored, /^passes/],
  ["the key of its skipped insert", (_: string, own: string) => own, /^fails.*BROKEN/s],
] as const)(
  "a call that finds or creates a row is judged by %s",
  async ([, toResult, expected]) => {
    const findOrCreate: Call = async (pool) => {
      const [found] = (await pool.query("table users")).rows;
      if (found) return found.id;
      const id = cuid();
      return toResult((await pool.query(upsert, [id])).rows[0].id, id);
    };
    expect(await judge(users, findOrCreate)).toMatch(expected);
  },
);

test("a reference to the other call's random key fails", async () => {
  const call: Call = async (pool, name) => {
    await pool.query("insert into users values ($1, $2)", [cuid(), name]);
    const addJob = "insert into jobs select $1, id from users order by position desc limit 1";
    await pool.query(addJob, [name]);
    return "queued";
  };
  expect(await judge(`${users}; alter table users add position serial`, call)).toMatch(wrongRow);
});

const invoices = `create table invoices (id text primary key);
  create table counters (n int); insert into counters values (0)`;

/** Both calls can read the same count, which only the key shows. */
const issue =
  (toKey: (count: number) => string, toResult: (id: string) => unknown): Call =>
  async (pool) => {
    const id = toKey((await pool.query("table counters")).rows[0].n);
    await pool.query("insert into invoices values ($1) on conflict do nothing", [id]);
    await pool.query("update counters set n = n + 1");
    return toResult(id);
  };

const named = /^passes.*; not comparing invoices.id\n/s;

test.for<[string, (count: number) => string, RegExp]>([
  ["a slug", (count) => `my-first-post-${count}`, /^fails.*BROKEN/s],
  [
    "a coupon code in the format of a cuid",
    (count) => `coupon2030springsale0000${count}`,
    /^fails.*BROKEN/s,
  ],
  ["a number with a random suffix", (count) => `INV-000${count}-${random(12)}`, named],
  ["a coupon code with a random suffix", (count) => `SAVE${count}0${random(12)}`, named],
  ["a natural key among random ones", (count) => (count > 0 ? cuid() : "first"), /^fails.*BROKEN/s],
])("a stale count in %s fails, or is named in the verdict", async ([, toKey, expected]) => {
  expect(
    await judge(
      invoices,
      issue(toKey, () => "issued"),
    ),
  ).toMatch(expected);
});

test.for<[string, (count: number) => string, RegExp]>([
  [
    "a random key passes",
    cuid,
    /^passes.*not comparing invoices.id.*its query results match none/s,
  ],
  [
    "a key with that count fails",
    (count) => `INV-${count}-${random(16)}`,
    /^fails.*gets another query result/s,
  ],
])("a call that reads a stale count, and stores and returns %s", async ([, toKey, expected]) => {
  expect(
    await judge(
      invoices,
      issue(toKey, (id) => id),
    ),
  ).toMatch(expected);
});

test.for([
  ["a stale count", "(array['A', 'B'])[n + 1]", wrongRow],
  ["its name", "upper(left($1, 1))", silent],
] as const)(
  "in a column of random keys, a short key of the setup that a call picks by %s is compared",
  async ([, choice, expected]) => {
    const schema = `${invoices}; insert into invoices values ('A'), ('B');
      create table payments (name text, invoice text references invoices)`;
    const pay: Call = async (pool, name) => {
      const addInvoice = "with added as (insert into invoices values ($2) returning id)";
      await pool.query(
        `${addInvoice} insert into payments select $1::text, unnest(array[id, ${choice}]) from added, counters`,
        [name, cuid()],
      );
      await pool.query("update counters set n = n + 1");
      return "paid";
    };
    expect(await judge(schema, pay)).toMatch(expected);
  },
);
