import type pg from "pg";
import { expect, onTestFinished, test, vi } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { expectNoRace } from "../../expect-no-race.ts";
import type { RaceOptions } from "./types.ts";

/** These tests cover races that pass only with an option or a note, and similar races that must still fail. */

const schema = `create table documents (version int); insert into documents values (0);
  create table log (n int primary key)`;

class ConflictError extends Error {}

type Call = RaceOptions["calls"][string];

const forBothCalls = (call: Call) => ({ ana: call, ben: call });

/** Returns a call with optimistic locking, which runs `onConflict` before it throws. */
const createSave = (onConflict?: Call) => async (pool: pg.Pool) => {
  const version = await readVersion(pool);
  const { rowCount } = await pool.query(
    "update documents set version = version + 1 where version = $1",
    [version],
  );
  if (rowCount === 1) return true;
  await onConflict?.(pool);
  throw new ConflictError("stale document");
};

async function readVersion(db: pg.Pool): Promise<number> {
  return (await db.query("table documents")).rows[0].version;
}

const countsEverySave: NonNullable<RaceOptions["rule"]> = async (db, results) =>
  (await readVersion(db)) === Object.values(results).filter(Boolean).length;

/** Returns `passed` followed by the printed warnings, or the message of the failure. */
async function getReport(options: Partial<RaceOptions>): Promise<string> {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  return expectNoRace({ schema, calls: forBothCalls(createSave()), ...options }).then(
    () => ["passed", ...warn.mock.calls.flat()].join(" "),
    (error: Error) => error.message,
  );
}

const rule = countsEverySave;
const suggestion =
  /^\w+ threw: stale.*\n4 of 6.*To run only.*\n {2}conflicts: \["stale document"\]\n$/s;

test.for<readonly [string, Partial<RaceOptions>, RegExp]>([
  ["fails if it is not declared, and the message ends with the option", { rule }, suggestion],
  [
    "fails if another exception is expected",
    { expectedErrors: [TypeError, "x", /^d/] },
    suggestion,
  ],
  ["passes if its class is expected", { rule, expectedErrors: [ConflictError] }, /^passed$/],
  ...nightly([
    "passes if its message is expected",
    { rule, expectedErrors: ["stale"] },
    /^passed$/,
  ]),
  [
    "passes a strict race if it is expected",
    { expectedErrors: [ConflictError], strict: true },
    /^passed$/,
  ],
  ["passes without a rule if a pattern matches", { expectedErrors: [/stale/g] }, /^passed$/],
  [
    "fails if it is expected but the rule is broken",
    { rule: async (db) => (await readVersion(db)) === 2, expectedErrors: ["stale"] },
    /\n4 of 6.*rule failed: the rule/s,
  ],
  [
    "fails without a rule if it is expected but leaves a write behind",
    {
      calls: forBothCalls(createSave((pool) => pool.query("insert into log values (1)"))),
      expectedErrors: ["stale"],
    },
    /no serial order has this outcome/,
  ],
  [
    "fails without a rule if it is a database error, even one that matches",
    {
      calls: forBothCalls(createSave((pool) => pool.query("insert into log values (null)"))),
      expectedErrors: [Error],
    },
    /23502; no serial order has this error/,
  ],
])("an exception that reports a conflict %s", async ([, options, expected]) => {
  expect(await getReport(options)).toMatch(expected);
});

const setVersion = (version: number) => (pool: pg.Pool) =>
  pool.query(`update documents set version = ${version}`);
const overwrites = { ana: setVersion(1), ben: setVersion(2) };
const inconclusive = /^passed .*Note: The rule returned null or undefined in 1 of 2 interleavings/s;

test.for<readonly [string, NonNullable<RaceOptions["rule"]>, RegExp]>([
  [
    "returns null in some interleavings has a note",
    async (db) => (await db.query("select nullif(version, 1) > 0 as ok from documents")).rows[0].ok,
    inconclusive,
  ],
  [
    "returns true or undefined has a note",
    async (db) =>
      (await db.query("select true as ok from documents where version = 1")).rows[0]?.ok,
    inconclusive,
  ],
  [
    "only asserts has no note",
    async (db) => void expect(await readVersion(db)).toBeGreaterThan(0),
    /^passed$/,
  ],
  [
    "reads only a table that no call changes has a note",
    async (db) => (await db.query("table log")).rowCount === 0,
    /^passed .*Note: POSSIBLY UNTESTED: no call changes a table that the rule reads \(log\)/s,
  ],
  [
    "also reads a changed table in parallel has no note",
    async (db) => void (await Promise.all([db.query("table log"), db.query("table documents")])),
    /^passed$/,
  ],
  [
    "has a transaction of its own can roll it back",
    async (db) => {
      for (const text of ["begin", "insert into log values (1)", "rollback"]) await db.query(text);
      return (await db.query("table log")).rowCount === 0;
    },
    /^passed$/,
  ],
])("a rule that %s", async ([, checkedRule, expected]) => {
  expect(await getReport({ calls: overwrites, rule: checkedRule })).toMatch(expected);
});

test("a second pass that reaches the limit before two preemptions fails the test", async () => {
  expect(await getReport({ calls: overwrites, runs: 3 })).toMatch(
    /^The race between ana and ben is not decided with overlapping autocommit writes.*option runs/s,
  );
});

test.for([
  ["text", /^passed .*not compared with serial orders: stamps\.value\./s],
  ["timestamptz", /^passed$/],
] as const)(
  "the default rule names a varying %s column unless it holds times",
  async ([type, report]) => {
    const stamp = (pool: pg.Pool) => pool.query("update stamps set value = clock_timestamp()");
    const stamps = `create table stamps (value ${type}); insert into stamps values (null)`;
    expect(await getReport({ schema: stamps, calls: forBothCalls(stamp) })).toMatch(report);
  },
);

const increment = (pool: pg.Pool) => pool.query("update documents set version = version + 1");

test.for(["ben", "before"] as const)(
  "a race is not decided if a call that has ended sends a query while %s runs",
  async (trigger) => {
    let endedPool: pg.Pool | undefined;
    const sendLate = () => void endedPool?.query("delete from documents").catch(() => undefined);
    const calls: RaceOptions["calls"] = {
      ana: async (pool) => {
        await increment(pool);
        endedPool = pool;
      },
      ben: async (pool) => {
        await increment(pool);
        await increment(pool);
        if (trigger === "ben") sendLate();
      },
    };
    const before = () => {
      if (trigger === "before") sendLate();
      endedPool = undefined;
    };
    expect(await getReport({ calls, before })).toMatch(
      /^The race is not decided: "ana" sent a query .* after it had ended/,
    );
  },
);

test("a call that the scheduler abandons is not reported as leaving a transaction open", async () => {
  const call: Call = async (pool) => {
    const client = await pool.connect();
    for (const text of ["begin", "create temp table scratch () on commit drop", "commit"])
      await client.query(text);
    client.release();
  };
  expect(await getReport({ calls: forBothCalls(call) })).toBe("passed");
});
