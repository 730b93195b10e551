import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import pg from "pg";
import { expect, test } from "vitest";
import { expectNoRace, raceDatabase } from "../expect-no-race.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { createStatementSources } from "../result/diagnosis/sources.ts";
import { readCommentLocation } from "../sql/comment-location.ts";
import { findApplicationFrame, withCallSites } from "./call-sites.ts";
import { createLazyQuery } from "./lazy-query.testing.ts";

const schema = "create table t (n int); insert into t values (0)";

/** Sends the same query from two lines, once through the pool and once through a client. */
async function increment(pool: pg.Pool): Promise<void> {
  await pool.query("select n from t");
  const client = await pool.connect();
  const { rows } = await client.query("select n from t"); // read
  client.release();
  await pool.query("update t set n = $1", [rows[0].n + 1]); // write
}

const sourceLines = readFileSync(import.meta.filename, "utf8").split("\n");
const locate = (marker: string) =>
  `race/drivers/call-sites.e2e.test.ts:${sourceLines.findIndex((line) => line.endsWith(`// ${marker}`)) + 1}`;

async function expectLocations(options: Pick<RaceOptions, "calls" | "database">): Promise<void> {
  const rule: RaceOptions["rule"] = async (db) => (await db.query("table t")).rows[0].n === 2;
  const message = await expectNoRace({ schema, rule, first: true, ...options }).then(
    String,
    String,
  );
  expect(message).toContain("Lost update on t\n");
  expect(message.match(/(?<=\()\S+:\d+(?=\))/g)).toEqual(["read", "write", "write"].map(locate));
}

test("with the race's pool, a diagnosis has the line that sent each statement", async () => {
  await expectLocations({ calls: { ana: increment, ben: increment } });
});

test("with the application's own pool, a diagnosis has the same lines, and pg is unchanged afterwards", async () => {
  const database = await raceDatabase();
  const getMethods = () => [pg.Pool.prototype.query, pg.Client.prototype.query];
  const methods = getMethods();
  const pool = new pg.Pool({ connectionString: database.url });
  const call = () => increment(pool);
  await expectLocations({ database, calls: { ana: call, ben: call } }).finally(() => pool.end());
  expect(getMethods()).toEqual(methods);
});

test("a lazy query has the line that awaits it, also if a function returns it", async () => {
  const returnQuery = async () => {
    await Promise.resolve();
    return createLazyQuery("select c");
  };
  const call = async () => {
    const query = createLazyQuery("select a");
    await query; // awaited
    await Promise.all([createLazyQuery("select b")]); // combined
    await returnQuery(); // returned
    await Promise.resolve().then(() => createLazyQuery("select d")); // chained
  };
  const sources = createStatementSources();
  await withCallSites({ call }, sources)["call"]?.(undefined);
  const statement = { call: "call", step: 1, parameters: [], occurrence: 0, response: undefined };
  expect([..."abcd"].map((name) => sources.find({ ...statement, text: `select ${name}` }))).toEqual(
    ["awaited", "combined", "returned", "chained"].map(locate),
  );
});

const root = process.cwd();

test.for([
  [`at buy (${root}/src/a b.ts:4:1)`, "src/a b.ts:4"],
  [`at async Object.ana (${pathToFileURL(root)}/src/a%20b.ts:4:1)`, "src/a b.ts:4"],
  [`at ${root}/app/(shop)/buy.ts:4:1`, "app/(shop)/buy.ts:4"],
  [`at buy (${root}/app/(shop)/buy.ts:4:1)`, "app/(shop)/buy.ts:4"],
  ["at buy (/home/ana/other/buy.ts:4:1)", "buy.ts:4"],
  [`at run (${root}/node_modules/knex/runner.js:4:1)`, undefined],
  [`at run (${root}/race/front-ends/functions/run-call.ts:4:1)`, undefined],
  ["at process.processTicksAndRejections (node:internal/process/task_queues:4:1)", undefined],
  ["at new Promise (<anonymous>)", undefined],
])("the stack frame `%s` gives the location %s", ([frame, location]) => {
  const ownFrame = `at captureStack (${root}/race/drivers/call-sites.ts:1:1)`;
  expect(findApplicationFrame(`Error\n    ${ownFrame}\n    ${frame}`)).toBe(location);
});

test.for([
  ["/*file='src%2Fbuy.ts%3A41%3A7',route='%2Fbuy'*/", "src/buy.ts:41"],
  ["/*file='src%2Fbuy.py',line='41'*/", "src/buy.py:41"],
  [
    "/*action='buy',source_location='app%2Fmodels%2Fa.rb%3A12%3Ain%20%60buy%27'*/",
    "app/models/a.rb:12",
  ],
  ["/*application:Shop,source_location:app/models/a.rb:12:in `buy'*/", "app/models/a.rb:12"],
  ["/*line:/app/models/a.rb:12:in `buy'*/", "app/models/a.rb:12"],
  [`/* file='${encodeURIComponent(`${root}/src/buy.ts:41`)}' */`, "src/buy.ts:41"],
  ["/*file='%2Fsrv%2Fshop%2Fbuy.ts%3A41'*/", "buy.ts:41"],
  ["/*file='a%1B%0Ab.ts%3A41'*/", undefined],
  ["/*controller='buy',profile='a%3A1'*/", undefined],
  ["where note = '/*file=''a.ts:1''*/'", undefined],
])("a statement that ends in %s has the location %s", ([comment, location]) => {
  expect(readCommentLocation(`select 1 ${comment}`)).toBe(location);
});
