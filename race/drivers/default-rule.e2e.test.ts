import { randomUUID } from "node:crypto";
import type pg from "pg";
import { afterAll, expect, test } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
import { startServer } from "../database/start-server.ts";
import { raceCalls } from "../front-ends/functions/race-calls.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { renderRaceText } from "../result/text/text.ts";
import { isPassingRace } from "../result/verdict.ts";

// `default-rule.test.ts` has the further forms of return values and times.

const server = await startServer();
afterAll(() => server.stop());

type Call = (pool: pg.Pool, name: string) => Promise<unknown>;

/** Returns "passes" for a pass without notes, and otherwise the verdict with the report. */
async function judge(schema: string, call: Call, options: Partial<RaceOptions> = {}) {
  const { race } = await raceCalls(server.directory, {
    schema,
    calls: { ana: (pool) => call(pool, "ana"), ben: (pool) => call(pool, "ben") },
    first: true,
    ...options,
  });
  const text = renderRaceText(race, 100);
  if (!isPassingRace(race, options.strict)) return `fails: ${text}`;
  return text.includes("Note:") ? `warns: ${text}` : "passes";
}

const codes = "create table codes (used bool); insert into codes values (false)";

/** Both calls can find the code unused, and the table does not show it. */
async function redeem(pool: pg.Pool): Promise<boolean> {
  const { rowCount } = await pool.query("select from codes where not used");
  await pool.query("update codes set used = true");
  return rowCount === 1;
}

function refuse(cause?: unknown): never {
  throw new Error("taken", { cause });
}

const byReads = /^fails.*gets another query result/s;

test.for<[string, (isGranted: boolean) => unknown, RegExp]>([
  ["its decision", (ok) => ok, /^fails.*returns true instead of false/s],
  ["nothing", () => undefined, byReads],
  ["a constant", () => "done", /^warns.*returns the same value in every serial order/s],
])(
  "a code that is redeemed twice is reported if the call returns %s",
  async ([, toValue, expected]) => {
    expect(await judge(codes, (pool) => redeem(pool).then(toValue))).toMatch(expected);
  },
);

test("a constant return value fails a strict race only if the reads match no serial order", async () => {
  const strict = { strict: true };
  expect(await judge(codes, (pool) => redeem(pool).then(() => "done"), strict)).toMatch(byReads);
  expect(
    await judge(codes, (pool) => pool.query("delete from codes").then(() => "done"), strict),
  ).toBe("passes");
});

test("a later transaction does not hide the stale read behind a constant return value", async () => {
  const call: Call = async (pool) => {
    await redeem(pool);
    const client = await pool.connect();
    for (const text of ["begin", "select 1", "commit"]) await client.query(text);
    client.release();
    return "done";
  };
  expect(await judge(codes, call, { strict: true })).toMatch(byReads);
});

test("an object that every run reuses is compared as it was at the end of each run", async () => {
  const granted: Record<string, boolean> = {};
  const call: Call = async (pool, name) => Object.assign(granted, { [name]: await redeem(pool) });
  expect(await judge(codes, call)).toMatch(/^fails.*true instead of \w+: false/s);
});

test.for<[string, (user: unknown) => unknown, (error?: unknown) => unknown]>([
  ["a word", () => "created", () => "taken"],
  ["the new row or null", (user) => user, () => null],
  ["a token or a sentence", () => randomUUID(), () => "this name is already taken"],
  ["an exception with the violation as its cause", () => "created", refuse],
])(
  "a handled unique violation passes if the call answers with %s",
  async ([, onCreated, onTaken]) => {
    const signUp: Call = async (pool) => {
      if ((await pool.query("table users")).rowCount) return onTaken();
      return pool
        .query("insert into users (name) values ('kim') returning *")
        .then(({ rows }) => onCreated(rows[0]), onTaken);
    };
    const schema = "create table users (id serial, name text unique, at timestamptz default now())";
    expect(await judge(schema, signUp)).toBe("passes");
  },
);

