import type pg from "pg";
import { afterAll, beforeAll, expect, test } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { raceCalls } from "../front-ends/functions/race-calls.ts";
import { openDatabaseState, type RaceDatabaseState } from "../scheduler/database-state.ts";
import { connect, type DatabaseAddress } from "./session.ts";
import { type RaceServer, startServer } from "./start-server.ts";
import { withTemporaryDatabase } from "./temporary-database.ts";

let server: RaceServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

const send =
  (...texts: readonly string[]) =>
  async (pool: pg.Pool) => {
    const db = await pool.connect();
    for (const text of texts) await db.query(text);
    db.release();
  };

test("a table that no call touches is neither read nor refilled between runs, although it references a table that is", async () => {
  const traces: unknown[] = [];
  const add = send("begin", "update parents set n = n + 1", "commit");
  const { race, runs } = await raceCalls(server.directory, {
    schema: `create table parents (id int primary key, n int); insert into parents values (1, 0);
      create table children (parent int references parents); insert into children values (1)`,
    calls: { ana: add, ben: add },
    rule: async (db) => {
      const { rows } = await db.query(`select n, relhastriggers,
          pg_relation_filenode('children') || ' ' || pg_stat_get_numscans('children'::regclass) as trace
        from parents, pg_class where relname = 'parents'`);
      traces.push(rows[0].trace);
      return rows[0].n === 2 && rows[0].relhastriggers;
    },
  });
  expect(race.levels[0]).toMatchObject({ orders: "4", broken: "0" });
  expect(runs).toBeGreaterThan(2);
  expect(new Set(traces).size).toBe(1);
});

const addOne = "update c set n = n + 1";

test.for([
  [
    "a block that commits and then waits",
    [`do $$ begin ${addOne}; commit; perform pg_advisory_xact_lock(1); ${addOne}; end $$`],
  ],
  ["a session that turns the statistics off", ["set track_counts = off", addOne, addOne]],
  ...nightly([
    "a text that commits and begins again",
    [`${addOne}; commit; begin`, addOne, "commit"],
  ] as const),
] as const)("a write that the statistics do not show is read and undone: %s", async ([, texts]) => {
  const { race } = await raceCalls(server.directory, {
    schema: "create table c as select 0 as n; create table untouched ()",
    calls: { ana: send(...texts), ben: send("begin", "select pg_advisory_xact_lock(1)", "commit") },
    rule: async (db) => (await db.query("table c")).rows[0].n === 2,
  });
  expect(race.levels[0]?.broken).toBe("0");
  expect(race.contents).toContainEqual([["1"]]);
});

/** Runs `work` in a database with the tables `plain` and `indexed`, after the statements of `setup`. */
function withTables(setup: readonly string[], work: (address: DatabaseAddress) => Promise<void>) {
  return withTemporaryDatabase(server.directory, async (address) => {
    const client = await connect(address);
    await client.query(`create table plain (n int);
      create table indexed as select g as id, 0 as n, int4range(g % 3, 9) as span from generate_series(1, 2000) g`);
    // CREATE INDEX CONCURRENTLY leaves an invalid index when it finds duplicates.
    for (const text of setup)
      await client.query(text).catch((error) => expect(error.code).toBe("23505"));
    await client.end();
    await work(address);
  });
}

async function writeAndReset(state: RaceDatabaseState, table: string): Promise<void> {
  await state.observer.query(`insert into ${table} (n) values (1)`);
  await state.reset("read committed");
  expect((await state.observer.query(`select from ${table} where n = 1`)).rowCount).toBe(0);
}

test.for([
  ["the bloom index i", ["create extension bloom", "create index i on indexed using bloom (id)"]],
  ["the gist index i", ["create index i on indexed using gist (span)"]],
  ...nightly<readonly [string, readonly string[]]>(
    ["the spgist index i", ["create index i on indexed using spgist (span)"]],
    ["the invalid index i", ["create unique index concurrently i on indexed (span)"]],
    [
      "the access method other",
      [
        "create access method other type table handler heap_tableam_handler",
        "alter table indexed set access method other",
      ],
    ],
  ),
] as const)(
  "a table with %s is never rebuilt: it is restored from the template, or its write leaves an application's race undecided",
  ([cause, setup]) =>
    withTables(setup, async (address) => {
      const readFiles = async ({ query }: Pick<pg.Client, "query">) =>
        (await query("select relfilenode from pg_class where relname in ('indexed', 'i')")).rows;
      const client = await connect(address);
      const files = await readFiles({ query: client.query.bind(client) });
      await client.end();

      const state = await openDatabaseState(address, { participantCount: 0 });
      await writeAndReset(state, "indexed");
      expect(await readFiles(state.observer)).toEqual(files);
      await state.close();

      const connected = await openDatabaseState(address, {
        participantCount: 0,
        applicationPids: [],
      });
      await writeAndReset(connected, "plain");
      await expect(writeAndReset(connected, "indexed")).rejects.toThrow(
        `the application writes to indexed, and ${cause} cannot be restored exactly`,
      );
      await connected.close();
    }),
);

test("tables with built-in index methods and small GiST indexes are refilled while an application is connected, and closing leaves no copy", () =>
  withTables(
    [
      ...["btree", "hash", "brin"].map((method) => `create index on indexed using ${method} (id)`),
      "create index on indexed using gin ((array[id]))",
      "create index on indexed using gist (span) where id < 9",
      "create index on indexed using spgist (span) where id < 9",
    ],
    async (address) => {
      const options = { participantCount: 0, applicationPids: [] };
      const state = await openDatabaseState(address, options);
      await writeAndReset(state, "indexed");
      await state.close();
      for (let round = 0; round < 2; round += 1) {
        const reopened = await openDatabaseState(address, { participantCount: 0 });
        await reopened.saveTemplate();
        expect(reopened.initial).toEqual(state.initial);
        await reopened.close();
      }
    },
  ));

test("an extension's function that runs DDL needs a template from the start only if a trigger calls it", () =>
  withTables(
    [
      "create extension bloom",
      "create function ddl() returns trigger language plpgsql as 'begin create table t (); end'",
      "alter extension bloom add function ddl",
    ],
    async (address) => {
      const unused = await openDatabaseState(address, { participantCount: 0 });
      await unused.observer.query("create trigger t after insert on plain execute function ddl()");
      await unused.close();
      const used = await openDatabaseState(address, { participantCount: 0 });
      await used.close();
      expect([unused.hasTemplate(), used.hasTemplate()]).toEqual([false, true]);
    },
  ));

test("an aggregate's hazards belong to the statements that name it, and not to every statement", () =>
  withTables(
    [
      `create function "Step"(int, int) returns int language plpgsql as 'begin lock plain; return 1; end'`,
      `create aggregate locking(int) (sfunc = "Step", stype = int)`,
    ],
    async (address) => {
      const { schema, close } = await openDatabaseState(address, { participantCount: 0 });
      await close();
      expect(schema.code.functions.get("locking")).toEqual(new Set(["opaque"]));
      expect(schema.code.onAnyStatement).toEqual(new Set());
    },
  ));
