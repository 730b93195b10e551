import type pg from "pg";
import { afterAll, beforeAll, expect, test } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
import type { FailureKind } from "../common/violation.ts";
import { type RaceServer, startServer } from "../database/start-server.ts";
import { parseRaceFile } from "../front-ends/files/parse-file.ts";
import { type RaceFileOptions, raceFile } from "../front-ends/files/race-transactions.ts";
import { raceCalls } from "../front-ends/functions/race-calls.ts";
import { renderRacePage } from "../result/page/race-page.ts";
import { decodeResult, encodeResult } from "../result/stored-result.ts";
import { renderRaceText } from "../result/text/text.ts";
import { getWorstKind, isPassingRace } from "../result/verdict.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import type { ExploredLevel } from "../search/race-level.ts";
import { findUntestedCall, trackCoverage } from "./coverage.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

const setup = `create table t (id int primary key, n int); insert into t values (1, 0);
  create table carts (id serial primary key, note text);
  create table "Options" (name text, value text); insert into "Options" values ('count', '0'), ('token', '');
  create table audit (n int); create table names (name text primary key);`;

/** Races two copies of a transaction, in which NAME stands for its name. */
function raceSql(sql: string, options: Partial<RaceFileOptions> = {}, rule = "") {
  const sections = ["ana", "ben"].map(
    (name) => `-- transaction ${name}\n${sql.replaceAll("NAME", name)}`,
  );
  const parsed = parseRaceFile([`-- setup\n${setup}`, ...sections, rule].join("\n"));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return raceFile(server.directory, parsed.value.file, {
    source: { path: "race.sql", sha256: "0".repeat(64) },
    levels: ["read committed"],
    runsMax: 200,
    ...options,
  });
}

const claimName =
  "select count(*) as c from names; insert into names select 'kim' where /*c*/0 = 0;";
const auditedEdit = "select n from t; update t set n = 1; insert into audit values (/*n*/0);";
const auditedIncrement =
  "select count(*) as c from audit; insert into audit values (/*c*/0); update t set n = n + 1;";

test.for<[FailureKind, string, string]>([
  ["response", "select n from t; update t set n = 1;", "gets another query result"],
  ["error", claimName, "ends with 23505 instead of"],
  // The other call's update is the first failure that the search finds.
  [
    "data",
    "update t set n = 1; select n from t; update t set n = /*n*/1 + 1; select n from t;",
    "t.n = 3 instead of 2",
  ],
  [
    "data",
    `select count(*) as c from names; update t set n = n + 1 - /*c*/0; insert into names select 'kim' where /*c*/0 = 0;`,
    "t.n = 2 instead of 1",
  ],
])("the worst failure is of the kind %s for `%s`", async ([kind, sql, difference]) => {
  const race = await raceSql(sql, { stopsAt: "wrong data" });
  expect(getWorstKind(race)).toBe(kind);
  expect(race.levels[0]?.undecidedCode).toBe(kind === "data" ? "first_violation" : undefined);
  expect(renderRaceText(race, 100)).toContain(difference);
});

test("a report shows a duplicate row rather than a simpler failure, and the result does not store the harm", async () => {
  const race = await raceSql(`select count(*) as c from carts;
    insert into carts (note) select 'NAME' where /*c*/0 = 0; update carts set note = 'NAME';`);
  expect(renderRaceText(race, 100)).toMatch(
    /closest serial order .*\n {2}carts has 2 rows instead of 1/,
  );
  expect(encodeResult(race)).not.toContain("violation");
});

test("a failure in only an audit table suggests --ignore-table", async () => {
  expect(renderRaceText(await raceSql(auditedEdit), 100)).toContain("pass --ignore-table audit.");
});

test("an ignored table is not compared, and the text, the result and the page name it", async () => {
  const race = await raceSql(auditedIncrement, { ignoredTables: ["AUDIT"] });
  const verdict = "good in all 20 interleavings; ignoring AUDIT";
  expect(renderRaceText(race, 100)).toContain(`${verdict}\n`);
  expect(renderRacePage(race)).toContain(`${verdict}</span>`);
  expect(decodeResult(encodeResult(race)).ignoredTables).toEqual(["AUDIT"]);
});

