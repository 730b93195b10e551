import { setTimeout as sleep } from "node:timers/promises";
import type { Race } from "@receipts/formats/solver/race.ts";
import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import pg from "pg";
import { serialize } from "pg-protocol";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import { step } from "../../expect-no-race.ts";
import { raceCalls } from "../functions/race-calls.ts";
import { openRaceDatabase } from "../functions/race-database.ts";
import type { RaceDatabase, RaceOptions } from "../functions/types.ts";
import { connectWire, encodeExtendedQuery, type WireClient } from "./wire.testing.ts";

let server: RaceServer;
let database: RaceDatabase;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

beforeEach(async () => {
  database = await openRaceDatabase(server.directory, 10);
});

/** Switches to a database whose idle clients are watched for the usual time, for a test of background queries. */
async function useUsualWatchTime(): Promise<void> {
  database = await openRaceDatabase(server.directory);
}

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

function createPool(connectionString: string, options: pg.PoolConfig = {}): pg.Pool {
  const pool = new pg.Pool({ connectionString, ...options });
  cleanups.push(() => pool.end());
  return pool;
}

const schema = `create table stock (n int); insert into stock values (1);
  create table orders (buyer text); create table other (n int); insert into other values (0)`;

type CallFunction = (pool: pg.Pool, name: string) => unknown;

const forBothCalls = (work: CallFunction) => ({
  ana: (pool: pg.Pool) => work(pool, "ana"),
  ben: (pool: pg.Pool) => work(pool, "ben"),
});

const isSoldAtMostOnce = async (db: pg.Pool) =>
  ((await db.query("table orders")).rowCount ?? 0) <= 1;

const runRace = (overrides: Partial<RaceOptions>) =>
  raceCalls(server.directory, {
    database,
    schema,
    calls: {},
    rule: isSoldAtMostOnce,
    ...overrides,
  });

/** Returns "<failing> of <total>" interleavings for each exploration pass, or the reason why the pass is undecided. */
const getCounts = ({ race: { levels } }: { race: Race }) =>
  levels.flatMap(getPasses).map((pass) => pass.undecided ?? `${pass.broken} of ${pass.orders}`);

const getNotes = ({ race: { levels } }: { race: Race }) => levels[0]?.notes ?? [];

type BuyOptions = {
  readonly lock?: string;
  readonly statementsBeforeRead?: readonly string[];
  readonly statementsAfterRead?: readonly string[];
};

const buyTicket =
  ({
    lock = "",
    statementsBeforeRead = ["begin"],
    statementsAfterRead = [],
  }: BuyOptions = {}): CallFunction =>
  async (pool, name) => {
    const db = await pool.connect();
    try {
      for (const text of statementsBeforeRead) await db.query(text);
      const { rows } = await db.query(`select n from stock ${lock}`.trim());
      for (const text of statementsAfterRead) await db.query(text);
      if (rows[0].n > 0) {
        await db.query("update stock set n = $1", [rows[0].n - 1]);
        await db.query("insert into orders values ($1)", [name]);
      }
    } finally {
      await db.query("commit").finally(() => db.release());
    }
  };

const sendStatements =
  (...texts: readonly string[]) =>
  async (pool: pg.Pool) => {
    const db = await pool.connect();
    try {
      for (const text of texts) await db.query(text);
    } finally {
      db.release();
    }
  };

/** A purchase with few interleavings. */
const orderOnce = (...statementsBefore: readonly string[]) =>
  sendStatements(
    ...statementsBefore,
    "insert into orders select 'x' where not exists (table orders)",
    "commit",
  );

test.for([
  ...nightly(
    ["a check-then-write race", forBothCalls(buyTicket()), "read committed"],
    ["a race at repeatable read", forBothCalls(buyTicket()), "repeatable read"],
    ["a row lock", forBothCalls(buyTicket({ lock: "for update" })), "read committed"],
    [
      "an advisory lock",
      forBothCalls(
        buyTicket({ statementsBeforeRead: ["begin", "select pg_advisory_xact_lock(1)"] }),
      ),
      "read committed",
    ],
  ),
  ...nightly(["a race at serializable", forBothCalls(buyTicket()), "serializable"]),
  [
    "a race of overlapping autocommit writes",
    forBothCalls(sendStatements("insert into orders select 'x' where not exists (table orders)")),
    "read committed",
  ],
  ...nightly([
    "a deadlock",
    {
      ana: (pool: pg.Pool) =>
        buyTicket({ lock: "for update", statementsAfterRead: ["update other set n = 1"] })(
          pool,
          "ana",
        ),
      ben: (pool: pg.Pool) =>
        buyTicket({
          statementsBeforeRead: ["begin", "update other set n = 2"],
          lock: "for update",
        })(pool, "ben"),
    },
    "read committed",
  ]),
] as const)(
  "%s gives the same result through the proxy as through the pool that the race provides",
  async ([, calls, isolation]) => {
    const direct = await raceCalls(server.directory, {
      schema,
      calls,
      rule: isSoldAtMostOnce,
      isolation,
    });
    expect((await runRace({ calls, isolation })).race).toEqual(direct.race);
  },
);