test.for(["serial", "uuid default gen_random_uuid()"])(
  "two calls that find or create a row, and return its id of type %s, do not fail",
  async (type) => {
    const findOrCreate: Call = async (pool) => {
      const upsert =
        "insert into tags (name) values ('red') on conflict (name) do update set name = 'red' returning id";
      return ((await pool.query("table tags")).rows[0] ?? (await pool.query(upsert)).rows[0]).id;
    };
    expect(await judge(`create table tags (id ${type}, name text unique)`, findOrCreate)).toMatch(
      /^warns/,
    );
  },
);

const shop = `create table orders (id serial, buyer text); create table stock (n int); insert into stock values (2);
  create table jobs (buyer text, n int, payload text)`;

/** Orders and items can be taken in opposite orders, so that the ids differ from those of every serial order. */
async function placeOrder(pool: pg.Pool, name: string) {
  const order = await pool.query("insert into orders (buyer) values ($1) returning id", [name]);
  const stock = await pool.query("update stock set n = n - 1 returning n");
  return { ...order.rows[0], ...stock.rows[0] };
}

test.for<[string, string, RegExp, Partial<RaceOptions>?]>([
  ["its order's id", "$3::int", /^passes/],
  [
    "that id in JSON, beside an equal quantity",
    "jsonb_build_array($3::int, 1, 'gid://Order/' || $3)",
    /^passes/,
  ],
  ["that id, from a range of its own", "$3::int", /^warns.*Assumed/s, { ignoreOrder: ["ids"] }],
  [
    "the id of the latest order",
    "(select jsonb_build_object('order', max(id)) from orders where $3 > 0)",
    /^fails.*another row/s,
  ],
  [
    "a count that equals the id in every serial order",
    "(select count(*) from orders where id <= $3)",
    /^fails.*jobs.payload/s,
  ],
])(
  "a job with %s is compared up to the renaming of ids",
  async ([, payload, expected, options]) => {
    const checkOut: Call = async (pool, name) => {
      const { id, n } = await placeOrder(pool, name);
      await pool.query(`insert into jobs values ($1, $2, ${payload})`, [name, n, id]);
      return { url: `/orders/${id}`, n };
    };
    expect(await judge(shop, checkOut, { preemptions: 1, ...options })).toMatch(expected);
  },
);

test("a call that returns the id of the other call's row fails", async () => {
  const checkOut: Call = async (pool, name) => {
    await pool.query("insert into orders (buyer) values ($1)", [name]);
    return { name, ...(await pool.query("select max(id) from orders")).rows[0] };
  };
  expect(await judge(shop, checkOut)).toMatch(/^fails.*another row/s);
});

const randomIds = {
  "a UUID": "uuid default gen_random_uuid()",
  "a random key": "text primary key default left(md5(random()::text), 21)",
};
const latestOrder = "(select id from orders order by position desc limit 1)";
const ownOrder = "(select id from orders where buyer = $1)";
const wrongRow = /^fails.*another row/s;

test.for<[keyof typeof randomIds, string, string, RegExp]>([
  ["a UUID", latestOrder, "0", wrongRow],
  ["a UUID", `jsonb_build_object('job', 'order-' || ${latestOrder})`, "0", wrongRow],
  ["a random key", `'gid://Order/' || ${latestOrder}`, "0", wrongRow],
  ["a UUID", "0", latestOrder, wrongRow],
  ["a UUID", ownOrder, ownOrder, /^(?!fails)/],
  [
    "a random key",
    "(select jsonb_agg(id order by id) from orders where buyer = $1)",
    "0",
    /^(?!fails)/,
  ],
])(
  "with %s and no foreign key, a call that stores %s and returns %s is judged by the row that it refers to",
  async ([type, stored, returned, expected]) => {
    const schema = `create table orders (id ${randomIds[type]}, position serial, buyer text, item int);
      create table jobs (buyer text, payload text)`;
    const items = stored.includes("jsonb_agg") ? 4 : 1;
    const checkOut: Call = async (pool, name) => {
      await pool.query("insert into orders (buyer, item) select $1, generate_series(1, $2)", [
        name,
        items,
      ]);
      const addJob = `insert into jobs values ($1, ${stored}) returning buyer, ${returned}`;
      return (await pool.query(addJob, [name])).rows[0];
    };
    expect(await judge(schema, checkOut)).toMatch(expected);
  },
);

