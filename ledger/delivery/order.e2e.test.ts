import { expect, onTestFinished, test } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
import { deliver, open, orThrow, verify } from "../index.ts";
import {
  consumeWhile,
  findOvertaking,
  runWriters,
  setUpStress,
  type WrittenEvent,
} from "../testing/order-stress.testing.ts";
import {
  connect,
  createLedgerAt,
  now,
  useServerLedgers,
  waitForBlockedCalls,
} from "../testing/server-ledgers.testing.ts";

// An event arrives after every event that its writer could see, and none is skipped.

const { server } = await useServerLedgers();

const testSeed = process.env["TEST_SEED"] ?? "7";

test.for([
  { seed: 1, transactions: 30 },
  ...nightly({ seed: 2, transactions: 200 }, { seed: 3, transactions: 200 }),
])(
  "a failing consumer and the relay get the events of concurrent writers once and in order (seed $seed)",
  async ({ seed, transactions }) => {
    const { url, ledger, owner } = await setUp();
    const writing = runWriters(url, `${testSeed}.${seed}`, transactions);
    const [written, received] = await Promise.all([writing, consumeWhile(ledger, writing)]);
    expect(new Set(written.map(({ writer }) => writer)).size).toBe(4);
    expectEachOnce(written, received);
    expect(findOvertaking(written, received)).toEqual([]);

    expect(orThrow(await deliver(ledger, now()))).toMatchObject({ waiting: 0, parked: 0 });
    const { rows } = await owner.query(
      "select payload ->> 'title' as label from journals join outbox using (event_id) order by sequence",
    );
    const logged = rows.map(({ label }) => label);
    expectEachOnce(written, logged);
    // `add` appends its journal at once, without the relay.
    const relayed = written.filter(({ writer }) => writer !== "add");
    for (const events of Map.groupBy(relayed, ({ group }) => group).values())
      expect(findOvertaking(events, logged)).toEqual([]);
    expect(orThrow(await verify(ledger)).findings).toEqual([]);
  },
);

test("an event whose statement waits for a lock arrives after those that were committed during the wait", async () => {
  const { url, ledger, owner } = await setUp();
  const [holder, waiter] = [await connect(url), await connect(url)];
  const editBills = (title: string) => `
    with edited as (update bills set edits = edits + 1 returning 1)
    insert into outbox (event_id, group_id, event_type, payload)
    select gen_random_uuid(), gen_random_uuid(), 'bill.edited', '{"title": "${title}"}' from edited limit 1`;
  await waiter.query("begin; insert into requests values ('waiter')");
  await holder.query(`begin; ${editBills("first")}`);
  const waiting = waiter.query(editBills("second"));
  await waitForBlockedCalls(owner);
  await holder.query("commit");
  await waiting;
  await waiter.query("commit");
  expect(await consumeWhile(ledger, waiting)).toEqual(["first", "second"]);
});

test("a bulk insert reads the uncommitted events of a newer transaction at most once", async () => {
  const url = server.url("shop", await createLedgerAt(server, "0019"));
  const [older, newer] = [await connect(url), await connect(url)];
  const insert = `insert into outbox (event_id, group_id, event_type, payload)
    select gen_random_uuid(), gen_random_uuid(), 'bill.edited', '{}' from generate_series(1, 50)`;
  await older.query("begin; select pg_current_xact_id()");
  await newer.query(`begin; ${insert}`);
  await older.query(insert);
  await older.query(insert);
  const { rows } = await older.query(
    "select pg_stat_get_xact_tuples_returned('outbox_by_position'::regclass)::integer as count",
  );
  expect(rows[0].count).toBeLessThan(100);
});

async function setUp() {
  const name = await createLedgerAt(server, "0018");
  const url = server.url("shop", name);
  const ownerUrl = server.url("postgres", name);
  const ledger = orThrow(await open({ server: url, exactNames: true }));
  onTestFinished(ledger.close);
  const owner = await connect(ownerUrl);
  await setUpStress(ledger, owner);
  return { url, ledger, owner };
}

function expectEachOnce(written: readonly WrittenEvent[], labels: readonly string[]): void {
  expect(labels.toSorted()).toEqual(written.map(({ label }) => label).sort());
}