test("statements that are invisible to other calls are not scheduled as steps", async () => {
  const statementsBeforeRead = [
    "select 1",
    "discard all",
    ";",
    "select set_config('TimeZone', 'UTC', false)",
    "select pg_advisory_unlock_all(); close all; unlisten *; reset all",
    "select attname from pg_attribute where attrelid = 'stock'::regclass",
    "begin",
    "set local client_min_messages = error",
    "savepoint a",
    "release a",
  ];
  const statementsAfterRead = [
    "deallocate all",
    "show timezone",
    "savepoint b",
    "select version()",
  ];
  expect(
    getCounts(
      await runRace({
        calls: forBothCalls(buyTicket({ statementsBeforeRead, statementsAfterRead })),
      }),
    ),
  ).toEqual(["22 of 24"]);
});

test("statements that another call could observe or affect are scheduled as steps", async () => {
  const texts = [
    "select from other",
    'select from "stock"',
    "select peek()",
    "select pg_sleep(0)",
    "select count(*) > 0 from pg_locks",
    "select now() is null",
    "select table_to_xml('other', true, true, '') is null",
    "notify news",
  ];
  const peek = "create function peek() returns int stable language sql as 'table other'";
  const calls = { ana: sendStatements(...texts), ben: sendStatements("select from other") };
  const result = await runRace({ schema: `${schema}; ${peek}`, calls });
  expect(result.race.statements.map(({ text }) => text)).toEqual(expect.arrayContaining(texts));
  expect(getCounts(result)).toEqual([`0 of ${texts.length + 1}`]);
});

test("at repeatable read, SELECT 1 is scheduled as a step, because it takes the transaction's snapshot", async () => {
  const calls = {
    ana: sendStatements(
      "begin",
      "set transaction isolation level repeatable read",
      "select 1",
      "insert into orders select 'a' from other where n = 1",
      "commit",
    ),
    ben: sendStatements("update other set n = 1"),
  };
  const rule = async (db: pg.Pool) => (await db.query("table orders")).rowCount === 0;
  expect(getCounts(await runRace({ calls, rule }))).toEqual(["1 of 4"]);
});

test("the configured isolation level still applies after RESET ALL, but a level that the client sets overrides it", async () => {
  const raceAfterStatement = (text: string) =>
    runRace({
      isolation: "serializable",
      calls: forBothCalls(orderOnce(text, "begin")),
    });
  expect(getCounts(await raceAfterStatement("reset all"))).toEqual(["0 of 6"]);
  const setLevelSql = "set session characteristics as transaction isolation level read committed";
  const overridden = await raceAfterStatement(setLevelSql);
  expect(getCounts(overridden)).toEqual(["4 of 6"]);
  expect(getNotes(overridden).join()).toContain("(read committed), which overrides serializable");
});

test.for([
  ...nightly([
    "its connection's options",
    "",
    { options: "-c default_transaction_isolation=serializable" },
  ]),
  [
    "a setting of its role",
    "alter role postgres set default_transaction_isolation = serializable",
    {},
  ],
] as const)(
  "an isolation level that a client gets from %s applies, even after RESET ALL",
  async ([, sql, options]) => {
    const pool = createPool(database.url, options);
    const calls = forBothCalls(() => orderOnce("reset all", "begin")(pool));
    const result = await runRace({ schema: `${schema}; ${sql}`, calls });
    expect(getCounts(result)).toEqual(["0 of 6"]);
    expect(getNotes(result).join()).toContain("(serializable), which overrides read committed");
  },
);

async function createWireCalls(work: (client: WireClient, name: string) => Promise<unknown>) {
  const createCall = async (name: string) => {
    const client = await connectWire(new URL(await database.urlFor(name)));
    cleanups.push(client.close);
    return () => work(client, name);
  };
  return { ana: await createCall("ana"), ben: await createCall("ben") };
}

test("the statements of a pipeline are steps of one transaction, which commits at the Sync", async () => {
  const texts = [
    "select from stock",
    "insert into orders select 'x' where not exists (table orders)",
  ];
  const calls = await createWireCalls(({ send }) =>
    send([...texts.flatMap((text) => encodeExtendedQuery(text)), serialize.sync()]),
  );
  expect(getCounts(await runRace({ calls }))).toEqual(["12 of 20"]);
});

