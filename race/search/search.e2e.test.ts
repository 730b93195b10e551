import { readFileSync } from "node:fs";
import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import type pg from "pg";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
import { type RaceServer, startServer } from "../database/start-server.ts";
import { parseRaceFile } from "../front-ends/files/parse-file.ts";
import { type RaceFileOptions, raceFile } from "../front-ends/files/race-transactions.ts";
import { raceCalls } from "../front-ends/functions/race-calls.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import type { RaceResult } from "../result/race-result.ts";
import { compareRaces } from "../result/text/compare.ts";
import { renderRaceText } from "../result/text/text.ts";
import { isPassingRace } from "../result/verdict.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());
afterEach(() => void vi.unstubAllEnvs());

function raceCaseFile(name: string, options: Partial<RaceFileOptions> = {}): Promise<RaceResult> {
  const parsed = parseRaceFile(
    readFileSync(new URL(`../front-ends/files/cases/${name}.sql`, import.meta.url), "utf8"),
  );
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const source = { path: name, sha256: "0".repeat(64) };
  const defaults = { source, levels: ["read committed"], runsMax: 2000 } as const;
  return raceFile(server.directory, parsed.value.file, { ...defaults, ...options });
}

const runRace = (options: RaceOptions) => raceCalls(server.directory, options);

/** Returns "<broken> of <total>" interleavings for each pass, or the reason why the pass is undecided. */
const getCounts = ({ levels }: RaceResult) =>
  levels.flatMap(getPasses).map((pass) => pass.undecided ?? `${pass.broken} of ${pass.orders}`);

type ClientCallback = (db: pg.PoolClient) => Promise<unknown>;

const withConnection = (work: ClientCallback) => async (pool: pg.Pool) => {
  const db = await pool.connect();
  await work(db).finally(() => db.release());
};

const sendStatements = (...texts: readonly string[]) =>
  withConnection(async (db) => {
    for (const text of texts) await db.query(text);
  });

const inTransaction = (work: ClientCallback) =>
  withConnection(async (db) => {
    await db.query("begin");
    await work(db);
    await db.query("commit");
  });

const counterSchema = "create table c (n int); insert into c values (0);";

test.for([
  ["caught-exception", "read committed", "2 of 8"],
  ["now-is-taken-early", "read committed", "2 of 6"],
  ["clock-in-two-tables", "read committed", "3 of 6"],
  ["savepoint-frees-row", "read committed", "11 of 18"],
  ["lock-before-snapshot", "repeatable read", "3 of 15"],
  ["materialized-view", "read committed", "9 of 11"],
  ["create-table-at-start", "read committed", "2 of 4"],
] as const)(
  "the race in %s.sql at isolation level %s breaks a rule in %s interleavings",
  async ([name, level, expected]) => {
    const result = await raceCaseFile(name, { levels: [level] });
    expect(getCounts(result)).toEqual([expected]);
    expect(result.levels[0]?.notes).toBeUndefined();
  },
);

test("a race that fails only when autocommit writes overlap is reported as broken, and differs from a stored result that did not explore overlaps", async () => {
  const result = await raceCaseFile("guard-in-one-statement");
  expect(getCounts(result)).toEqual(["0 of 2", "4 of 6"]);
  expect(isPassingRace(result)).toBe(false);
  expect(renderRaceText(result, 100)).toContain(
    "with overlapping autocommit writes: BROKEN in 4 of 6",
  );
  const stored = { ...result, levels: result.levels.map(({ overlap: _, ...level }) => level) };
  expect(compareRaces(result, result)).toEqual([]);
  expect(compareRaces(stored, result).join()).toContain("expected none broken, found 4 of 6");
});

test.for([false, ...nightly(true)])(
  "a lock wait with lock_timeout set passes with a note (exhaustive: %s)",
  async (isExhaustive) => {
    const result = await raceCaseFile("lock-timeout", { isExhaustive });
    expect(isPassingRace(result)).toBe(true);
    expect(result.levels[0]?.notes).toEqual([expect.stringContaining("with lock_timeout set")]);
  },
);

