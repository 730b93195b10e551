import { randomUUID } from "node:crypto";
import type { Event } from "evenly";
import pg from "pg";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { commandsOn, importEvenly } from "./ledger-commands.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

const [group, ann, bea, expense] = [randomUUID(), randomUUID(), randomUUID(), randomUUID()];
const at = "2026-10-03T10:00:00.000Z";
const now = () => ({ at, seed: randomUUID() });

test("record accepts a retry of an SQL expense under a new id after its edit and its removal", async () => {
  const { evenly, ledger, insert, deliver, expectIntact } = await setUp();
  const record = async (event: Event) =>
    evenly.orThrow(await evenly.record(ledger, { events: [event] }))[0]?.outcome;
  await insert(createBill(1));
  await deliver();
  evenly.orThrow(await evenly.edit(ledger, { group, entry: "Tea", amount: "6" }, now()));
  expect(await record(createBill(1))).toMatch(/known|recorded/);
  evenly.orThrow(await evenly.remove(ledger, { group, entry: "Tea" }, now()));
  expect(await record(createBill(1))).toMatch(/known|recorded/);
  await deliver();
  await expectIntact(0n);
});

test("a payload that is sent again in a new row before its delivery is applied once, and not parked", async () => {
  const { insert, deliver, expectIntact } = await setUp();
  for (const event of [createBill(2), createBill(1)]) {
    await insert(event);
    await insert(event, randomUUID());
    expect(await deliver()).toMatchObject({ parked: 0 });
  }
  await expectIntact(200n);
});

test("a parked payload that is sent again in a new row is retried", async () => {
  const { client, insert, deliver, expectIntact } = await setUp();
  const pay = (from: string, to: string, minor: bigint): Event => ({
    type: "settlement.recorded",
    id: randomUUID(),
    at,
    group,
    settlement: randomUUID(),
    date: "2026-10-03",
    from,
    to,
    amount: { currency: "EUR", minor },
  });
  const large = 9n * 10n ** 18n;
  const overflowing = pay(ann, bea, large);
  for (const event of [pay(ann, bea, large), overflowing]) await insert(event);
  await insert(overflowing, randomUUID());
  await insert(pay(bea, ann, large));
  await deliver();
  expect((await client.query("table parked_events")).rowCount).toBe(1);
  await insert(overflowing, randomUUID());
  expect(await deliver()).toMatchObject({ applied: 1, parked: 0 });
  await expectIntact(large);
});

test("parked retry also releases the duplicate that apply of 0.14.0 parked without an outbox row", async () => {
  const { client, insert, deliver, run, expectIntact } = await setUp();
  await insert(createBill(1));
  await deliver();
  const original = createBill(2);
  await insert(original);
  for (const event of [original, createBill(2)]) {
    await client.query(
      `insert into parked_events (event_id, group_id, subject, event_type, payload, reason, since)
       values ($1, $2, $3, $4, $5, 'predecessor_missing', now())`,
      [event.id, group, `expense:${expense}`, event.type, encode(event)],
    );
  }
  run(`parked retry ${original.id}`);
  await expectIntact(200n);
});

test("status does not scan the outbox for each consumer that is up to date", async () => {
  const { evenly, ledger, client, run } = await setUp();
  const size = 3000;
  await client.query(
    `insert into outbox (event_id, group_id, event_type, payload)
     select lpad(n::text, 32, '0')::uuid, $1, 'file.imported', '{}' from generate_series(1, $2) as n`,
    [group, size],
  );
  for (const consumer of ["mail", "search", "audit"])
    evenly.orThrow(await evenly.consume(ledger, { consumer, size: 1000 }, async () => {}));
  await ledger.close();
  await client.query("analyze; select pg_stat_force_next_flush()");
  const countReadRows = async () => {
    // A connection reports its statistics when it ends.
    const others = `select from pg_stat_activity
      where datname = current_database() and backend_type = 'client backend' and pid <> pg_backend_pid()`;
    while ((await client.query(others)).rowCount) await client.query("select pg_sleep(0.02)");
    const { rows } = await client.query(
      "select seq_tup_read + idx_tup_fetch as count from pg_stat_user_tables where relname = 'outbox'",
    );
    return Number(rows[0].count);
  };
  const before = await countReadRows();
  run("status --alert-after 3600000");
  // As in 0.14.0, the lag of a relay that never ran takes one scan, and the check of the transaction ids can take another.
  expect((await countReadRows()) - before).toBeLessThan(3 * size);
});

/** Returns a version of one expense under a new event id. Bea owes Ann one euro per version. */
function createBill(version: number): Event {
  const minor = BigInt(version) * 100n;
  return {
    ...(version === 1
      ? { type: "expense.created", version }
      : { type: "expense.amended", version }),
    id: randomUUID(),
    at,
    group,
    expense,
    date: "2026-10-03",
    title: "Tea",
    total: { currency: "EUR", minor },
    paidBy: [{ member: ann, minor }],
    split: { mode: "equal", among: [bea] },
  };
}

function encode(event: Event): string {
  return JSON.stringify(event, (_, value) => (typeof value === "bigint" ? String(value) : value));
}

async function setUp() {
  const { url, psql } = server;
  psql("drop schema public cascade; create schema public; grant usage on schema public to public");
  const evenly = await importEvenly(installed);
  const { orThrow } = evenly;
  orThrow(await evenly.migrate({ server: url }));
  const ledger = orThrow(await evenly.open({ server: url }));
  onTestFinished(() => ledger.close());
  const client = new pg.Client(url);
  await client.connect();
  onTestFinished(() => client.end());
  const members = [
    { id: ann, name: "Ann" },
    { id: bea, name: "Bea" },
  ];
  orThrow(await evenly.record(ledger, { groups: [{ id: group, name: "Flat", members }] }));
  return {
    evenly,
    ledger,
    client,
    run: commandsOn(installed, ["--database", url]),
    insert: (event: Event, row = event.id) =>
      client.query("insert into outbox values ($1, $2, $3, $4)", [
        row,
        group,
        event.type,
        encode(event),
      ]),
    deliver: async () => orThrow(await evenly.deliver(ledger, now())),
    expectIntact: async (credit: bigint) => {
      const balances = orThrow(await evenly.balances(ledger));
      expect(balances.find(({ name }) => name === "Ann")?.minor).toBe(credit);
      expect(orThrow(await evenly.verify(ledger)).findings).toEqual([]);
    },
  };
}