test("a pipeline of procedure calls is one transaction", async () => {
  const { ana } = await createWireCalls(({ send }) =>
    send([
      ...encodeExtendedQuery("call sell()"),
      ...encodeExtendedQuery("call sell()"),
      serialize.sync(),
    ]),
  );
  const ben = sendStatements("update other set n = (select count(*) from orders)");
  const sell = "create procedure sell() language sql as $$ insert into orders values ('x') $$";
  const rule = async (db: pg.Pool) => (await db.query("table other")).rows[0].n !== 1;
  expect(
    getCounts(await runRace({ schema: `${schema}; ${sell}`, calls: { ana, ben }, rule })),
  ).toEqual(["0 of 4", "0 of 10"]);
});

test("a transaction that is still in progress when the race ends keeps its connection", async () => {
  const client = new pg.Client(database.url);
  await client.connect();
  cleanups.push(() => client.end());
  let committed: Promise<unknown> | undefined;
  const migrate = async () => {
    await client.query("begin");
    await client.query("create table late (n int)");
    committed = sleep(100).then(() => client.query("commit"));
    throw new Error("the migration failed");
  };
  await expect(runRace({ schema: migrate, calls: forBothCalls(buyTicket()) })).rejects.toThrow(
    "the migration failed",
  );
  await expect(committed).resolves.toMatchObject({ command: "COMMIT" });
});

test("a write that reaches the proxy while the race's rule is being checked leaves the race undecided", async () => {
  const pool = createPool(database.url);
  const rule = async () => void (await pool.query("delete from orders"));
  const result = await runRace({ calls: forBothCalls(sendStatements("table stock")), rule });
  expect(getCounts(result)).toEqual([expect.stringContaining("on its own")]);
});

test("a read-only polling loop that shares the calls' pools does not change the interleaving counts and receives no errors", async () => {
  await useUsualWatchTime();
  const pools = {
    ana: createPool(await database.urlFor("ana")),
    ben: createPool(await database.urlFor("ben")),
  };
  const errors: unknown[] = [];
  let polling: Promise<unknown> | undefined;
  let isPolling = true;
  const poll = async (pool: pg.Pool) => {
    const read = sendStatements("begin", "select 1 from orders", "select 1 from stock", "commit");
    while (isPolling)
      await read(pool).then(
        () => sleep(25),
        (error) => errors.push(error),
      );
  };
  const migrate = async (migrationPool: pg.Pool) => {
    await migrationPool.query(schema);
    polling = Promise.all([pools.ana, pools.ben].map(poll));
  };
  const calls = forBothCalls((_, name) =>
    buyTicket()(name === "ana" ? pools.ana : pools.ben, name),
  );
  const errorCounts: number[] = [];
  const result = await runRace({
    schema: migrate,
    calls,
    before: () => errorCounts.push(errors.length),
  });
  isPolling = false;
  await polling;
  expect([getCounts(result), errorCounts.at(-1)]).toEqual([["22 of 24"], 0]);
});

test("a round trip that only prepares a statement is not scheduled, and keeps no lock or snapshot", async () => {
  const text = "insert into orders select 'a' from other where n = 1";
  const { ana } = await createWireCalls(async ({ send }) => {
    await send([serialize.query("begin isolation level repeatable read")]);
    await send([serialize.parse({ text }), serialize.describe({ type: "S" }), serialize.sync()]);
    await send([serialize.bind(), serialize.execute(), serialize.sync()]);
    await send([serialize.query("select from stock")]);
    await send([serialize.parse({ text: "update stock set n = 0" }), serialize.sync()]);
    await send([serialize.query("commit")]);
  });
  const ben = sendStatements(
    "begin; lock stock in share mode nowait; update other set n = 1; commit",
  );
  const rule = async (db: pg.Pool) => (await db.query("table orders")).rowCount === 0;
  const result = await runRace({ calls: { ana, ben }, rule });
  expect(getCounts(result)).toEqual(["1 of 4"]);
  expect(result.race.levels[0]?.outcomes.flatMap(({ ends }) => ends)).not.toContain("55P03");
});

test("closing a connection releases its locks in a scheduled step", async () => {
  const calls = forBothCalls(async (_, name) => {
    const client = new pg.Client(await database.urlFor(name));
    await client.connect();
    await client.query("select pg_advisory_lock(1)");
    await client.query("insert into orders select 'x' where not exists (table orders)");
    void client.end();
  });
  const result = await runRace({ calls });
  expect(getCounts(result)).toEqual(["0 of 6", "0 of 8"]);
  expect(result.race.statements.map(({ text }) => text).join()).toContain("the connection closes");
});

