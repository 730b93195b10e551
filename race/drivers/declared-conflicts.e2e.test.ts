import { randomBytes, randomUUID } from "node:crypto";
import type pg from "pg";
import { expect, test } from "vitest";
import { step } from "../expect-no-race.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { type Call, createJudge, readPastedOption } from "./judge.testing.ts";

// `declared-conflicts.test.ts` has the further forms of results and errors.

const judge = await createJudge();

const fails = /^fails.*BROKEN/s;
const quiet = /^passes(?!.*(?:Note:|not comparing))/s;

const pages = `create table pages (tags text, version int); insert into pages values ('', 1);
  create table log (id text primary key)`;

/** Returns a call with optimistic locking. */
const edit =
  (onLost: Call, onSaved: Call = async () => ({ ok: true })): Call =>
  async (pool, name) => {
    const [{ tags, version }] = (await pool.query("table pages")).rows;
    const update = "update pages set tags = $1, version = version + 1 where version = $2";
    const { rowCount } = await pool.query(update, [tags + name, version]);
    return (rowCount ? onSaved : onLost)(pool, name);
  };

const raise = (message: string, fields?: object) =>
  Promise.reject(Object.assign(new Error(message), fields));

const log = (pool: pg.Pool, id: string) => pool.query("insert into log values ($1)", [id]);

test("the line that is printed for a loser makes its race pass, and a trace still fails", async () => {
  const onLost: Call = async (_, name) => ({
    by: name,
    ok: false,
    reason: "stale",
    request: randomUUID(),
  });
  const failure = await judge(pages, edit(onLost));
  expect(failure).toMatch(fails);
  expect(failure).toContain('\n  conflicts: [{ reason: "stale" }]\n');
  const pasted = readPastedOption(failure);
  expect(await judge(pages, edit(onLost), { ...pasted, strict: true })).toMatch(quiet);
  const leaveTrace: Call = (pool, name) => log(pool, name).then(() => onLost(pool, name));
  expect(await judge(pages, edit(leaveTrace), pasted)).toMatch(/^fails.*must leave no trace/s);
});

const sayStale: Call = async () => "stale";
const returnNothing: Call = async () => undefined;

test.for<[string, Call, RegExp, Partial<RaceOptions>?]>([
  [
    "has called a fake service",
    edit(() => step("charge").then(() => "stale")),
    /^fails.*reports a conflict after "step: charge"/s,
  ],
  [
    "has sent a notification",
    edit((pool) => pool.query("notify mail").then(() => "stale")),
    /^fails.*reports a conflict after a notification/s,
  ],
  [
    "has undone its write",
    edit(async (pool, name) => {
      await log(pool, name);
      return pool.query("delete from log").then(() => "stale");
    }),
    quiet,
  ],
  [
    "ends in a database error that matches",
    edit((pool) => pool.query("select 'stale'::int")),
    /^fails.*22P02(?!.*conflicts: )/s,
  ],
  [
    "answers as the winner does",
    edit(returnNothing, returnNothing),
    /^fails(?!.*conflicts: )/s,
    { conflicts: [undefined] },
  ],
  [
    "is not alone, because every call gives up",
    async (pool, name) => {
      await log(pool, name);
      if ((await pool.query("table log")).rowCount === 1)
        await pool.query("update pages set version = version + 1");
      else return pool.query("delete from log where id = $1", [name]).then(() => "stale");
      return pool.query("delete from log where id = $1", [name]).then(() => "saved");
    },
    /^fails.*every call loses/s,
  ],
  ["throws one of expectedErrors", edit(() => raise("gone")), quiet, { expectedErrors: ["gone"] }],
  [
    "has an undeclared result",
    edit(async () => "gone"),
    /^fails.*\n {2}conflicts: \["stale", "gone"\]\n/s,
  ],
  [
    "leaves a trace that the rule allows",
    edit((pool, name) => log(pool, name).then(() => raise("stale"))),
    /^passes/,
    { rule: () => true },
  ],
  [
    "leaves the winner to insert a random key",
    edit(sayStale, (pool) => log(pool, randomBytes(12).toString("hex")).then(() => "saved")),
    quiet,
  ],
])(
  "with declared conflicts, a loser that %s gets its verdict",
  async ([, call, expected, options]) => {
    expect(await judge(pages, call, { conflicts: ["stale"], ...options })).toMatch(expected);
  },
);

test("a declared result that a serial order gives too may leave the trace that it leaves there", async () => {
  const claim: Call = async (pool, name) => {
    if ((await pool.query("update pages set version = 2 where version = 1")).rowCount) return 200;
    return log(pool, name).then(() => 409);
  };
  expect(await judge(pages, claim, { conflicts: [409] })).toMatch(quiet);
});

test("a serialization failure that is answered with a status passes with the printed line", async () => {
  const save: Call = async (pool) => {
    const client = await pool.connect();
    await client.query("begin isolation level serializable");
    const status = await client.query("update pages set version = version + 1").then(
      () => 200,
      () => 409,
    );
    await client.query("commit");
    client.release();
    return { status };
  };
  const failure = await judge(pages, save);
  expect(failure).toMatch(fails);
  expect(await judge(pages, save, readPastedOption(failure))).toMatch(quiet);
});

