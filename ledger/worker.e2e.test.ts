import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createPgliteDatabase } from "./store/pglite.ts";
import { startMigrated } from "./store/start-migrated.ts";
import { id } from "./testing/event-fixtures.ts";
import type { OpenLedger } from "./worker.ts";
import { wrapDatabase } from "./worker.ts";

const root = join(dirname(fileURLToPath(import.meta.url)), "..");
const read = (path: string) => readFileSync(join(root, path), "utf8");
const events = read("content/demos/ledger/kyoto/events.json");

let ledger: OpenLedger;
const steps: string[] = [];
beforeAll(async () => {
  const engine = await startMigrated({ from: undefined, progress: (step) => steps.push(step) });
  ledger = wrapDatabase(createPgliteDatabase(engine));
});
afterAll(() => ledger.close());

test("the browser ledger's apply, verify and rebuild methods return the same JSON as the CLI commands", async () => {
  expect(steps).toEqual(["starting", "migrating"]);
  expect((await ledger.apply(events)).status).toBe(0);
  const verifySteps: string[] = [];
  const clean = await ledger.verify((step) => verifySteps.push(step));
  expect(verifySteps).toContain("balances");
  // The browser's output must equal the command's output byte for byte.
  expect(clean).toMatchObject({
    status: 0,
    json: read("accepted/ledger/verify-clean/verification.json"),
  });
  expect(await ledger.book()).toBe(read("accepted/ledger/verify-clean/book.json"));
  expect(await ledger.feed("ja")).toContain('"language": "ja"');

  expect(await ledger.tamper(read("content/demos/ledger/kyoto/drift.sql"))).toEqual({
    ok: true,
    rows: [],
  });
  expect((await ledger.verify()).status).toBe(1);
  expect((await ledger.rebuild()).json).toBe(read("accepted/ledger/rebuild/rebuild.json"));
  expect(await ledger.verify()).toEqual(clean);
});

test("the view translates the titles of the feed, but not those of the snapshot", async () => {
  const { feed, snapshot } = await ledger.view("ja", (title) => `<${title}>`);
  const title = snapshot.groups[0]?.journals[0]?.title;
  expect(feed.groups[0]?.entries[0]?.text).toContain(`<${title}>`);
});

test("the SQL console runs reads, and returns the SQLSTATE of writes and syntax errors", async () => {
  expect(await ledger.query("select 1::bigint as one, null as nothing")).toEqual({
    ok: true,
    rows: [{ one: "1", nothing: null }],
  });
  expect(await ledger.query("select sum(1), sum(2)")).toEqual({
    ok: true,
    rows: [{ "sum\0": "1", sum: "2" }],
  });
  expect(await ledger.query("delete from balances")).toMatchObject({
    ok: false,
    sqlstate: "25006",
  });
  expect(await ledger.tamper("delete from postings")).toMatchObject({
    ok: false,
    sqlstate: "LG001",
  });
  expect(await ledger.query("selec")).toMatchObject({ ok: false, sqlstate: "42601" });
});

test("no statement run in the SQL console has a lasting effect on the session or the data", async () => {
  const sessionStateQuery = `select current_user, session_user, current_setting('search_path') as path,
    current_setting('transaction_read_only') as reading`;
  const before = await ledger.query(sessionStateQuery);
  const feed = await ledger.feed("en");
  for (const [sql, state] of [
    ["reset role", ""],
    ["set role postgres", ""],
    ["set session authorization ledger_app", ""],
    ["set search_path to nowhere", ""],
    ["set session characteristics as transaction read write", ""],
    ["deallocate all", ""],
    ["do $$ begin deallocate all; execute 'prepare evenly_0 as select 1'; end $$", ""],
    ["commit", ""],
    ["commit and chain", ""],
    ["select 1; delete from balances", "42601"],
    ["do $$ begin reset role; set transaction read write; end $$", "25001"],
    ["with gone as (delete from balances returning 1) select from gone", "25006"],
    ["create temporary table mine (a integer)", "25006"],
    ["copy balances from stdin", "25006"],
    ["copy balances to '/tmp/balances'", "42501"],
    ["copy balances to program 'cat'", "42501"],
    ["select pg_read_file('PG_VERSION')", "42501"],
  ] as const) {
    const response = await ledger.query(sql);
    expect(response.ok ? "" : response.sqlstate, sql).toBe(state);
    expect(await ledger.query(sessionStateQuery), sql).toEqual(before);
    expect(await ledger.feed("en"), sql).toBe(feed);
  }
  // The session still has the owner's privileges.
  expect(await ledger.tamper("update balances set amount_minor = amount_minor")).toMatchObject({
    ok: true,
  });
});

test("an attempt to change history, as the application or as the owner, returns the database's error", async () => {
  expect(await ledger.asApplication("update postings set amount_minor = 1")).toEqual({
    ok: false,
    sqlstate: "42501",
    message: "permission denied for table postings",
  });
  expect(await ledger.tamper("truncate journals cascade")).toMatchObject({
    sqlstate: "LG001",
    hint: "Append a reversal instead.",
  });
});

test("a recorded event stays in the outbox until a relay round delivers it with the given timestamp", async () => {
  const file = JSON.parse(events);
  const [first] = file.events;
  const newEvent = { ...first, id: id("e"), expense: id("1"), title: "<b>Tea</b>" };
  const recorded = await ledger.record(JSON.stringify({ ...file, events: [newEvent] }));
  expect(recorded).toMatchObject({ ok: true, value: [{ outcome: "recorded", message: null }] });
  const before = await ledger.view("en");
  expect(before.outbox.at(-1)).toMatchObject({ state: "undelivered", journals: [] });

  const round = { at: "2026-10-20T12:00:00.000Z", seed: "round" };
  expect(await ledger.relay(round)).toMatchObject({ applied: 1, parked: 0 });
  const { snapshot, outbox, feed, currentState, currencies } = await ledger.view("ja");
  expect(outbox.at(-1)).toMatchObject({ state: "delivered", journals: [`expense:${id("1")}:v1`] });
  expect(snapshot.groups[0]?.journals.at(-1)).toMatchObject({
    title: "<b>Tea</b>",
    recordedAt: round.at,
  });
  expect(feed.groups[0]?.entries.at(-1)?.text).toContain("「<b>Tea</b>」");
  expect(currentState.expenses.find(({ expense }) => expense === id("1"))).toMatchObject({
    version: 1,
    split: { mode: "equal" },
  });
  expect(currentState.settlements).toHaveLength(1);
  expect(currencies.find(({ currency }) => currency === "KWD")?.exponent).toBe(3);
  expect(await ledger.record(JSON.stringify({ ...file, events: [newEvent] }))).toMatchObject({
    value: [{ outcome: "replayed" }],
  });
  const unknownPayerEvent = {
    ...newEvent,
    id: id("f"),
    expense: id("2"),
    paidBy: [{ ...newEvent.paidBy[0], member: id("9") }],
  };
  expect(
    await ledger.record(JSON.stringify({ ...file, events: [unknownPayerEvent] })),
  ).toMatchObject({
    value: [{ outcome: "refused", message: `${id("9")} is not a member of the group` }],
  });
});

test("apply returns status 2 for invalid JSON", async () => {
  expect(await ledger.apply("{")).toMatchObject({ status: 2 });
});
