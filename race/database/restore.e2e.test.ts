import type pg from "pg";
import { afterAll, beforeAll, expect, test } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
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

const filesSql =
  "select relfilenode from pg_class where relname in ('indexed', 'i') order by relname";

async function writeAndReset(state: RaceDatabaseState, table: string): Promise<void> {
  await state.observer.query(`insert into ${table} (n) values (1)`);
  await state.reset("read committed");
  expect((await state.observer.query(`select from ${table} where n = 1`)).rowCount).toBe(0);
}

/** An index method that yichus does not know, as it does not know pgvector's. */
const unknownIndex = [
  "create extension bloom",
  "update pg_am set amname = 'other' where amname = 'bloom'",
  "create index i on indexed using other (id)",
];

test.for([
  ["a GiST index", ["create index i on indexed using gist (span)"]],
  ...nightly<readonly [string, readonly string[]]>(
    ["an unknown index method", unknownIndex],
    ["an SP-GiST index", ["create index i on indexed using spgist (span)"]],
    ["an invalid index", ["create unique index concurrently i on indexed (span)"]],
    [
      "another table access method",
      [
        "create access method other type table handler heap_tableam_handler",
        "alter table indexed set access method other",
      ],
    ],
  ),
] as const)("a table with %s is restored from the template, and never rebuilt", ([, setup]) =>
  withTables(setup, async (address) => {
    const client = await connect(address);
    const files = (await client.query(filesSql)).rows;
    await client.end();
    const state = await openDatabaseState(address, { participantCount: 0 });
    await writeAndReset(state, "indexed");
    expect((await state.observer.query(filesSql)).rows).toEqual(files);
    await state.close();
  }),
);

test("an application may write a table with an unknown index method or scan the index, but doing both leaves its race undecided", () =>
  withTables(unknownIndex, async (address) => {
    const open = () => openDatabaseState(address, { participantCount: 0, applicationPids: [] });
    const search = "set enable_seqscan = off; select from indexed where id = 7";
    const reader = await open();
    const files = (await reader.observer.query(filesSql)).rows;
    await reader.observer.query(search);
    await writeAndReset(reader, "plain");
    expect((await reader.observer.query(filesSql)).rows).toEqual(files);
    await reader.close();

    const writer = await open();
    await expect(writeAndReset(writer, "indexed")).rejects.toThrow("tableUnwritten");
    await writer.observer.query("insert into indexed (n) values (1)");
    await writer.reset("read committed");
    await writer.observer.query(search);
    await expect(writer.reset("read committed")).rejects.toThrow(
      "the application writes to indexed and reads it through the other index i, which cannot be restored exactly",
    );
    await writer.close();
  }));

test("tables with built-in index methods and bloom indexes are refilled while an application is connected, and closing leaves no copy", () =>
  withTables(
    [
      "create extension bloom",
      ...["btree", "hash", "brin", "bloom"].map(
        (method) => `create index on indexed using ${method} (id)`,
      ),
      "create index on indexed using gin ((array[id]))",
      "create index on indexed using gist (span)",
      "create index on indexed using spgist (span)",
    ],
    async (address) => {
      const options = { participantCount: 0, applicationPids: [] };
      const state = await openDatabaseState(address, options);
      await state.observer.query("set enable_seqscan = off; select from indexed where span @> 5");
      await writeAndReset(state, "indexed");
      await state.close();
      for (let round = 0; round < 2; round += 1) {
        const reopened = await openDatabaseState(address, { participantCount: 0 });
        expect(reopened.hasTemplate()).toBe(true);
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

test("after a temporary table, the database is replaced only if another change has lasted", () =>
  withTables(["create view shown as table plain"], async (address) => {
    const state = await openDatabaseState(address, { participantCount: 1 });
    await state.saveTemplate();
    const oidSql = "select oid from pg_database where datname = current_database()";
    const reset = async () => {
      await state.reset("read committed");
      return (await state.observer.query(oidSql)).rows[0].oid;
    };
    for (const [change, isReplaced] of [
      ["insert into plain values (1)", false],
      ["drop table scratch", false],
      ["alter table plain rename n to m", true],
      ["drop view shown", true],
      ["create index on indexed (id); rollback", true],
      ["insert into plain values (1)", false],
    ] as const) {
      const oid = await reset();
      const text = `create temp table scratch (id serial primary key, note text); ${change}`;
      expect((await state.sessions[0]?.[0]?.send({ text }))?.[1].ok).toBe(true);
      expect((await reset()) !== oid, change).toBe(isReplaced);
      expect((await state.observer.query("select n from plain union table shown")).rows).toEqual(
        [],
      );
    }
    await state.close();
  }));
