import { expect, test } from "vitest";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql}; create table counts as select account, 0 as n from accounts`;
const count = "update counts set n = n + 1 where account in (select account from admitted)";
const countOnTrigger = `create function count_change() returns trigger language plpgsql as $$
  begin update counts set n = n + 1 where account = new.account; return null; end $$;
create trigger count_change after update on accounts for each row execute function count_change()`;

test.for([
  ["a balance", "accounts", {}, ""],
  ["a write", "counts", { writesPer: "operation", writes: [count] }, ""],
  ["a trigger", "counts", { writesPer: "operation" }, countOnTrigger],
] as const)(
  "operations that are set aside for the row of %s leave the queue to others, up to their own limit",
  async ([, table, rules, setup]) => {
    const db = await createDatabase(`${schemaSql}; ${setup}`);
    const { submit, stats } = await db.open({ queueMax: 2, sources: [createRulesFile(rules)] });
    const holder = await db.connect();
    await holder.query(`begin; select from ${table} where account = 'ann' for update`);
    const submitAll = (source: string, ...ids: readonly string[]) =>
      collectOutcomes(ids.map((id) => submit(transfer(id, source, "cy", 1))));
    const waiting = submitAll("ann", "a", "b");
    await expect.poll(stats).toMatchObject({ queued: 0, setAside: 2 });
    const { oldestWaitMs } = stats();
    expect(await submitAll("bo", "c", "d", "e")).toEqual(["admitted", "admitted", "queue full"]);
    expect(await submitAll("ann", "f")).toEqual(["queue full"]);
    expect(stats().oldestWaitMs).toBeGreaterThan(oldestWaitMs);
    await holder.query("commit");
    expect(await waiting).toEqual(["admitted", "admitted"]);
    expect(await db.readBalances()).toEqual({ ann: "198", bo: "58", cy: "44" });
    expect(stats()).toMatchObject({ queued: 0, setAside: 0, errors: { "queue full": 2 } });
  },
);

test("an operation that waits for one that is set aside counts as set aside", async () => {
  const db = await createDatabase();
  const { submit, stats } = await db.open({ queueMax: 2 });
  const holder = await db.connect();
  await holder.query("begin; select from accounts where account = 'ann' for update");
  const funding = submit(transfer("funding", "ann", "bo", 200));
  await expect.poll(stats).toMatchObject({ setAside: 1 });
  const funded = submit(transfer("funded", "bo", "cy", 100));
  await expect.poll(stats).toMatchObject({ queued: 0, setAside: 2 });
  await expect(submit(transfer("late", "bo", "cy", 100))).rejects.toMatchObject({
    code: "queue full",
  });
  await holder.query("commit");
  expect(await collectOutcomes([funding, funded])).toEqual(["admitted", "admitted"]);
});

test("a waiting operation counts as set aside once the one that it waits for meets a lock", async () => {
  const db = await createDatabase(`${accountsTableSql}; insert into accounts values ('dee', 0)`);
  const { submit, stats } = await db.open();
  const holder = await db.connect();
  await holder.query("begin; select from accounts where account = 'ann' for update");
  // The repeated id keeps the funding in the queue while the last two operations are first decided.
  const submitted = collectOutcomes([
    submit(transfer("funding", "cy", "bo", 999)),
    submit(transfer("funding", "ann", "bo", 200)),
    submit(transfer("funded", "bo", "cy", 100)),
    submit(transfer("funded in turn", "cy", "dee", 140)),
  ]);
  await expect.poll(stats).toMatchObject({ queued: 0, setAside: 3 });
  await holder.query("commit");
  expect(await submitted).toEqual(["deferred", "admitted", "admitted", "admitted"]);
});

test("without a lock, repeated ids and short funds set nothing aside, and every operation gets a verdict", async () => {
  const db = await createDatabase();
  const { submit, stats } = await db.open();
  const keys = ["ann", "bo", "cy"];
  const operations = Array.from({ length: 24 }, (_, index) => {
    const [source = "", target = ""] = [keys[index % 3], keys[(index + 1) % 3]];
    const operation = transfer(`t${index}`, source, target, 1 + ((index * 67) % 250));
    return index % 4 === 0 ? [operation, operation] : [operation];
  }).flat();
  const setAsideCounts = new Set<number>();
  const outcomes = await collectOutcomes(
    operations.map((each) => submit(each).finally(() => setAsideCounts.add(stats().setAside))),
  );
  expect(new Set(outcomes)).toEqual(new Set(["admitted", "already applied", "deferred"]));
  expect(setAsideCounts).toEqual(new Set([0]));
});

test("stats counts each outcome once, and the commits of each path", async () => {
  const db = await createDatabase(
    `${accountsTableSql}; create table history (id text check (id <> 'bad'))`,
  );
  const writes = ["insert into history select operation_id from admitted"];
  const { submit, stats, close } = await db.open({ sources: [createRulesFile({ writes })] });
  const pay = (id: string, amount: number | string = 1, source = "ann") =>
    submit(transfer(id, source, "bo", amount));
  const before = stats();
  await pay("a");
  const controller = new AbortController();
  const submitted = collectOutcomes([
    ...[pay("a"), pay("b"), pay("large", 999), pay("negative", -1), pay("unknown", 1, "dee")],
    pay("malformed", "many"),
    submit(transfer("aborted", "ann", "bo", 1), { signal: controller.signal }),
  ]);
  expect(stats()).toMatchObject({ queued: 6, setAside: 0 });
  controller.abort();
  await submitted;
  await collectOutcomes([pay("bad"), pay("c")]);
  await close();
  await collectOutcomes([pay("late")]);
  expect(stats()).toEqual({
    queued: 0,
    setAside: 0,
    oldestWaitMs: 0,
    verdicts: { admitted: 3, "already applied": 1, deferred: 1, refused: 1, inconclusive: 1 },
    errors: { ...before.errors, operation: 2, aborted: 1, closed: 1 },
    commits: 3,
    diagnostics: { guardedCommits: 1, ordinaryCommits: 1, loopCommits: 1 },
  });
  expect(new Set(Object.values({ ...before.verdicts, ...before.errors }))).toEqual(new Set([0]));
});