test("a stale read of a call that never writes gets no line to paste", async () => {
  const bump = (pool: pg.Pool) => pool.query("update pages set version = version + 1");
  const calls: RaceOptions["calls"] = {
    ana: (pool) => bump(pool).then(() => bump(pool).then(() => "done")),
    ben: async (pool) => (await pool.query("table pages")).rows[0].version,
  };
  expect(await judge(pages, returnNothing, { calls })).toMatch(/^fails(?!.*conflicts: )/s);
});

class SlotTaken extends Error {}

const bookings = `${pages}; create table bookings (slot int primary key)`;

const insertBooking = (pool: pg.Pool, onTaken?: () => Promise<unknown>) =>
  pool.query("insert into bookings values (9)").then(
    () => "booked",
    async (cause) => {
      await onTaken?.();
      throw new SlotTaken("the slot was just taken", { cause });
    },
  );

const book =
  (onTaken = returnNothing): Call =>
  async (pool, name) =>
    (await pool.query("table bookings")).rowCount
      ? "unavailable"
      : insertBooking(pool, () => onTaken(pool, name));

test.for<[string, Call, RegExp, Partial<RaceOptions>?]>([
  ["passes if it is declared", book(), quiet],
  ["passes a strict race if it is declared", book(), quiet, { strict: true }],
  ["passes a strict race with a rule", book(), /^passes/, { strict: true, rule: () => true }],
  ["is still counted under a rule", book(), /^passes.*23505/s, { rule: () => true }],
  ["fails after a write", book(log), /^fails.*must leave no trace/s],
  ["fails after a step", book(() => step("charge")), /^fails.*after "step: charge"/s],
  [
    "fails without a line to paste if it is not declared",
    book(),
    /^fails.*23505(?!.*conflicts: )/s,
    { conflicts: [TypeError] },
  ],
])("an error whose cause is a unique violation %s", async ([, call, expected, options]) => {
  expect(await judge(bookings, call, { conflicts: [SlotTaken], ...options })).toMatch(expected);
});

test("a loser passes although its call ends in a declared constraint violation in every serial order", async () => {
  const call = edit(sayStale, (pool) => insertBooking(pool));
  const calls: RaceOptions["calls"] = {
    ana: (pool) => call(pool, "ana"),
    ben: (pool) => edit(sayStale)(pool, "ben"),
  };
  const schema = `${bookings}; insert into bookings values (9)`;
  expect(await judge(schema, call, { calls, conflicts: ["stale", SlotTaken] })).toMatch(/^passes/);
});

const users = "create table users (id serial, email text unique)";

/** Returns a call that throws `early` if its check finds the address, and `late` if its insert does. */
const signUp =
  (early: (id: number) => Promise<never>, late = early): Call =>
  async (pool) => {
    const findId = async () => (await pool.query("table users")).rows[0]?.id;
    const id = await findId();
    if (id !== undefined) return early(id);
    const insert = "insert into users (email) values ('kim') on conflict do nothing";
    return (await pool.query(insert)).rowCount ? "created" : late(await findId());
  };

const answer = (status: number) => () => raise(`The server answered ${status}`);
const rule = () => true;

test.for<[string, Call, RegExp, Partial<RaceOptions>?]>([
  ["a 5xx status in its message", signUp(answer(409), answer(500)), fails],
  ["a 5xx status under a rule", signUp(answer(409), answer(500)), fails, { rule }],
  ["another 4xx status", signUp(answer(409), answer(422)), fails],
  ["another 4xx status under a rule", signUp(answer(409), answer(422)), fails, { rule }],
])("an error with %s is told from the usual one", async ([, call, expected, options]) => {
  expect(await judge(users, call, options)).toMatch(expected);
});

test("the line that is printed for an error with another status makes its race pass", async () => {
  const call = signUp(answer(409), answer(422));
  expect(await judge(users, call, readPastedOption(await judge(users, call)))).toMatch(quiet);
});

test.for<[string, Partial<RaceOptions>]>([
  ["the default rule", { conflicts: [] }],
  ["a rule", { conflicts: [], rule }],
])("with %s, the ids, tokens and durations in an error are not compared", async ([, options]) => {
  let requestCount = 0;
  const refuse = (id: number, ms: number) =>
    raise(`user ${id} exists (request ${requestCount++}, ${randomUUID()}, ${ms} ms)`);
  const call = signUp(
    (id) => refuse(id, 3),
    (id) => refuse(id, 40),
  );
  // An id that is drawn first gives the winner another one than it has in any serial order.
  const drawFirst: Call = (pool, name) =>
    pool.query("select nextval('users_id_seq')").then(() => call(pool, name));
  const report = await judge(users, drawFirst, { ...options, preemptions: 1 });
  expect(report).toMatch(/^passes(?!.*WARNING)/s);
});