test("a lock that a call leaves in its pool blocks the other call forever, in every interleaving", async () => {
  const result = await runRace({
    calls: forBothCalls(sendStatements("select pg_advisory_lock(1)")),
  });
  expect(getCounts(result)).toEqual(["2 of 2"]);
  expect(result.stuckReasons.join()).toContain("ben is blocked forever on a lock held by ana");
});

test("calls that share a client disable partial-order reduction, so a race on a shared variable is found", async () => {
  const pool = createPool(database.url);
  let activeCalls = 0;
  const calls = forBothCalls(async () => {
    await pool.query("select from other");
    activeCalls += 1;
    await pool.query("select from stock");
    const isOverlapping = activeCalls > 1;
    activeCalls -= 1;
    if (isOverlapping) await pool.query("insert into orders values ('x'), ('y')");
  });
  const result = await runRace({ calls, rule: () => isSoldAtMostOnce(pool) });
  expect(getCounts(result)).toEqual(["8 of 10"]);
  // A note would mean that the reduction was tried, and was disabled only after a misprediction.
  expect(getNotes(result)).toEqual([]);
});

test("a shared client keeps its connections from one race to the next, and may run the migrations", async () => {
  const pool = createPool(database.url);
  const overrides = { schema: () => pool.query(schema) };
  const broken = await runRace({
    ...overrides,
    calls: forBothCalls(() => orderOnce("begin")(pool)),
  });
  const fixed = await runRace({
    ...overrides,
    calls: forBothCalls(() => orderOnce("begin", "select from stock for update")(pool)),
  });
  expect([getCounts(broken), getCounts(fixed), pool.totalCount]).toEqual([
    ["4 of 6"],
    ["0 of 6"],
    2,
  ]);
});

test("explicit step() calls let the race interleave accesses to state outside the database", async () => {
  let isTaken = false;
  const calls = forBothCalls(async (pool, name) => {
    await step("read");
    if (isTaken) return;
    await step("write");
    isTaken = true;
    await pool.query("insert into orders values ($1)", [name]);
  });
  const before = () => {
    isTaken = false;
  };
  expect(getCounts(await runRace({ calls, before }))).toEqual(["12 of 16"]);
});

/** The note for calls that never change `orders`, which the rule reads. */
const untestedNote = expect.stringContaining("POSSIBLY UNTESTED");

test("a call's parallel queries run in one fixed order, and the result has a note about it", async () => {
  const calls = forBothCalls((pool) =>
    Promise.all([pool.query("table stock"), pool.query("table other")]),
  );
  const result = await runRace({ calls });
  expect(getCounts(result)).toEqual(["0 of 6"]);
  expect(getNotes(result)).toEqual([
    untestedNote,
    expect.stringContaining("ana and ben sent parallel queries"),
  ]);
});

test.for([
  ...nightly(["in every interleaving", () => true]),
  ["only when the calls overlap", (other: number) => other === 2],
] as const)(
  "a statement sent just after a call returns (%s) is included in the race, and the result has a note about it",
  async ([, isLate]) => {
    await useUsualWatchTime();
    const calls = forBothCalls(async (pool, name) => {
      await pool.query("update other set n = n + 1");
      const { rows } = await pool.query("update other set n = n - 1 returning n + 1 as n");
      if (isLate(rows[0].n))
        void pool.query("insert into orders values ($1), ($1)", [name]).catch(() => undefined);
    });
    const result = await runRace({ calls, first: true });
    expect(result.race.levels[0]?.outcomes[0]?.broken).toEqual([0]);
    expect(getNotes(result).join()).toContain("sent statements after responding");
  },
);

test("a statement is answered if the scheduler's own query fails in its step", async () => {
  const codes: unknown[] = [];
  const calls = forBothCalls(async (pool) => {
    const client = await pool.connect();
    await client.query("set role pg_read_all_data");
    await client.query("table stock").catch((error) => codes.push(error.code));
    client.release();
  });
  // The query that reads the session's locks fails in the same way when the end of an interleaving cancels it.
  const revoke = "revoke execute on function pg_lock_status from public";
  const result = await runRace({ calls, schema: `${schema}; ${revoke}` });
  expect(getCounts(result)).toEqual([expect.stringContaining("pg_lock_status")]);
  expect(codes).toEqual(["57014", "57014"]);
});

