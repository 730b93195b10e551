import { randomUUID } from "node:crypto";
import type pg from "pg";
import { expect, test } from "vitest";
import * as evenly from "../index.ts";
import { now, useServerLedgers } from "../testing/server-ledgers.testing.ts";

// Counts the rows that each request reads, with PostgreSQL's own counters, because a lost index changes no result.

const { orThrow } = evenly;
const { setUp } = await useServerLedgers();

const [group, ann, bea, cy] = [randomUUID(), randomUUID(), randomUUID(), randomUUID()];
const people = Object.entries({ Ann: ann, Bea: bea, Cy: cy }).map(([name, id]) => ({ id, name }));
const tea = { group, title: "Tea", amount: "10 EUR", paid: "Ann", for: "Bea" };
const repayment = { group, from: "Bea", to: "Ann", amount: "1 EUR" };

type Requests = Record<string, (ledger: evenly.Ledger) => Promise<evenly.Result<unknown>>>;

/** Entry 3 is an edited expense, 6 an edited payment, and 8 a removal. */
const boundedRequests: Requests = {
  firstPage: (on) => evenly.entries(on, { group }),
  latePage: (on) => evenly.entries(on, { group, after: "30" }),
  oneEntry: (on) => evenly.entries(on, { group, only: [6] }),
  oneMember: (on) => evenly.members(on, { member: ann }),
  members: (on) => evenly.members(on, { group }),
  balances: (on) => evenly.balances(on, { group }),
  undoEdit: (on) => evenly.undo(on, { group, entry: "3" }, now()),
  undoPayment: (on) => evenly.undo(on, { group, entry: "6" }, now()),
  restore: (on) => evenly.undo(on, { group, entry: "8" }, now()),
  add: (on) => evenly.add(on, tea, now()),
  addByName: (on) => evenly.add(on, { ...tea, group: "Trip" }, now()),
  balancesByName: (on) => evenly.balances(on, { group: "Trip" }),
  edit: (on) => evenly.edit(on, { group, entry: "3", amount: "5 EUR" }, now()),
  settle: (on) => evenly.settle(on, { group }, now()),
  addPeople: (on) => evenly.addPeople(on, { group, members: ["Di"] }, now()),
  declare: (on) => evenly.record(on, { groups: [{ id: group, name: "Trip", members: people }] }),
  rename: (on) => evenly.rename(on, { group, to: "Tour" }, now()),
  leave: (on) => evenly.leave(on, { group, member: "Cy" }, now()),
};

const wholeGroupRequests: Requests = {
  log: (on) => evenly.log(on, { group }),
  why: (on) => evenly.why(on, { group, member: "Ann" }),
  pastBalances: (on) => evenly.balances(on, { group, asOf: "2026-12-01" }),
  undoLast: (on) => evenly.undo(on, { group }, now()),
  editByTitle: (on) => evenly.edit(on, { group, entry: "Tea", amount: "5 EUR" }, now()),
};

test("no request grows with other groups, and only those of a whole history grow with their own", async () => {
  const { ledger, client } = await setUp();
  orThrow(await evenly.record(ledger, { groups: [{ id: group, name: "Trip", members: people }] }));
  orThrow(await evenly.add(ledger, tea, now()));
  orThrow(await evenly.edit(ledger, { group, entry: "1", amount: "12 EUR" }, now()));
  orThrow(await evenly.pay(ledger, repayment, now()));
  orThrow(await evenly.edit(ledger, { group, entry: "4", amount: "2 EUR" }, now()));
  orThrow(await evenly.pay(ledger, repayment, now()));
  orThrow(await evenly.remove(ledger, { group, entry: "7" }, now()));
  const grow = async (otherGroups: number, ownEntries: number) => {
    await fill(ledger, otherGroups, ownEntries);
    await client.query("vacuum analyze");
  };

  const allRequests = { ...boundedRequests, ...wholeGroupRequests };
  await grow(200, 50);
  const inSmallLedger = await countRowsRead(client, allRequests);
  await grow(1800, 0);
  const inLargeLedger = await countRowsRead(client, allRequests);
  await grow(0, 450);
  const inLargeGroup = await countRowsRead(client, boundedRequests);
  // An application that never calls `deliver` has no checkpoint, so `leave` checks each of the group's events.
  await client.query("delete from relay_checkpoints");
  const { leave } = await countRowsRead(client, boundedRequests);
  expect.soft(leave).toBeLessThan(3 * 500);
  expectNoGrowth(inSmallLedger, inLargeLedger);
  expectNoGrowth(inLargeLedger, inLargeGroup);
  // The planner rightly scans the tables of the small ledger, which could hide a scan of the large one's 2,000 groups.
  for (const [name, rows] of Object.entries(inLargeLedger))
    expect.soft(rows, name).toBeLessThan(500);
});

/** Allows for another plan, but not for a count that follows the tenfold size. */
function expectNoGrowth(before: Record<string, number>, after: Record<string, number>): void {
  for (const [name, rows] of Object.entries(after)) {
    expect.soft(rows, name).toBeGreaterThan(0);
    expect.soft(rows, name).toBeLessThanOrEqual(2 * (before[name] ?? 0));
  }
}

/** Adds groups with one expense each, and expenses to the measured group. */
async function fill(ledger: evenly.Ledger, otherGroups: number, ownEntries: number): Promise<void> {
  const groups = Array.from({ length: otherGroups }, (_, index) => ({
    id: randomUUID(),
    name: `Other ${index}`,
    members: ["Dev", "Eli"].map((name) => ({ id: randomUUID(), name })),
  }));
  const own = Array.from({ length: ownEntries }, () => ({ id: group, members: people }));
  const events = [...groups, ...own].map(
    ({ id, members: [payer, sharer] }): evenly.Event => ({
      type: "expense.created",
      id: randomUUID(),
      at: now().at,
      group: id,
      expense: randomUUID(),
      version: 1,
      date: "2026-03-01",
      title: "Bread",
      total: { currency: "EUR", minor: 100n },
      paidBy: [{ member: payer?.id ?? "", minor: 100n }],
      split: { mode: "equal", among: [sharer?.id ?? ""] },
    }),
  );
  orThrow(await evenly.record(ledger, { groups, events }));
  let applied = 0;
  const deliver = async () => (applied += orThrow(await evenly.deliver(ledger, now())).applied);
  await expect.poll(deliver).toBe(events.length);
}

/** Runs each request in a transaction that is rolled back, and counts the rows that its table and index scans return. */
async function countRowsRead(client: pg.Client, requests: Requests) {
  const readCounter = async () => {
    const { rows } =
      await client.query(`select sum(pg_stat_get_xact_tuples_returned(oid))::integer as rows
      from pg_class where relnamespace = 'public'::regnamespace`);
    return Number(rows[0].rows);
  };
  const counts: Record<string, number> = {};
  for (const [name, request] of Object.entries(requests)) {
    await client.query("begin");
    const before = await readCounter();
    orThrow(await request(await evenly.join(client)));
    counts[name] = (await readCounter()) - before;
    await client.query("rollback");
  }
  return counts;
}