test.for([
  ["expires", "1ms", ["select pg_sleep(0.05)", "select pg_advisory_unlock(1)"]],
  ["is the only way out of a wait", "10min", []],
] as const)(
  "a lock_timeout that %s leaves the race undecided",
  async ([, timeout, statementsAfterLock]) => {
    const { race: result } = await runRace({
      schema: counterSchema,
      calls: {
        ana: sendStatements("select pg_advisory_lock(1)", ...statementsAfterLock),
        ben: sendStatements(
          "begin",
          `set local lock_timeout = '${timeout}'`,
          "select pg_advisory_xact_lock(1)",
          "commit",
        ),
      },
      rule: () => true,
    });
    expect(renderRaceText(result, 100)).toContain(
      "NOT DECIDED: timeouts are not explored, and ben waits for a lock with lock_timeout set: select pg_advisory_xact_lock(1)",
    );
  },
);

test("a commit inside a multi-statement query is not reordered with a reader", async () => {
  const { race: result } = await runRace({
    schema: `${counterSchema} create table other (n int); create table seen (n int)`,
    calls: {
      ana: sendStatements("begin", "table other", "update c set n = 1; commit"),
      ben: sendStatements("begin", "insert into seen table c", "commit"),
    },
    rule: async (db) => (await db.query("table seen")).rows[0].n === 1,
  });
  expect(getCounts(result)).toEqual(["5 of 6"]);
});

test("a race that passes notes a query text with several transactions, which it cannot pause", async () => {
  const { race: result } = await runRace({
    schema: counterSchema,
    calls: {
      ana: sendStatements(
        "begin; update c set n = n + 1; commit; begin; update c set n = n + 1; commit",
      ),
      ben: sendStatements("update c set n = n + 1"),
    },
  });
  expect(isPassingRace(result)).toBe(true);
  expect(renderRaceText(result, 100)).toContain("Note: ana sends a query text");
});

test.for([...nightly("shop-eu"), "shop--eu", "shop/*eu"])(
  "a query that follows BEGIN and a setting with the value %j in one text is scheduled",
  async (name) => {
    const { race: result } = await runRace({
      schema: "create table a as select 0 as n; create table b as select 0 as n",
      calls: {
        writer: sendStatements("update a set n = 1", "update b set n = 1"),
        reader: sendStatements(
          `begin; set local application_name = '${name}'; update b set n = 2 from a where a.n <> b.n /**/`,
          "commit",
        ),
      },
      rule: () => true,
    });
    expect(result.statements.map(({ text }) => text)).toContainEqual(expect.stringContaining(name));
  },
);

test("calls that share state in JavaScript turn off partial-order reduction, and the report says that no interleaving was skipped", async () => {
  let isSent = false;
  const notify = (table: string) =>
    inTransaction(async (db) => {
      await db.query(`table ${table}`);
      if (isSent) return;
      await db.query(`insert into ${table} values (1)`);
      isSent = true;
    });
  const { race: result } = await runRace({
    schema: "create table mails (n int); create table texts (n int)",
    calls: { mail: notify("mails"), text: notify("texts") },
    before: () => {
      isSent = false;
    },
    rule: async (db) => (await db.query("table mails union all table texts")).rowCount === 1,
    first: true,
  });
  expect(renderRaceText(result, 100)).toMatch(
    /BROKEN, not counted.*Note: No interleaving was skipped/s,
  );
});

test("a JavaScript counter whose value depends on the interleaving is not mistaken for a random value", async () => {
  let nextValue = 0;
  const insertNext = (table: string) =>
    inTransaction(async (db) => {
      await db.query("select");
      await db.query(`insert into ${table} values ($1)`, [nextValue++]);
    });
  const { race: result } = await runRace({
    schema: "create table a (n int); create table b (n int)",
    calls: { ana: insertNext("a"), ben: insertNext("b") },
    before: () => {
      nextValue = 0;
    },
    rule: () => true,
  });
  expect(result.levels[0]?.notes?.join()).toContain("behaved differently");
  expect(JSON.stringify(result)).not.toContain("varies");
});