test.for([
  ["changes the schema", ["create temp table scratch (n int)"]],
  ["changes the schema", ["create table if not exists extra (n int)"]],
  ["changed the schema", ["set search_path = pg_temp", "create table if not exists stock (n int)"]],
  ["changed the schema", ["do $$ begin create table if not exists extra (n int); end $$"]],
  ["COPY FROM STDIN", ["copy orders from stdin"]],
  [
    "a statement that takes no step: set no_such = 1",
    ["begin", "update stock set n = 0", "set no_such = 1"],
  ],
] as const)(
  "an unsupported statement leaves the race undecided with the reason: %s",
  async ([reason, texts]) => {
    const calls = forBothCalls(async (pool) => {
      pool.on("connect", (client) => client.on("error", () => undefined));
      await sendStatements(...texts)(pool);
    });
    expect(getCounts(await runRace({ calls }))).toEqual([expect.stringContaining(reason)]);
  },
);

test("calls that create existing objects with if not exists are raced", async () => {
  const ensure = `create schema if not exists app; create table if not exists app.visits (n int);
    create index if not exists by_n on app.visits (n); create sequence if not exists numbers;
    create extension if not exists plpgsql`;
  const calls = forBothCalls(sendStatements(ensure, "table app.visits"));
  expect(getCounts(await runRace({ calls, schema: `${schema}; ${ensure}` }))).toEqual(["0 of 6"]);
});

const addOrderSql = `create or replace function pg_temp.add() returns void language sql as
  $$ insert into orders select 'x' where not exists (table orders) $$; select pg_temp.add()`;

test.for([
  ["drops again is raced", `${addOrderSql}; drop function pg_temp.add()`, /^4 of 6$/],
  ["keeps leaves the race undecided", addOrderSql, /^the application changed the schema/],
] as const)("a temporary function that a call %s", async ([, text, expected]) => {
  const calls = forBothCalls(sendStatements("begin", text, "commit"));
  expect(getCounts(await runRace({ calls }))).toEqual([expect.stringMatching(expected)]);
});

test("the race is rejected with an error if a call sends no statement", async () => {
  const calls = { ana: sendStatements("table stock"), ben: sendStatements("select 1") };
  await expect(runRace({ calls })).rejects.toThrow(
    '"ben" sent no statement to the race\'s database',
  );
});

test.for([
  [
    "select from other",
    ["22 of 24"],
    ["This query takes no step, even when a call sends it: select from other"],
  ],
  [
    "select from other for update",
    [expect.stringContaining("writes or locks while no call is running")],
    [],
  ],
] as const)(
  "a background polling loop that sends %s is mentioned in the race's result",
  async ([text, expected, expectedNotes]) => {
    await useUsualWatchTime();
    const pool = createPool(database.url, { max: 1 });
    let isPolling = true;
    cleanups.unshift(() => {
      isPolling = false;
    });
    const poll = async () => {
      while (isPolling)
        await pool.query(text).then(
          () => sleep(40),
          () => sleep(40),
        );
    };
    const migrate = async (migrationPool: pg.Pool) => {
      await migrationPool.query(schema);
      await pool.query("select 1");
      void poll();
    };
    const result = await runRace({ schema: migrate, calls: forBothCalls(buyTicket()) });
    expect(getCounts(result)).toEqual(expected);
    expect(getNotes(result)).toEqual(expectedNotes.map((note) => expect.stringContaining(note)));
  },
);

test("a statement that a background job sends during the race leaves the race undecided", async () => {
  const worker = createPool(await database.urlFor("worker"));
  const calls = forBothCalls(async (pool) => {
    await pool.query("table stock");
    await worker.query("delete from orders");
  });
  expect(getCounts(await runRace({ calls }))).toEqual([
    expect.stringContaining("worker sent a statement on its own"),
  ]);
});

test.for([
  ["stock", [expect.stringContaining("sent other statements in the first run")]],
  ["other", []],
] as const)(
  "an application cache of the table %s causes a note in the result only if a call writes to that table",
  async ([table, expected]) => {
    const cache = new Map<string, unknown>();
    const calls = forBothCalls(async (pool) => {
      if (!cache.has(table)) cache.set(table, await pool.query(`table ${table}`));
      await pool.query("update stock set n = 0");
    });
    expect(getNotes(await runRace({ calls }))).toEqual([untestedNote, ...expected]);
  },
);

test.for([
  ["a wrong password", { password: "wrong" }, "28P01"],
  ["another database", { pathname: "/postgres" }, "3D000"],
] as const)("the proxy listens on loopback and rejects %s", async ([, change, code]) => {
  const url = Object.assign(new URL(database.url), change);
  expect(url.hostname).toBe("127.0.0.1");
  await expect(new pg.Client(url.href).connect()).rejects.toMatchObject({ code });
});
