import { setTimeout } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { accountsTableSql, collectOutcomes, transfer, useTestServer } from "../database.testing.ts";

const { admin, createDatabase } = await useTestServer();

type Database = Awaited<ReturnType<typeof createDatabase>>;

const update = "update accounts set balance = balance + 1 where account = 'cy'";
const keepAnn = "begin; update accounts set note = 'held' where account = 'ann'";

/** Repeats a statement on several connections until the test ends. */
async function keepRunning(db: Database, connectionCount: number, text: string) {
  const clients = await Promise.all(Array.from({ length: connectionCount }, db.connect));
  const progress = { count: 0, isStopped: false };
  const loops = clients.map(async (client) => {
    for (; !progress.isStopped; progress.count += 1) await client.query(text);
  });
  onTestFinished(async () => {
    progress.isStopped = true;
    await Promise.all(loops);
  });
  await expect.poll(() => progress.count).toBeGreaterThan(0);
}

/** Lets four writers take turns on the row `cy`, for 60 ms each. */
function keepBusy(db: Database, end = "commit") {
  return keepRunning(db, 4, `begin; ${update}; select pg_sleep(0.06); ${end}`);
}

/** Records the `lock_timeout` of each transaction that tries to lock a row, even if it gives up. */
async function recordWaits(db: Database, account = "ann") {
  await db.sql(`create sequence longest_wait; create sequence tries;
    alter table accounts enable row level security, force row level security;
    create function record_wait() returns boolean language sql as $$
      select setval('longest_wait', greatest(last_value, setting::int)) + nextval('tries') > 0
      from longest_wait, pg_settings where name = 'lock_timeout' $$;
    create policy reads on accounts for select using (true);
    create policy updates on accounts for update using (account <> '${account}' or record_wait())`);
  const read = async (name: string) => Number(await db.sql(`select last_value from ${name}`));
  return { readLongest: () => read("longest_wait"), countTries: () => read("tries") };
}

test.for([
  ["update", "commit"],
  ["roll back an update of", "rollback"],
])("with lockWaitMs 1, an operation gets a row while others %s it in turn", async ([, end]) => {
  const db = await createDatabase();
  const { submit, stats } = await db.open({ lockWaitMs: 1 });
  await keepBusy(db, end);
  const outcomes = collectOutcomes([submit(transfer("a", "cy", "bo", 1))]);
  await expect.poll(stats).toMatchObject({ queued: 0, setAside: 0 });
  expect(await outcomes).toEqual(["admitted"]);
});

test("a role that may select only two columns gets a busy row too", async () => {
  const db = await createDatabase();
  await admin.query(`revoke select on ${db.role}.accounts from ${db.role};
    grant select (account, balance) on ${db.role}.accounts to ${db.role}`);
  const { submit, stats } = await db.open({ lockWaitMs: 1 });
  await keepBusy(db);
  const outcomes = collectOutcomes([submit(transfer("a", "cy", "bo", 1))]);
  await expect.poll(stats).toMatchObject({ queued: 0, setAside: 0 });
  expect(await outcomes).toEqual(["admitted"]);
});

test("an operation on a busy row waits at most 200 ms at a time, and is not held up by one on a kept row", async () => {
  const db = await createDatabase();
  const { readLongest } = await recordWaits(db, "bo");
  const { submit, stats } = await db.open({ lockWaitMs: 1, write: () => undefined });
  const holder = await db.connect();
  await holder.query(keepAnn);
  await keepBusy(db);
  const submitted = [transfer("kept", "ann", "bo", 1), transfer("busy", "cy", "bo", 1)].map(submit);
  await expect.poll(stats).toMatchObject({ verdicts: { admitted: 1 }, setAside: 1 });
  // Rarely, a short wait finds the busy row free.
  expect(await readLongest()).toBeOneOf([200, 1]);
  await db.sql("select setval('longest_wait', 1)");
  await holder.query("commit");
  expect(await collectOutcomes(submitted)).toEqual(["admitted", "admitted"]);
  expect(await readLongest()).toBe(1);
});

test("a row that one transaction keeps gets only short waits, although foreign keys change its xmax and another row is busy", async () => {
  const db = await createDatabase(
    `${accountsTableSql}; create table orders (account text references accounts)`,
  );
  const { readLongest, countTries } = await recordWaits(db);
  const { submit, stats } = await db.open({ lockWaitMs: 20 });
  const holder = await db.connect();
  await holder.query(keepAnn);
  await keepRunning(db, 1, "insert into orders values ('ann'); select pg_sleep(0.01)");
  await keepBusy(db);
  const outcomes = collectOutcomes([submit(transfer("both", "ann", "cy", 1))]);
  await expect.poll(stats).toMatchObject({ setAside: 1 });
  // The probes take at least a second, which includes a retry.
  const tries = await countTries();
  await expect.poll(countTries).toBeGreaterThan(tries + 50);
  expect(await readLongest()).toBe(20);
  await holder.query("commit");
  expect(await outcomes).toEqual(["admitted"]);
});

test("six admitters with a short lockWaitMs all keep getting one row", async () => {
  const db = await createDatabase();
  await db.sql("update accounts set balance = 1000000 where account = 'ann'");
  const admitters = [];
  for (let count = 0; count < 6; count += 1)
    admitters.push(await db.open({ lockWaitMs: 1, write: () => setTimeout(60) }));
  const counts = admitters.map(() => 0);
  // Each goes on until the slowest has had its turns, so the row stays busy.
  const payAll = admitters.map(async ({ submit }, index) => {
    for (let count = 1; Math.min(...counts) < 2; count += 1) {
      await submit(transfer(`${index}-${count}`, "ann", "bo", 1));
      counts[index] = count;
    }
  });
  await Promise.all(payAll);
  const total = counts.reduce((sum, count) => sum + count);
  expect(await db.readBalances()).toMatchObject({ bo: String(60 + total) });
});
