import fc from "fast-check";
import { expect, test } from "vitest";
import { includesNightly } from "../../../../tests/support/nightly.ts";
import { assertAsyncProperty } from "../../../../tests/support/property.ts";
import { openObservedTarget, settle } from "../commit/paths.testing.ts";
import { transfer, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `
create table accounts (account text primary key, balance int, held int, lock_version int);
create table history (position serial, ordinal int, account text, value int check (value <> 1));
create function hold() returns trigger language plpgsql as $$
  begin update accounts set held = held + 2 where account = new.account; return null; end $$`;
const resetSql = `delete from accounts; delete from history; delete from yichus_applied_accounts_balance;
insert into accounts values ('ann', 14, 0), ('bo', 9, 2), ('c''y', 6, 4)`;
const deferredTriggerSql =
  "create constraint trigger hold after insert on history initially deferred for each row execute function hold()";

const others =
  "(select 20 - sum(balance + held) from accounts o where o.account <> accounts.account and o.account <> 'bo')";
const shared = { atLeast: { sql: others } };
const history =
  "insert into history (ordinal, account, value) select ordinal, account, balance_after from admitted";
const copy =
  "insert into history (ordinal, account, value) select ordinal, account, balance from admitted join accounts using (account) order by leg";
const hold =
  "update accounts set held = held + 2 where account in (select account from admitted where delta < 0)";

// biome-ignore format: one case per line.
test.for([
  ["a shared limit", { limits: { shared } }, ""],
  ["a shared limit that is checked before", { limits: { shared: { ...shared, check: "before" } }, writes: [history] }, ""],
  ["a shared limit and a fixed one", { limits: { shared, cap: { atMost: 16, except: ["c'y"] } }, writes: [copy] }, ""],
  ["a limit that a write moves", { limits: { held: { atLeast: { sql: "held" } } }, writes: [hold] }, ""],
  ["a limit that a deferred trigger moves", { limits: { held: { atLeast: { sql: "held" }, check: "after" } }, writes: [history] }, deferredTriggerSql],
  ["a condition that a write changes", { conditions: { free: { sql: "held < 5", on: "takes" } }, writes: [hold] }, ""],
] as const)("with %s, the loop gives the same verdicts and rows as steps one at a time", async ([, rules, setup]) => {
  const db = await createDatabase(`${schemaSql}; ${setup}`);
  const { target, paths } = await openObservedTarget(db.url, { rules: { ...rules, writesPer: "operation" } });
  const { guardedWriter } = target;
  if (guardedWriter === undefined) throw new Error("JSON rules have no guarded writer");
  const run = async (batch: readonly ReturnType<typeof transfer>[], isGuarded: boolean, cautiousBatches = 0) => {
    await db.sql(resetSql);
    paths.length = 0;
    guardedWriter.skips = { remaining: 0, next: 0 };
    guardedWriter.cautiousBatches = cautiousBatches;
    return [
      await settle(isGuarded ? target : { ...target, guardedWriter: undefined }, batch),
      await db.sql("select * from accounts order by account"),
      await db.sql("select ordinal, account, value from history order by position"),
    ];
  };
  const key = fc.constantFrom("ann", "bo", "c'y");
  const move = fc.tuple(key, key, fc.constantFrom(1, 1, 1, 1, 2, 2, 3, 4, 6, 50, 0));
  let hasResumed = false;
  await assertAsyncProperty(
    fc.asyncProperty(fc.array(move, { minLength: 2, maxLength: 20, size: "max" }), fc.nat(1), async (moves, cautiousBatches) => {
      const batch = moves.map((each, index) => transfer(`t${index}`, ...each));
      const expected = await run(batch, false);
      expect(await run(batch, true, cautiousBatches)).toEqual(expected);
      hasResumed ||= paths.join().includes("loop,loop");
    }),
    {
      numRuns: includesNightly ? 90 : 30,
      assertCoverage: () => expect(hasResumed).toBe(true),
    },
  );
});
