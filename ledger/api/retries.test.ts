import { afterAll, beforeAll, describe, expect, test } from "vitest";
import * as evenly from "../index.ts";
import { addExpense } from "../operations/add.ts";
import { eventsFile, expense, id } from "../testing/event-fixtures.ts";
import type { Ledger, Result, WriteOptions, WriteResult } from "../types.ts";
import { withLedgerDatabase } from "./result.ts";

const { add, addPeople, orThrow, pay } = evenly;

let ledger: Ledger;
beforeAll(async () => {
  ledger = orThrow(await evenly.open({ memory: true }));
});
afterAll(() => ledger.close());

const at = "2026-03-01T23:59:59.000Z";
const afterMidnight = "2026-03-02T00:00:01.000Z";
const toner = { title: "Toner", amount: "30 EUR", paid: "Ann", for: "Ann,Bea" };

/** Creates a group in which Bea owes Ann 15 EUR, and Cal and Dan owe nothing. */
async function createGroup(group: string): Promise<void> {
  const members = ["Ann", "Bea", "Cal", "Dan"];
  orThrow(await addPeople(ledger, { group, members }, { at, seed: `${group}: create` }));
  orThrow(await add(ledger, { group, ...toner }, { at, seed: `${group}: toner` }));
}

function countRows(): Promise<unknown> {
  const sql = `select (select count(*) from outbox) as events, (select count(*) from members) as members`;
  return withLedgerDatabase(ledger, async (database) => ({
    ok: true,
    value: await database.transaction("snapshot", (session) => session.query(sql)),
  }));
}

/** For each function that takes `WriteOptions`: an input, and a change that makes it another call. */
const calls = {
  addPeople: [{ members: ["Eve"] }, { members: ["Fay"] }],
  rename: [{ member: "Cal", to: "Kit" }, { to: "Lou" }],
  leave: [{ member: "Cal" }, { member: "Dan" }],
  add: [{ title: "Tea", amount: "8", paid: "Bea" }, { amount: "9" }],
  pay: [{ from: "Bea", to: "Ann", amount: "5" }, { amount: "6" }],
  forgive: [{ creditor: "Ann", debtor: "Bea", amount: "20" }, { amount: "6" }],
  settle: [{}, { by: "Bea" }],
  edit: [{ entry: "Toner", amount: "60" }, { amount: "70" }],
  remove: [{ entry: "Toner" }, { entry: "1" }],
  undo: [{}, { entry: "1" }],
} as const;

type Write = (ledger: Ledger, input: never, options: WriteOptions) => Promise<Result<WriteResult>>;

describe("retrying a library call", () => {
  test("the table covers every exported function that is not tested separately or read-only", () => {
    const others =
      "balances consume deliver handOver join log migrate open orThrow readEvents rebuild record settleUp verify why";
    expect(Object.keys(evenly).sort()).toEqual(
      [...Object.keys(calls), ...others.split(" ")].sort(),
    );
  });

  test.each(Object.keys(calls) as (keyof typeof calls)[])(
    "%s returns its first result after midnight and after a member joined, and rejects its seed with other input",
    async (name) => {
      const [input, change] = calls[name];
      const write: Write = Reflect.get(evenly, name);
      const group = `Group ${name}`;
      const call = (fields: object, time: string) =>
        write(ledger, fields as never, { at: time, seed: name });
      await createGroup(group);
      const first = orThrow(await call({ group, ...input }, at));
      orThrow(await addPeople(ledger, { group, members: ["Zoe"] }, { at, seed: `${group}: Zoe` }));
      const rows = await countRows();
      expect(orThrow(await call({ ...input, group }, afterMidnight))).toEqual(first);
      const refusal = { ok: false, problem: { code: "told_differently", place: "seed" } };
      expect(await call({ group, ...input, ...change }, at)).toMatchObject(refusal);
      const payment = { group, from: "Ann", to: "Bea", amount: "1" };
      expect(await pay(ledger, payment, { at, seed: name })).toMatchObject(refusal);
      expect(await countRows()).toEqual(rows);
    },
  );

  test("a preview and a failed call leave their seed unused", async () => {
    await createGroup("Unused");
    const [input, options] = [
      { group: "Unused", ...toner },
      { at, seed: "unused" },
    ];
    orThrow(await add(ledger, { ...input, amount: "1" }, { ...options, preview: true }));
    expect((await add(ledger, { ...input, paid: "Nobody" }, options)).ok).toBe(false);
    expect(orThrow(await add(ledger, input, options)).text).toContain("30.00 EUR");
  });

  test("a seed that an earlier release used for another function gives a problem", async () => {
    await createGroup("Older");
    const options = { at, seed: "older" };
    await withLedgerDatabase(ledger, (database) =>
      addExpense(database, { group: "Older", ...toner }, options),
    );
    expect(
      await pay(ledger, { group: "Older", from: "Bea", to: "Ann", amount: "1" }, options),
    ).toMatchObject({ problem: { code: "told_differently" } });
  });

  test("record and deliver write each event once, and deliver accepts a repeated seed", async () => {
    for (const digit of ["1", "2"]) {
      const batch = eventsFile(expense({ event: id(`e${digit}`), expense: id(digit), minor: 9n }));
      for (const [outcome, applied] of [
        ["recorded", 1],
        ["known", 0],
      ] as const) {
        expect(orThrow(await evenly.record(ledger, batch))).toMatchObject([{ outcome }]);
        expect(orThrow(await evenly.deliver(ledger, { at, seed: "relay" }))).toMatchObject({
          applied,
          parked: 0,
        });
      }
    }
  });

  test("stored results reach no consumer, and the ledger verifies", async () => {
    await createGroup("Consumed");
    const types: string[] = [];
    const count = await evenly.consume(ledger, { consumer: "mail", size: 7 }, async (events) => {
      types.push(...events.map(({ type }) => type));
    });
    expect(types).toContain("expense.created");
    expect(types).not.toContain("call.completed");
    expect(orThrow(count)).toBe(types.length);
    expect(orThrow(await evenly.verify(ledger)).findings).toEqual([]);
  });
});

test.each([
  ["2026-04-01T08:00:00+09:00", "2026-04-01"],
  ["2026-03-31T20:00:00.000-07:00", "2026-03-31"],
  ["2026-03-31T23:00:00.000Z", "2026-03-31"],
  ["Wed Apr 01 2026 05:00:00 GMT+0530 (India Standard Time)", "2026-04-01"],
])("an entry without a date that is written at %s is dated %s", async (time, day) => {
  const group = `Day ${time}`;
  await createGroup(group);
  const added = await add(ledger, { group, ...toner }, { at: time, seed: time });
  expect(orThrow(added).entries).toMatchObject([{ date: day }]);
});

test.each([
  ["seed", { at, seed: "" }],
  ["seed", { at }],
  ["at", { at: "2026-02-30T00:00:00Z", seed: "no such day" }],
  ["at", { at: new Date(at), seed: "a Date" }],
])("a write with an invalid %s is refused: %j", async (place, options) => {
  const input = { group: JSON.stringify(options), members: ["Ann"] };
  expect(await addPeople(ledger, input, options as WriteOptions)).toMatchObject({
    ok: false,
    problem: { code: "shape", place },
  });
});