test("a reference to a UUID whose insert was skipped fails", async () => {
  const schema = "create table tags (id uuid, name text unique); create table posts (tag uuid)";
  const post: Call = async (pool) => {
    const id = (await pool.query("table tags")).rows[0]?.id ?? randomUUID();
    await pool.query("insert into tags values ($1, 'red') on conflict do nothing", [id]);
    await pool.query("insert into posts values ($1)", [id]);
    return "posted";
  };
  expect(await judge(schema, post)).toMatch(wrongRow);
});

test.for([
  ["$1", wrongRow],
  ["coalesce(key, $1)", /^(?!fails)/],
] as const)(
  "calls that find a key or set it to %s must return the stored one",
  async ([value, expected]) => {
    const getKey: Call = async (pool) => {
      const [user] = (await pool.query("table users")).rows;
      if (user.key) return user;
      return (
        await pool.query(`update users set key = ${value} returning *`, [`sk_${randomUUID()}`])
      ).rows[0];
    };
    const schema =
      "create table users (id int primary key, key text); insert into users values (1)";
    expect(await judge(schema, getKey)).toMatch(expected);
  },
);

test("a pass names a masked expiry time that the calls update, but not the time of the update", async () => {
  const schema = `create table plans (id int primary key, until timestamptz, at timestamptz);
    insert into plans values (1)`;
  const extend = "update plans set until = greatest(until, now()) + '1 hour', at = now()";
  expect(await judge(schema, (pool) => pool.query(extend).then(() => "extended"))).toMatch(
    /^warns.*not compared with serial orders: plans.until\./s,
  );
});

const day = 86_400_000;

test("a lost extension of an expiry fails, and a locked one passes", async () => {
  const schema =
    "create table plans (id int primary key, until timestamptz); insert into plans values (1)";
  const extend =
    (lock: string): Call =>
    async (pool) => {
      const client = await pool.connect();
      await client.query("begin");
      const { until } = (await client.query(`select until from plans ${lock}`)).rows[0];
      const extended = Math.max(Number(until), Date.now()) + 30 * day;
      await client.query("update plans set until = $1", [new Date(extended)]);
      await client.query("commit");
      client.release();
      return "extended";
    };
  expect(await judge(schema, extend(""))).toMatch(
    /^fails.*plans.until is about 30 days too early/s,
  );
  expect(await judge(schema, extend("for update"), { strict: true })).not.toMatch(/^fails/);
});

/** Returns a clock that advances by `tickMs` at every `period`-th reading, so that two calls only sometimes read one time. */
function createCoarseClock(period: number, tickMs: number): () => number {
  const start = Date.UTC(2030, 0, 1);
  let readings = 0;
  return () => start + Math.floor(readings++ / period) * tickMs;
}

const timeFormats: [string, string, (time: number) => unknown][] = [
  ["a timestamp", "timestamptz(0)", (time) => new Date(time)],
  ["a Unix time", "bigint", (time) => time],
  ["JSON", "jsonb", (time) => ({ seen: time })],
];

test.for(
  timeFormats.flatMap((format, index) =>
    [...(index === 0 ? [3] : []), ...nightly(5, 7)].map((period) => [period, ...format] as const),
  ),
)(
  "a clock that ticks once in %i readings, stored in %s, does not leave a race undecided",
  async ([period, , type, write]) => {
    const schema = `create table visits (id int primary key, seen ${type}); insert into visits values (1);
      create table counters (n int); insert into counters values (0)`;
    const now = createCoarseClock(period, 1000);
    const visit =
      (count: (pool: pg.Pool) => Promise<unknown>): Call =>
      async (pool) => {
        await pool.query("update visits set seen = $1", [write(now())]);
        await count(pool);
        return "counted";
      };
    const atomic = visit((pool) => pool.query("update counters set n = n + 1"));
    expect(await judge(schema, atomic)).not.toMatch(/^fails/);
    const stale = visit(async (pool) => {
      const { n } = (await pool.query("table counters")).rows[0];
      await pool.query("update counters set n = $1", [n + 1]);
    });
    expect(await judge(schema, stale)).toMatch(/^fails.*counters.n = 1 instead of 2/s);
  },
);

