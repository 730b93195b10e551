import type pg from "pg";
import { afterAll, expect, test } from "vitest";
import { startServer } from "../database/start-server.ts";
import { raceCalls } from "../front-ends/functions/race-calls.ts";
import { createCommandRunner } from "./replay/command.testing.ts";

const server = await startServer();
afterAll(() => server.stop());
const runCommand = await createCommandRunner();

const schema =
  "create table cards as select 1 as id, 0 as n; create table alarms (n int); create sequence s;";
const lossy = "select n from cards; update cards set n = /*n*/0 + 1;";
const atomic = "update cards set n = n + 1;";
const noWrite = /No call writes or locks anything.* write a rule on their results/;
const unchanged = "select count(*) = 0 from alarms;";
const unanswered = "select coalesce(n = 2, false) from cards where id = 2;";

function race(statements: string, ...rules: readonly string[]) {
  const calls = ["ana", "ben"].map((name) => `-- transaction ${name}\n${statements}`);
  const file = [
    `-- setup\n${schema}`,
    ...calls,
    ...rules.map((rule) => `-- rule: it holds\n${rule}`),
  ];
  return runCommand(file.join("\n"), { levels: ["read committed"] });
}

test.for([
  ["update no row", "update cards set n = 1 where id = 2;", [], noWrite],
  ["lock no row, under a rule", "select from cards where id = 2 for update;", [unchanged], noWrite],
  [
    "lose an update, under a rule on another table",
    lossy,
    [unchanged],
    /^race.sql:8: The rule "it holds" reads only .*\(alarms\).* also check a table that the calls change/,
  ],
  ["lose an update, under a rule without a row", lossy, [unanswered], /"it holds" returns no row/],
] as const)("calls that %s are refused", async ([, statements, rules, message]) => {
  const { status, error } = await race(statements, ...rules);
  expect(error).toMatch(message);
  expect(status).toBe(2);
});

test.for([
  ["lock a row", "select from cards for update;", []],
  ["use a sequence", "select nextval('s');", ["select last_value = 2 from s;"]],
  [
    "only read, under a rule on results",
    "select n from cards;",
    ["select /*ana.n*/0 = n from cards;"],
  ],
  ["are correct, under an idle rule", atomic, [unchanged]],
  [
    "lose an update, under a rule that lists violations",
    lossy,
    ["select false from cards where n < 0;"],
  ],
  [
    "lose an update, under a rule that lists violations with their keys",
    lossy,
    ["select id, false as ok from cards where n < 0;"],
  ],
] as const)("calls that %s pass", async ([, statements, rules]) => {
  expect(await race(statements, ...rules)).toMatchObject({ status: 0 });
});

test("a function's rule is idle if it reads only unchanged tables, unless it takes the results", async () => {
  const stamp = async (pool: pg.Pool) => {
    const { rows } = await pool.query("select n from cards");
    await pool.query("update cards set n = $1", [rows[0].n + 1]);
  };
  const options = { schema, calls: { ana: stamp, ben: stamp } };
  const rule = async (db: pg.Pool) => (await db.query("table alarms")).rowCount === 0;
  expect((await raceCalls(server.directory, { ...options, rule })).untested?.code).toBe(
    "idle_rules",
  );
  const onResults = await raceCalls(server.directory, {
    ...options,
    rule: (db, _results) => rule(db),
  });
  expect(onResults.untested).toBeUndefined();
});