test.for<[string, string, string, string?]>([
  [
    "the only table that changes",
    "insert into audit values (1);",
    "ignoring audit, so no data was compared",
  ],
  [
    "a table under a rule",
    "insert into audit values (1);",
    "Ignoring audit has no effect",
    "-- rule: r\nselect count(*) = 2 from audit",
  ],
  ...nightly<[string, string, string]>([
    "a table beside a lost update",
    `${auditedEdit} update t set n = /*n*/0 + 2;`,
    "BROKEN",
  ]),
])("ignoring %s gives no plain pass", async ([, sql, expected, rule]) => {
  expect(renderRaceText(await raceSql(sql, { ignoredTables: ["audit"] }, rule), 100)).toContain(
    expected,
  );
});

const writeToken = `update "Options" set value = gen_random_uuid() where name = 'token';`;
const readCount = `select value::int as n from "Options" where name = 'count';`;

test.for<[string, string[], FailureKind?]>([
  [`${readCount} update "Options" set value = /*n*/0 + 1 where name = 'count';`, [], "data"],
  [`${readCount} update "Options" set value = /*n*/0 + 1 where name = 'count';`, ["Options"]],
  [`update "Options" set value = value::int + 1 where name = 'count';`, []],
])(
  "beside a token in another row, `%s` with the ignored tables %j has the failure %s",
  async ([sql, ignoredTables, kind]) => {
    const race = await raceSql(`${sql} ${writeToken}`, {
      ignoredTables,
      stopsAt: "wrong data",
      mode: { preemptionsMax: 1 },
    });
    expect([getWorstKind(race), isPassingRace(race)]).toEqual([kind, kind === undefined]);
  },
);

test("an ignored table that does not exist is an error", async () => {
  await expect(raceSql(auditedEdit, { ignoredTables: ["audits"] })).rejects.toThrow(
    'The ignored table "audits" is not a table',
  );
});

/** Races two copies of a function, which gets the number of the run, counting the serial orders. */
async function raceFunction(call: (pool: pg.Pool, run: number) => Promise<unknown>) {
  let run = 0;
  const copy = (pool: pg.Pool) => call(pool, run);
  const before = () => {
    run += 1;
  };
  return (
    await raceCalls(server.directory, { schema: setup, calls: { ana: copy, ben: copy }, before })
  ).race;
}

test.for([5, ...nightly(2, 3, 4, 6, 7)])(
  "a stored time that moves on in run %i is no failure",
  async (tick) => {
    const race = await raceFunction(async (pool, run) => {
      await pool.query("update t set n = n + 1");
      await pool.query("insert into audit values ($1)", [run < tick ? 0 : 1]);
    });
    expect(renderRaceText(race, 100)).toContain("good in all 6 interleavings");
    expect(isPassingRace(race)).toBe(true);
  },
);

/** Returns a call that writes `getValue()` to the audit table only if the other call has overtaken it. */
function writeIfOvertaken(getValue: () => number) {
  let started = 0;
  return async (pool: pg.Pool) => {
    await pool.query("update t set n = n + 1");
    const turn = ++started;
    await pool.query("update t set n = n + 1");
    await pool.query("insert into audit values ($1)", [started > turn ? getValue() : 0]);
    await pool.query("update t set n = n + 1");
  };
}

test("a value that varies only because of the race is still compared", async () => {
  let count = 0;
  const race = await raceFunction(writeIfOvertaken(() => ++count));
  // All interleavings that start with one step of each call fail, even after the search has seen the value vary.
  expect(renderRaceText(race, 100)).toMatch(/BROKEN in 40 of 70 .*audit\.n = \d+ instead of 0/s);
});

test("a failure that does not recur makes the race undecided", async () => {
  let count = 0;
  const race = await raceFunction(writeIfOvertaken(() => Number(++count === 1)));
  expect(renderRaceText(race, 100)).toMatch(
    /NOT DECIDED: .* in audit\.n, but ended differently the next time/,
  );
});

test.for<[string, string?]>([
  ["200 200, 429 429, 429 429", "rate_limit"],
  ["200 200, 429 429"],
  ["200 429, 429 200, 429 200"],
])("a passing race whose runs end with %s is refused for: %s", async ([runs, code]) => {
  const calls = ["ana", "ben"].map((name) => ({ name, run: async () => undefined }));
  const coverage = trackCoverage(calls, { getStatus: Number });
  for (const run of runs.split(", ")) {
    const ended = run.split(" ").map((value) => ({ ok: true, value }));
    await coverage.watch(async () => [])({ ended, steps: [] } as unknown as ExecutedInterleaving);
  }
  expect(findUntestedCall(coverage.calls, {} as ExploredLevel, {})?.code).toBe(code);
});
