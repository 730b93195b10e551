import { afterAll, beforeAll, expect, test } from "vitest";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import { parseRaceFile } from "../../front-ends/files/parse-file.ts";
import { raceFile } from "../../front-ends/files/race-transactions.ts";
import { renderRaceText } from "../text/text.ts";
import { diagnoseRace } from "./diagnose.ts";
import { createStatementSources } from "./sources.ts";
import type { Anomaly } from "./types.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

/** A race of ana and ben. Unless ben has its own statements, it runs ana's. `@` is 1 for ana and 2 for ben. */
type Case = {
  readonly ana: string;
  readonly ben?: string;
  readonly rule?: string;
  readonly setup?: string;
};

const tables = `create table t (id int primary key, n int, m int); insert into t values (1, 0, 0), (2, 0, 0);
create table u (id serial, k int, who int);`;

async function runRace({ ana, ben = ana, rule, setup = "" }: Case, stopsAtFirst = false) {
  const text = [
    `-- setup\n${tables} ${setup}`,
    `-- transaction ana\n${ana.replaceAll("@", "1")}`,
    `-- transaction ben\n${ben.replaceAll("@", "2")}`,
    ...(rule === undefined ? [] : [`-- rule: it is right\n${rule}`]),
  ].join("\n");
  const parsed = parseRaceFile(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const sources = createStatementSources();
  const race = await raceFile(server.directory, parsed.value.file, {
    source: { path: "race.sql", sha256: "0".repeat(64) },
    levels: ["read committed"],
    runsMax: 200,
    stopsAt: stopsAtFirst ? "violation" : undefined,
    sources,
  });
  return { race, sources };
}

const read = "select n from t where id = 1;";
const overwrite = "update t set n = /*n*/0 + 1 where id = 1;";
const bothCount = "select n = 2 from t where id = 1";
const check = "select count(*) as c from u where k = 7;";

test.for<readonly [string, Anomaly | undefined, string, Case]>([
  [
    "a read and a write in autocommit mode",
    "lost update",
    "ana 1, ben 3, ana 4",
    { ana: `${read} ${overwrite}`, rule: bothCount },
  ],
  [
    "a write that restores a column to the value that was read",
    "lost update",
    "ana 1, ben 2, ana 3",
    {
      ana: "select * from t where id = 1; update t set n = /*n*/0, m = 5 where id = 1;",
      ben: "update t set n = 9 where id = 1;",
      rule: "select n = 9 from t where id = 1",
    },
  ],
  [
    "a lost update after a harmless stale read of the same row",
    "lost update",
    "ana 2, ben 5, ana 6",
    { ana: `select n as seen from t where id = 1; ${read} ${overwrite}`, rule: bothCount },
  ],
  [
    "a lost update of two rows whose key is not their first column",
    "lost update",
    "ana 1, ben 2, ana 3",
    {
      setup: "create table w (n int, id int primary key); insert into w values (0, 1), (1, 2);",
      ana: "select n from w where id = 2; update w set n = /*n*/0 + 10 where id = 2;",
      ben: "update w set n = n - 1;",
      rule: "select n = 10 from w where id = 2",
    },
  ],
  [
    "a lost update of a primary key",
    "lost update",
    "ana 1, ben 3, ana 4",
    {
      setup: "create table w (n int primary key); insert into w values (0);",
      ana: "select n from w; update w set n = /*n*/0 + 1;",
      rule: "select n = 2 from w",
    },
  ],
  [
    "a write to a row that the call has not read",
    undefined,
    "ana 1, ben 2, ana 3",
    {
      ana: `${read} update t set n = /*n*/0 where id = 2;`,
      ben: "update t set n = n + 1;",
      rule: "select min(n) = 1 from t",
    },
  ],
  [
    "a check before an atomic increment",
    undefined,
    "ana 1, ben 3, ana 4",
    {
      ana: `${read} update t set n = n + 1 where id = 1 and /*n*/0 = 0;`,
      rule: "select n = 1 from t where id = 1",
    },
  ],
  [
    "a check before an increment of a value that is read again",
    undefined,
    "ana 1, ben 4, ana 6",
    {
      ana: `${read} select n as latest from t where id = 1; update t set n = /*latest*/0 + 1 where id = 1 and /*n*/0 = 0;`,
      rule: "select n = 1 from t where id = 1",
    },
  ],
  [
    "a stale read before a join that returns the call's own row with a later id",
    undefined,
    "ana 1, ben 3, ana 5",
    {
      ana: `${read} insert into u (who) values (1) returning id; select u.id as u_id from u join t on t.id = who where t.id = 1;`,
      ben: "begin; insert into u (who) values (2); update t set n = 1 where id = 1; commit;",
      rule: "select /*ana.n*/0 = 1 or /*ana.id*/1 = 1",
    },
  ],
  [
    "a check before a capped increment, which writes the value that is already there",
    undefined,
    "ana 1, ben 5, ana 6",
    {
      ana: `${read} insert into u (k) select 7 where /*n*/0 = 0; update t set n = least(n + 1, 1) where id = 1;`,
      rule: "select count(*) = 1 from u",
    },
  ],
  [
    "a harmless lost update beside a duplicate insert",
    "check-then-insert",
    "ana 2, ben 5, ana 7",
    {
      ana: `${read} ${check} insert into u (k) select 7 where /*c*/0 = 0; ${overwrite}`,
      rule: "select count(*) = 1 from u",
    },
  ],
  [
    "a write skew beside an overwrite that is rolled back to a savepoint",
    "write skew",
    "ana 1, ana 5, ben 6, ben 7",
    {
      ana: `begin; ${read} savepoint s; ${overwrite} rollback to s; insert into u (k) values (/*n*/0); commit;`,
      ben: "select count(*) as c from u; update t set n = 5 where id = 1;",
      rule: "select /*ana.n*/0 = 5 or /*ben.c*/0 = 1",
    },
  ],
  [
    "a limit on the number of rows",
    "write skew",
    "ana 1, ben 2, ben 3, ana 4",
    {
      setup: "insert into u (k) values (7);",
      ana: `${check} insert into u (k, who) select 7, @ where /*c*/1 < 2;`,
      rule: "select count(*) = 2 from u",
    },
  ],
  [
    "a repeated read of one row",
    undefined,
    "ana 1, ben 2, ana 3",
    {
      ana: `${read} select n as again from t where id = 1;`,
      ben: "update t set n = 1 where id = 1;",
      rule: "select /*ana.n*/0 = /*ana.again*/0",
    },
  ],
  [
    "a read between two autocommit writes",
    undefined,
    "ana 1, ben 2, ana 3",
    {
      ana: "update t set n = 1 where id = 1; update t set n = -1 where id = 2;",
      ben: "select sum(n) as s from t;",
      rule: "select /*ben.s*/0 = 0",
    },
  ],
  [
    "two pairs of blind writes",
    undefined,
    "ana 1, ben 2, ben 3, ana 4",
    {
      ana: "update t set n = @ where id = 1; update t set n = @ where id = 2;",
      rule: "select min(n) = max(n) from t",
    },
  ],
  [
    "an upsert of a value that was read",
    undefined,
    "ana 1, ben 3, ana 4",
    {
      ana: `${read} insert into t values (1, /*n*/0 + 1) on conflict (id) do update set n = excluded.n;`,
      rule: bothCount,
    },
  ],
  [
    "a read through a view and a write through a function",
    undefined,
    "ana 1, ben 3, ana 4",
    {
      setup: `create view v as table t; create function put(int) returns void language sql as 'update t set n = $1 where id = 1';`,
      ana: "select n from v where id = 1; select put(/*n*/0 + 1);",
      rule: bothCount,
    },
  ],
  [
    "a write that overlaps only the other call's uncommitted autocommit statement",
    undefined,
    "ana 1, ben 2",
    {
      ana: "insert into u (k) select 7 where not exists (select from u where k = 7);",
      rule: "select count(*) = 1 from u",
    },
  ],
  [
    "advisory locks in opposite orders",
    "deadlock",
    "ana 1, ben 2, ben 3, ana 4",
    {
      ana: "begin; select pg_advisory_xact_lock(1); select pg_advisory_xact_lock(2); commit;",
      ben: "begin; select pg_advisory_xact_lock(2); select pg_advisory_xact_lock(1); commit;",
    },
  ],
])("%s is diagnosed as %s, with the steps %s", async ([, anomaly, steps, parts]) => {
  const { race } = await runRace(parts);
  const diagnosis = diagnoseRace(race);
  const found = diagnosis?.statements.map(({ call, step }) => `${call} ${step}`).join(", ");
  expect([diagnosis?.anomaly, found], renderRaceText(race, 100)).toEqual([anomaly, steps]);
});

test("if a serial order fails too, the diagnosis says so and names no anomaly", async () => {
  const { race } = await runRace({
    ana: `${read} ${overwrite}`,
    rule: "select n = 3 from t where id = 1",
  });
  expect(diagnoseRace(race)).toMatchObject({ anomaly: undefined, statements: [] });
  expect(renderRaceText(race, 100)).toContain(
    "\n\nA serial order (ana, then ben) fails too, so this is not a race.",
  );
});

test("the result describes the rule's table if the conflict's table ends as in a serial order", async () => {
  const { race } = await runRace({
    setup: "create table audit (n int);",
    ana: `${read} insert into audit select 1 where /*n*/0 = 0; insert into u (k) select 7 where /*n*/0 = 0; update t set n = least(n + 1, 1) where id = 1;`,
    rule: "select count(*) = 1 from u",
  });
  expect(diagnoseRace(race)?.difference?.description).toBe("u has 2 rows");
});

test.for([
  ["an update", "update t set m = /*n*/0 where id = 2;"],
  ["an insert", "insert into u (k) values (/*n*/0);"],
])("the diagnosis cites %s that writes the differing column", async ([, write = ""]) => {
  const { race } = await runRace({
    setup: "update t set n = 5; alter table t add a int, add b int;",
    ana: `${read} update t set n = 0 where id = 1; ${write}`,
    ben: "update t set n = n - 1, a = 1, b = 1 where id = 1 and n > 0;",
  });
  const texts = diagnoseRace(race)?.statements.map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringContaining(write.slice(0, 14)));
});

test("with --first, a long trace has the lines of the conflict, and folds the statements on each call's own row", async () => {
  const ownWork = "update t set m = m + 1 where id = @;\nselect m from t where id = @;\n".repeat(4);
  const { race, sources } = await runRace(
    {
      setup: "insert into t values (3, 0, 0);",
      ana: `begin;\nselect n from t where id = 3;\n${ownWork}update t set n = /*n*/0 + 1 where id = 3;\ncommit;`,
      rule: "select n = 2 from t where id = 3",
    },
    true,
  );
  const text = renderRaceText(race, 100, false, { sources });
  expect(text).toContain("Lost update on t (id = 3)\n");
  expect(text.match(/race\.sql:\d+/g)).toEqual(["race.sql:6", "race.sql:28", "race.sql:15"]);
  expect(text).toContain("Result: t.n = 1. Every serial order gives 2.");
  expect(text).toContain("The race fails when ben runs just after ana's step 1.");
  expect(text).not.toContain("set m");
  const fullText = renderRaceText(race, 100, false, { isFullTrace: true });
  expect(fullText.match(/set m/g)).toHaveLength(8);
  expect(fullText).not.toContain("folded");
});
