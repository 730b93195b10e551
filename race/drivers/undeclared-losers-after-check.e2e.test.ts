import type pg from "pg";
import { expect, test } from "vitest";
import { step } from "../expect-no-race.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { type Call, createJudge } from "./judge.testing.ts";

// `undeclared-losers.test.ts` has the further forms of the answers.

const judge = await createJudge();

const fails = /^fails.*BROKEN/s;
const backsOut = /^passes.*WARNING.*a call backs out/s;

const vouchers = `create table vouchers (owner text); insert into vouchers values (null);
  create table payouts (name text)`;

/** A result, an exception to throw, or a function that gives the result. */
type Answer = unknown;

/** The answers of the winner, of a call that the check stops, and of the loser of the update. */
type Answers = readonly [won: Answer, refused: Answer, lost: Answer];

function give(answer: Answer, pool: pg.Pool): unknown {
  if (answer instanceof Error) throw answer;
  return typeof answer === "function" ? answer(pool) : answer;
}

const readVoucher = async (pool: pg.Pool) => (await pool.query("table vouchers")).rows[0];

const redeem =
  ([won, refused, lost]: Answers, guard = "where owner is null"): Call =>
  async (pool, name) => {
    if ((await readVoucher(pool)).owner !== null) return give(refused, pool);
    const { rowCount } = await pool.query(`update vouchers set owner = $1 ${guard}`, [name]);
    if (rowCount === 0) return give(lost, pool);
    await pool.query("insert into payouts values ($1)", [name]);
    return give(won, pool);
  };

const ok = { ok: true };
const used = { ok: false, reason: "used" };
const conflict = { ok: false, reason: "conflict" };
const usedError = new Error("already used");
const conflictError = new Error("someone was faster");

test.for<[string, Answers]>([
  ["another reason", [ok, used, conflict]],
  ["another exception", [undefined, usedError, conflictError]],
])("after a check, a loser that refuses with %s passes with a warning", async ([, answers]) => {
  expect(await judge(vouchers, redeem(answers))).toMatch(backsOut);
});

const payAnyway = (pool: pg.Pool) =>
  pool.query("insert into payouts values ('loser')").then(() => conflict);

test.for<[string, Answers, Partial<RaceOptions>?]>([
  ["answers as the winner does", [ok, used, ok]],
  ["throws an undeclared error", [ok, usedError, conflictError], { expectedErrors: ["used"] }],
  ["ends in a database error", [ok, used, (pool: pg.Pool) => pool.query("select 1 / 0")]],
  ["keeps another write", [ok, used, payAnyway]],
  ["has called a fake service", [ok, used, () => step("pay").then(() => conflict)]],
  ["refuses in a strict race", [ok, used, conflict], { strict: true }],
])("after a check, a loser that %s fails", async ([, answers, options]) => {
  expect(await judge(vouchers, redeem(answers), options)).toMatch(fails);
});

test("a check without a guard fails", async () => {
  expect(await judge(vouchers, redeem([ok, used, conflict], ""))).toMatch(fails);
});

const tags = "create table tags (id serial, name text unique, uses int default 1)";
const addTag = "insert into tags (name) values ('red') on conflict do nothing returning id";

test.for<[string, (tag: unknown, isNew: boolean) => unknown]>([
  ["returns null", (tag) => tag ?? null],
  ["returns only its flag", (tag, isNew) => (tag ? { tag, isNew } : { isNew })],
  ["throws", (tag, isNew) => (tag ? { tag, isNew } : Promise.reject(new Error("no result")))],
])(
  "a call that should find or create a row, and %s after a conflict, fails",
  async ([, toResult]) => {
    const findOrCreate: Call = async (pool) => {
      const [found] = (await pool.query("select id from tags")).rows;
      if (found) return toResult(found, false);
      const [created] = (await pool.query(addTag)).rows;
      return toResult(created, created !== undefined);
    };
    expect(await judge(tags, findOrCreate)).toMatch(fails);
  },
);

test("a call that should insert or update a row, and does neither, fails", async () => {
  const count: Call = async (pool) => {
    if ((await pool.query("table tags")).rowCount === 0)
      return (await pool.query(addTag)).rowCount ? "created" : "exists";
    await pool.query("update tags set uses = uses + 1");
    return "counted";
  };
  expect(await judge(tags, count)).toMatch(fails);
});

test("a write that also matches no row in a serial order does not excuse a new answer", async () => {
  const call: Call = async (pool, name) => {
    const before = await readVoucher(pool);
    const claim = "update vouchers set owner = $1 where owner is null";
    if ((await pool.query(claim, [name])).rowCount) return "redeemed";
    return before.owner === null ? "confused" : "used";
  };
  expect(await judge(vouchers, call)).toMatch(fails);
});

test("a loser that answers as the check does while a seat is left fails", async () => {
  const book: Call = async (pool) => {
    const [{ free }] = (await pool.query("table seats")).rows;
    if (free === 0) return used;
    const take = "update seats set free = free - 1 where free = $1";
    return (await pool.query(take, [free])).rowCount ? ok : used;
  };
  const calls = Object.fromEntries(
    ["ana", "ben", "cleo"].map((name) => [name, (pool: pg.Pool) => book(pool, name)]),
  );
  expect(await judge("create table seats as select 2 as free", book, { calls })).toMatch(fails);
});