test.for<[string, string, (time: number) => unknown]>([
  ["moves a time by days", "timestamptz", (time) => new Date(time)],
  ["changes a number", "bigint", (time) => time / day],
])("a call that only sometimes %s is not deterministic", async ([, type, write]) => {
  const schema = `create table visits (id int primary key, seen ${type}); insert into visits values (1)`;
  const now = createCoarseClock(3, 30 * day);
  const visit: Call = async (pool) => {
    await pool.query("update visits set seen = $1", [write(now())]);
    await pool.query("select from visits");
  };
  expect(await judge(schema, visit)).toMatch(/^fails.*is not deterministic: it left other rows/s);
});

test("an extension by a random amount is named, and fails only a strict race", async () => {
  const schema =
    "create table plans (id int primary key, until timestamptz); insert into plans values (1)";
  const extend: Call = async (pool) => {
    const { until } = (await pool.query("select until from plans")).rows[0];
    const extended = Math.max(Number(until), Date.now()) + (30 + 30 * Math.random()) * day;
    await pool.query("update plans set until = $1", [new Date(extended)]);
    return "extended";
  };
  expect(await judge(schema, extend)).toMatch(/^warns.*An update of plans.until may be lost/s);
  // Without a query result that differs, only the overwritten time can fail the race.
  const started = schema.replace("values (1)", "values (1, '2020-01-01')");
  expect(await judge(started, extend, { strict: true })).toMatch(/^fails.*may be lost/s);
});

const owners = `create table owners (name text primary key, file text); insert into owners values ('ana'), ('ben');
  create table uploads (position serial, file text)`;

test.for([
  ["the oldest upload", "position = (select min(position) from uploads where $1 <> '')", wrongRow],
  ["its own upload", "file = $1", /^(?!fails)/],
] as const)(
  "a call that moves the random key of %s to its row is judged by who made the key",
  async ([, condition, expected]) => {
    const attach: Call = async (pool, name) => {
      const file = `file_${randomUUID().replaceAll("-", "")}`;
      await pool.query("insert into uploads (file) values ($1)", [file]);
      const [upload] = (
        await pool.query(`delete from uploads where ${condition} returning file`, [file])
      ).rows;
      await pool.query("update owners set file = $1 where name = $2", [upload?.file ?? file, name]);
      return "attached";
    };
    expect(await judge(owners, attach)).toMatch(expected);
  },
);

test.for([
  ["the latest one", "(select file from uploads order by position desc limit 1)", wrongRow],
  ["its own", "(select file from uploads where owner = $1)", /^(?!fails)/],
] as const)(
  "a call that uploads a file, and stores the random key of %s in an existing row, is judged by that reference",
  async ([, file, expected]) => {
    const attach: Call = async (pool, name) => {
      await pool.query("insert into uploads (file, owner) values (md5(random()::text), $1)", [
        name,
      ]);
      await pool.query(`update owners set file = ${file} where name = $1`, [name]);
      return "attached";
    };
    expect(await judge(`${owners}; alter table uploads add owner text`, attach)).toMatch(expected);
  },
);

test.for([
  ["the next one", "id offset (table counter)", wrongRow],
  ["a random one", "random()", /^(?!fails)/],
] as const)(
  "a masked value that refers to a row of the setup, %s, is compared unless serial runs disagree",
  async ([, choice, expected]) => {
    const schema = `${owners}; create table disks (id uuid primary key); create table counter as select 0 n;
    insert into disks select md5(n::text)::uuid from generate_series(1, 20) n`;
    const place: Call = async (pool, name) => {
      const [{ id }] = (await pool.query(`select id from disks order by ${choice} limit 1`)).rows;
      await pool.query("update owners set file = $1 where name = $2", [
        `${id}/${randomUUID()}`,
        name,
      ]);
      await pool.query("update counter set n = n + 1");
      return "placed";
    };
    expect(await judge(schema, place, { preemptions: 1 })).toMatch(expected);
  },
);