test.for([["", "12 of 14"], ...nightly(["for update", "0 of 6"])])(
  "only the random value in a JSON column is ignored: with the locking clause %j, %s interleavings fail",
  async ([lock, expected]) => {
    const add = (name: string) =>
      inTransaction(async (db) => {
        const { rows } = await db.query(`select devices from users ${lock}`);
        const last = { [name]: crypto.randomUUID() };
        await db.query("update users set devices = $1", [{ ...rows[0].devices, ...last, last }]);
      });
    const { race: result } = await runRace({
      schema: "create table users (devices jsonb); insert into users values ('{}')",
      calls: { phone: add("phone"), laptop: add("laptop") },
    });
    expect(getCounts(result)).toEqual([expected]);
  },
);

test('a random literal in a statement\'s text is replaced with "(varies)", as a random parameter is', async () => {
  const add = (pool: pg.Pool) =>
    pool.query(`insert into notes values ('${crypto.randomUUID()}', 'x')`);
  const schema = "create table notes (id uuid, note text)";
  const { race: result } = await runRace({ schema, calls: { ana: add, ben: add } });
  expect(getCounts(result)).toEqual(["0 of 2", "0 of 6"]);
  expect(result.statements[0]?.text).toBe("insert into notes values ((varies), 'x')");
});

test("client_min_messages and the PG* environment variables do not affect the result of a race", async () => {
  const variables = {
    PGPORT: "5433",
    PGSSLMODE: "require",
    PGSSLNEGOTIATION: "direct",
    PGREPLICATION: "database",
    PGOPTIONS: "-c default_transaction_read_only=on",
  };
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  const add = sendStatements(
    "begin; set local client_min_messages = error",
    "update c set n = n + 1",
    "commit",
  );
  const { race: result } = await runRace({
    schema: (pool) => pool.query(counterSchema),
    calls: { ana: add, ben: add },
  });
  expect(getCounts(result)).toEqual(["0 of 4"]);
});

test("roles, prepared statements and settings do not leak from one interleaving or race into the next", async () => {
  const schema = `create role app; ${counterSchema}`;
  const polluteSession = withConnection(async (db) => {
    const { rows } = await db.query({
      name: "named",
      text: "select current_setting('app.id', true) as id",
    });
    expect(rows).toEqual([{ id: null }]);
    await db.query("prepare q as table c; set app.id = 1; set search_path = ''");
  });
  const first = await runRace({
    schema,
    calls: { ana: polluteSession, ben: sendStatements("table c") },
  });
  const second = await runRace({
    schema,
    calls: { ana: sendStatements("create role own"), ben: sendStatements("table c") },
  });
  for (const { race: result } of [first, second]) {
    expect(result.levels[0]?.outcomes).toMatchObject([{ broken: [], ends: ["ok", "ok"] }]);
  }
});

const tableDefinitions = Array.from(
  { length: 10 },
  (_, index) =>
    `create table t${index} (id serial primary key, n int default 0); insert into t${index} default values;`,
);

/** Returns a race between two calls that each send ten statements and increment a counter. */
function createTenStatementRace(getNewValueSql: (readValue: number) => string): RaceOptions {
  const call = inTransaction(async (db) => {
    const { rows } = await db.query("select n from t0");
    for (let index = 1; index <= 8; index += 1) {
      await db.query(index % 3 === 0 ? `insert into t${index} default values` : `table t${index}`);
    }
    await db.query(`update t0 set n = ${getNewValueSql(rows[0].n)}`);
  });
  return {
    schema: tableDefinitions.join(""),
    calls: { ana: call, ben: call },
    rule: async (db) => (await db.query("select n from t0")).rows[0].n === 2,
  };
}

