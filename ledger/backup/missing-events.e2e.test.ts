import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Event } from "@receipts/formats/ledger/events.ts";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { applyEventsFile } from "../delivery/apply.ts";
import { deliverEvent, deliverWithRetry } from "../delivery/deliver.ts";
import { encodePayload } from "../delivery/event.ts";
import * as evenly from "../index.ts";
import { openPostgres } from "../store/postgres.ts";
import { runEvenly } from "../testing/evenly.ts";
import {
  deletion,
  eventsFile,
  exchange,
  exchangeReversal,
  expense,
  GROUP as group,
  id,
  settlement,
  settlementReversal,
  testIdsAndClock,
  writeOff,
  writeOffReversal,
} from "../testing/event-fixtures.ts";
import { createLedgerAt, now, useServerLedgers } from "../testing/server-ledgers.testing.ts";
import { readUpgradingSql } from "../testing/upgrading-page.testing.ts";

// No writer stores a journal without its event, and a ledger in which 0.14.0 did so can be repaired.

const { orThrow } = evenly;
const servers = await useServerLedgers();
const directory = mkdtempSync(join(tmpdir(), "evenly-missing-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
const [copyEqualEvents = "", copyOtherIds = ""] = readUpgradingSql("Journals without an event");

const created = expense({ event: id("e1"), expense: id("1"), minor: 900n });
const amended = expense({ event: id("e2"), expense: id("1"), minor: 600n, version: 2 });
const everyType = [
  created,
  amended,
  deletion(id("e3"), id("1"), 2),
  settlement(id("2"), { event: id("e4"), minor: 100n }),
  settlementReversal(id("e5"), id("2")),
  writeOff(id("3"), { event: id("e6"), minor: 100n }),
  writeOffReversal(id("e7"), id("3")),
  exchange(id("4"), { event: id("e8"), minor: 100n, into: "EUR" }),
  exchangeReversal(id("e9"), id("4")),
];
const repeated = everyType.map((event, index) => ({ ...event, id: id(`f${index}`) }));

test("an edit that equals a waiting event fails, and names that event", async () => {
  const { ledger, readFindings } = await setUp(created);
  orThrow(await evenly.deliver(ledger, now()));
  orThrow(await evenly.record(ledger, { events: [amended] }));
  expect(await evenly.edit(ledger, { group, entry: "1", amount: "6" }, now())).toMatchObject({
    problem: {
      code: "undone_already",
      message: expect.stringMatching(`same change is waiting.*${amended.id}`),
    },
  });
  expect(await readFindings()).toEqual([]);
});

test.for([
  ["edit", "told_differently", amended],
  ["edit", "deleted_already", deletion(id("e3"), id("1"), 1)],
  ["remove", "version_conflict", amended],
] as const)(
  "%s fails with %s while another correction waits, and advises delivery",
  async ([call, code, waiting]) => {
    const { ledger } = await setUp(created);
    orThrow(await evenly.deliver(ledger, now()));
    orThrow(await evenly.record(ledger, { events: [waiting] }));
    const entry = { group, entry: "1" };
    const result =
      call === "edit"
        ? evenly.edit(ledger, { ...entry, amount: "7" }, now())
        : evenly.remove(ledger, entry, now());
    expect(await result).toMatchObject({
      problem: { code, message: expect.stringContaining("call `deliver`") },
    });
  },
);

test("an edit of a damaged entry by its title reports the damage", async () => {
  const { ledger, deliverUnstored } = await setUp();
  await deliverUnstored(created);
  expect(
    await evenly.edit(ledger, { group, entry: created.title, amount: "7" }, now()),
  ).toMatchObject({
    problem: { message: expect.stringContaining("entry 1 is damaged") },
  });
});

test("the manual's query finds the id that reverses an edited payment", async () => {
  const { ledger, client, insert } = await setUp();
  await insert(id("e4"), settlement(id("2"), { event: id("e4"), minor: 100n }));
  orThrow(await evenly.deliver(ledger, now()));
  orThrow(await evenly.edit(ledger, { group, entry: "1", amount: "5" }, now()));
  const [entry] = orThrow(await evenly.entries(ledger, { group }));
  const [query = ""] =
    /select split_part[^`]+/.exec(readFileSync("docs/evenly/events.md", "utf8")) ?? [];
  const { rows } = await client.query(query, [group, entry?.number]);
  orThrow(await evenly.record(ledger, { events: [settlementReversal(id("e5"), rows[0].id)] }));
  orThrow(await evenly.deliver(ledger, now()));
  expect(orThrow(await evenly.entries(ledger, { group }))).toMatchObject([
    { id: id("2"), isRemoved: true },
  ]);
});

test("apply delivers the waiting events that a file repeats under new ids", async () => {
  const { ledger, database, readFindings } = await setUp(...everyType);
  await applyEventsFile(database, eventsFile(...repeated), { live: testIdsAndClock("apply") });
  expect(await readFindings()).toEqual([]);
  expect(orThrow(await evenly.deliver(ledger, now()))).toMatchObject({ applied: 0, known: 9 });
});

test("restore and the manual's statement rebuild a missing event of every type", async () => {
  const { ledger, client, deliverUnstored, readFindings, backUpAndRestore } = await setUp(
    ...everyType,
  );
  for (const event of repeated) await deliverUnstored(event);
  const { status, err } = await backUpAndRestore();
  expect(status, err).toBe(0);
  expect(err.match(/(?<=event )\S{36}/g)).toEqual(repeated.map((event) => event.id));
  expect((await client.query(copyEqualEvents)).rowCount).toBe(9);
  expect((await client.query(copyEqualEvents)).rowCount).toBe(0);
  orThrow(await evenly.deliver(ledger, now()));
  orThrow(await evenly.undo(ledger, { group, entry: "4" }, now()));
  expect(orThrow(await evenly.entries(ledger, { group, only: [id("1")] }))).toMatchObject([
    { isRemoved: false, total: { minor: 600n } },
  ]);
  expect(await readFindings()).toEqual([]);
});

test("restore rejects a backup whose recorded event differs from the journal", async () => {
  const { deliverUnstored, backUpAndRestore } = await setUp(created);
  await deliverUnstored(expense({ event: id("f1"), expense: id("1"), minor: 300n }));
  expect(await backUpAndRestore()).toMatchObject({
    status: 2,
    err: expect.stringContaining("fails verification"),
  });
});

test.for([
  ["a new id", "id", { id: id("f1") }],
  ["the id of a delivered event", "id", { id: created.id }],
  ["another group", "group", { group: id("91") }],
] as const)("the relay parks a payload with %s, and names the field", async ([, field, change]) => {
  const { url, ledger, insert, readFindings } = await setUp(created);
  orThrow(await evenly.deliver(ledger, now()));
  await insert(amended.id, { ...amended, ...change });
  expect(orThrow(await evenly.deliver(ledger, now())).parked).toBe(1);
  for (const command of ["show", "retry"]) {
    const { out, err } = await runEvenly("parked", command, amended.id, "--database", url);
    expect(out + err).toContain(`the payload's "${field}" differs`);
  }
  expect(await readFindings()).toEqual(["parkedEvents"]);
});

test.for(
  ["waiting", "parked"].flatMap((state) => [
    { state, fault: "a new id", field: "id", payloadId: id("f1"), rowGroup: group },
    { state, fault: "a copied id", field: "id", payloadId: id("e4"), rowGroup: group },
    { state, fault: "another group", field: "group", payloadId: amended.id, rowGroup: id("91") },
  ]),
)(
  "a payload with $fault that 0.14.0 left $state is parked under its row's id",
  async ({ state, field, payloadId, rowGroup }) => {
    const { url, ledger, client, database, insert, readFindings } = await setUp(
      settlement(id("2"), { event: id("e4"), minor: 100n }),
    );
    const payload = { ...amended, id: payloadId };
    await insert(amended.id, payload, rowGroup);
    orThrow(await evenly.deliver(ledger, now()));
    // 0.14.0 moved its checkpoint past the row, and deferred the payload under its own id and group.
    await client.query("delete from parked_events");
    await deliverWithRetry(
      database,
      payload,
      testIdsAndClock("old"),
      state === "waiting" ? 1000 : 0,
    );
    await insert(created.id, created);
    orThrow(await evenly.deliver(ledger, now()));
    const runParked = (...args: string[]) => runEvenly("parked", ...args, "--database", url);
    const { err } = await runParked("retry", state === "parked" ? payloadId : amended.id);
    expect(await readFindings()).toEqual(["parkedEvents"]);
    expect(err).toMatch(new RegExp(`"${field}" differs.*parked drop ${amended.id}`));

    await runParked("drop", amended.id, "--because", "corrected");
    await insert(id("f1"), { ...amended, id: id("f1") });
    expect(orThrow(await evenly.deliver(ledger, now()))).toMatchObject({
      applied: 1,
      waiting: 0,
      parked: 0,
    });
    expect(orThrow(await evenly.entries(ledger, { group, only: [id("1")] }))).toMatchObject([
      { total: { minor: 600n } },
    ]);
    expect(await readFindings()).toEqual([]);
  },
);

test("a delivered payload with another id is not parked, and the manual's statement repairs it", async () => {
  const { ledger, client, insert, deliverUnstored, readFindings } = await setUp();
  await insert(id("f1"), created);
  await deliverUnstored(created);
  expect(orThrow(await evenly.deliver(ledger, now()))).toMatchObject({ known: 1, parked: 0 });
  await client.query(copyOtherIds);
  orThrow(await evenly.edit(ledger, { group, entry: "1", amount: "6" }, now()));
  expect(await readFindings()).toEqual([]);
});

test("an entry of every kind from plain SQL can be corrected with record", async () => {
  const { ledger, client, insert, readFindings } = await setUp();
  const isFirst = ({ type }: Event) => /created|recorded/.test(type);
  await client.query("insert into expenses values ($1, $2)", [created.expense, group]);
  for (const event of everyType.filter(isFirst)) await insert(event.id, event);
  orThrow(await evenly.deliver(ledger, now()));
  orThrow(await evenly.record(ledger, { events: everyType.filter((event) => !isFirst(event)) }));
  expect(orThrow(await evenly.deliver(ledger, now())).applied).toBe(5);
  expect(await readFindings()).toEqual([]);
});

async function setUp(...events: readonly Event[]) {
  const { url, ledger, client } = await servers.setUp();
  const database = await openPostgres(url);
  onTestFinished(database.close);
  orThrow(await evenly.record(ledger, { groups: eventsFile().groups, events }));
  return {
    url,
    ledger,
    client,
    database,
    insert: (rowId: string, event: Event, rowGroup = group) =>
      client.query("insert into outbox values ($1, $2, $3, $4)", [
        rowId,
        rowGroup,
        event.type,
        encodePayload(event),
      ]),
    /** Appends an event's journals without storing the event, as 0.14.0 could. */
    deliverUnstored: (event: Event) => deliverEvent(database, event, testIdsAndClock(event.id)),
    readFindings: async () => orThrow(await evenly.verify(ledger)).findings.map(({ code }) => code),
    backUpAndRestore: async () => {
      const file = join(directory, crypto.randomUUID());
      expect(await runEvenly("backup", file, "--database", url)).toMatchObject({ status: 1 });
      const target = servers.server.url("postgres", await createLedgerAt(servers.server, "0018"));
      return runEvenly("restore", file, "--database", target);
    },
  };
}
