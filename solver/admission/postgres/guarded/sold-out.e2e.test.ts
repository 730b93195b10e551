import { expect, test } from "vitest";
import { loseFirstReply, openObservedTarget, settle } from "../commit/paths.testing.ts";
import { accountsTableSql, transfer, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

const drain = transfer("drain", "ann", "bo", 200);
const payment = transfer("payment", "ann", "bo", 5);
const deferred = expect.stringMatching(/^deferred/);

/** Opens a target that has emptied Ann's account, and has then deferred four batches. */
async function openSoldOut(options: Parameters<typeof openObservedTarget>[1] = {}) {
  const db = await createDatabase(
    `${accountsTableSql}; alter table accounts add credit int default 0`,
  );
  const { target, paths } = await openObservedTarget(db.url, options);
  await settle(target, [drain]);
  for (let batch = 0; batch < 4; batch += 1) await settle(target, [payment]);
  expect(paths.splice(0)).not.toContain("sold out");
  return { db, target, paths };
}

test("after four deferred batches, each takes only the sold-out check, and leaves its rows free and unchanged", async () => {
  const { db, target, paths } = await openSoldOut();
  const lockRows = () => db.sql("select xmin::text, * from accounts for update nowait");
  const before = await lockRows();
  for (let batch = 0; batch < 10; batch += 1) {
    expect(await settle(target, [payment])).toEqual([deferred]);
    expect(await lockRows()).toEqual(before);
  }
  expect(paths).toEqual(Array(10).fill("sold out"));
});

test.for([
  ["a retry", drain, "already applied"],
  ["a reused id", { ...payment, id: drain.id }, "refused"],
  ["an unknown key", transfer("a", "ann", "nobody", 5), "inconclusive"],
  ["an operation that fits", transfer("a", "bo", "cy", 5), "admitted"],
] as const)(
  "the sold-out check leaves a batch with %s to the transaction",
  async ([, operation, verdict]) => {
    const { target, paths } = await openSoldOut();
    expect(await settle(target, [payment, operation])).toEqual([
      deferred,
      expect.stringMatching(`^${verdict}`),
    ]);
    await settle(target, [payment]);
    expect(paths.lastIndexOf("sold out")).toBe(0);
  },
);

test.for([
  ["a deposit", "update accounts set balance = 200 where account = 'ann'", "admitted"],
  [
    "the commit of the same id",
    "insert into yichus_applied_accounts_balance select 'again', operation, input from yichus_applied_accounts_balance",
    "already applied",
  ],
  [
    "a lost connection",
    "select pg_terminate_backend(pid) from pg_locks where pg_backend_pid() = any(pg_blocking_pids(pid)) and not granted",
    "deferred",
  ],
] as const)(
  "a sold-out check that waits for its row gives the right verdict after %s",
  async ([, change, verdict]) => {
    const { db, target, paths } = await openSoldOut();
    const other = await db.connect();
    await other.query("begin; select from accounts for update");
    const outcomes = settle(target, [{ ...drain, id: "again" }]);
    await db.waitUntilBlocked();
    await other.query(`${change}; commit`);
    expect(await outcomes).toEqual([expect.stringMatching(`^${verdict}`)]);
    expect(paths[0]).toBe("sold out");
  },
);

test("a sold-out check that times out on a lock keeps the batch, and does not wait again", async () => {
  const { db, target, paths } = await openSoldOut({ lockWaitMs: 20 });
  const other = await db.connect();
  await other.query("begin; select from accounts for update");
  expect(await settle(target, [payment])).toEqual(["still queued"]);
  await other.query("commit");
  expect(await settle(target, [payment])).toEqual([deferred]);
  expect(paths).toEqual(["sold out", "sold out"]);
});

test.for([
  ['an "after" limit', { limits: { floor: { atLeast: { sql: "-credit" }, check: "after" } } }],
  ["a condition on the input", { conditions: { named: { sql: "input ->> 'target' <> ''" } } }],
  ["an advancing clock", { conditions: { open: { sql: "clock_timestamp() is not null" } } }],
  ["a subquery", { conditions: { any: { sql: "exists (select from accounts o)" } } }],
] as const)("rules with %s get no sold-out check", async ([, rules]) => {
  const { target, paths } = await openSoldOut({ rules });
  expect(await settle(target, [payment])).toEqual([deferred]);
  expect(paths).not.toContain("sold out");
});

test("a commit in doubt is recovered without a sold-out check", async () => {
  const { target, paths } = await openSoldOut({ interceptCommit: loseFirstReply() });
  Object.assign(target.guardedWriter ?? {}, { loopedBatches: 1 });
  const batch = ["a", "b"].map((id) => transfer(id, "cy", "bo", 20));
  expect(await settle(target, batch)).toEqual(["already applied", "already applied"]);
  expect(paths).toEqual(["transaction", "loop", "transaction"]);
});