test("a race of two ten-statement calls needs at most 40 runs, and fewer when some tables are declared as logs whose row order does not matter", async () => {
  const withoutLogs = await runRace(createTenStatementRace(() => "n + 1"));
  const withLogs = await runRace({ ...createTenStatementRace(() => "n + 1"), logs: ["t3", "t6"] });
  expect([getCounts(withoutLogs.race), getCounts(withLogs.race)]).toEqual([
    ["0 of 520676"],
    ["0 of 520676"],
  ]);
  expect(withoutLogs.runs).toBeLessThanOrEqual(40);
  expect(withLogs.runs).toBeLessThan(withoutLogs.runs);
  expect(withLogs.race.levels[0]?.notes).toBeUndefined();
});

test("a lost update is found within five runs with the `first` option, and a search cut short by `runs` reports how many preemptions it covered", async () => {
  const lostUpdate = await runRace({
    ...createTenStatementRace((readValue) => `${readValue + 1}`),
    first: true,
  });
  expect(renderRaceText(lostUpdate.race, 100)).toContain(
    "BROKEN, not counted: stopped at the first violation",
  );
  expect(lostUpdate.runs).toBeLessThanOrEqual(5);
  const bounded = await runRace({ ...createTenStatementRace(() => "n + 1"), runs: 14 });
  expect(renderRaceText(bounded.race, 100)).toContain(
    "reached; no violation with up to 1 preemption\n",
  );
});

test("onViolation is called once while a long race is still running", async () => {
  const earlyResults: RaceResult[] = [];
  const onViolation = (result: RaceResult) => void earlyResults.push(result);
  const call = sendStatements(...Array(4).fill("update c set n = n + 1"));
  const options = {
    schema: counterSchema,
    calls: { ana: call, ben: call },
    rule: () => false,
    runs: 22,
    onViolation,
  };
  await raceCalls(server.directory, options);
  expect(earlyResults.map((result) => renderRaceText(result, 100))).toEqual([
    expect.stringMatching(/BROKEN, not counted: still running.*The simplest interleaving/s),
  ]);
});

test("inserts into different tables that reference the same parent row are treated as independent, so few interleavings are run", async () => {
  const insert = (table: string) =>
    sendStatements("begin", ...Array(3).fill(`insert into ${table} values (1)`), "commit");
  const { race: result, runs } = await runRace({
    schema: `create table users (id int primary key); insert into users values (1);
      create table a (id int references users); create table b (id int references users)`,
    calls: { ana: insert("a"), ben: insert("b") },
    rule: () => true,
  });
  expect(getCounts(result)).toEqual(["0 of 70"]);
  expect(runs).toBeLessThanOrEqual(16);
});

test.for([
  ["missing", 'The log table "missing" is not an ordinary table of the setup.'],
  ["keys", '"keys" cannot be a log table: two inserts can conflict on keys_pkey.'],
])(
  "the `logs` option rejects the unsuitable table %s with an explanation",
  async ([name = "", message]) => {
    const calls = { ana: sendStatements("select"), ben: sendStatements("select") };
    const schema = "create table keys (key text primary key)";
    await expect(runRace({ schema, calls, logs: [name] })).rejects.toThrow(message);
  },
);

test("an autocommit write that is immediately followed by BEGIN still conflicts with another transaction's read", async () => {
  const parsed = parseRaceFile(`-- setup
${counterSchema} create table other (n int); create table seen (n int);
-- transaction ana
update c set n = 1;
begin; select from other; commit;
-- transaction ben
insert into seen select n from c;
-- rule: ben misses the update
select n = 0 from seen;`);
  if (!parsed.ok) throw new Error("the race file is invalid");
  const source = { path: "begin", sha256: "0".repeat(64) };
  const options = { source, levels: ["read committed"], runsMax: 2000 } as const;
  const result = await raceFile(server.directory, parsed.value.file, options);
  expect(getCounts(result)).toEqual(["3 of 4"]);
  expect(result.levels[0]?.notes).toBeUndefined();
  expect(result.contents).toContainEqual([["1"]]);
});
