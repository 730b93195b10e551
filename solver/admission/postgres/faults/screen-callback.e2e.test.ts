import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import { accountsTableSql, collectOutcomes, transfer, useTestServer } from "../database.testing.ts";
import type { WriteCallback } from "../index.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `${accountsTableSql};
create table shops (account text primary key, taken int default 0); insert into shops select account from accounts;
create table sales (account text references shops initially deferred)`;
const take = "update shops set taken = taken + 1 where account = $1";
const lock = (account: string) =>
  `begin; select from shops where account = '${account}' for update`;

test.for([
  ["an update", [take]],
  ["an update in its own transaction", ["begin", take, "commit"]],
  ["a deferred foreign key", ["insert into sales values ($1)"]],
] as const)(
  "while %s of the callback is blocked, a further operation on that row is set aside without waiting",
  async ([, texts]) => {
    const db = await createDatabase(schemaSql);
    const firstWaits = new Map<string, unknown>();
    const write: WriteCallback = async (operations, { query }) => {
      const { rows } = await query("show lock_timeout");
      for (const { id } of operations.filter((each) => !firstWaits.has(each.id)))
        firstWaits.set(id, rows[0]?.["lock_timeout"]);
      for (const { id, legs } of operations) {
        if (id === "bad") throw new Error("no");
        for (const text of texts) await query(text, text.includes("$1") ? [legs[1]?.key] : []);
      }
    };
    const { submit } = await db.open({ write });
    const holder = await db.connect();
    await holder.query(lock("cy"));
    const pay = (id: string, shop: string) => submit(transfer(id, "ann", shop, 1));
    const blocked = [pay("first", "cy")];
    await pay("a", "bo");
    const others = [pay("bad", "bo"), pay("b", "bo")];
    blocked.push(pay("further", "cy"));
    expect(await collectOutcomes([...others, pay("c", "bo")])).toEqual([
      "operation",
      "admitted",
      "admitted",
    ]);
    await holder.query("commit");
    expect(await collectOutcomes(blocked)).toEqual(["admitted", "admitted"]);
    expect([firstWaits.get("first"), firstWaits.get("further")]).toEqual(["0", "1ms"]);
    expect(await db.readBalances()).toEqual({ ann: "195", bo: "63", cy: "42" });
    const total = "select (select sum(taken) from shops) + (select count(*) from sales)";
    expect(await db.sql(total)).toEqual([["5"]]);
  },
);

test("a slow callback is tried for some of the blocked operations in each retry, and in the end for all", async () => {
  const db = await createDatabase(schemaSql);
  let isSlow = false;
  const calls: string[] = [];
  const write: WriteCallback = async (operations, { query }) => {
    if (isSlow) calls.push(operations.map(({ id }) => id).join());
    // One call uses up the time that a screening has for the operations that were blocked before.
    if (isSlow && operations.length === 1) await setTimeout(250);
    for (const { legs } of operations) await query(take, [legs[1]?.key]);
  };
  const { submit } = await db.open({ write });
  const [first, second] = [await db.connect(), await db.connect()];
  await first.query(lock("cy"));
  await second.query(lock("bo"));
  const [cy, bo] = ["cy", "bo"].map((shop) => submit(transfer(shop, "ann", shop, 1)));
  await submit(transfer("free", "bo", "ann", 1));
  isSlow = true;
  await second.query("commit");
  expect(await bo).toMatchObject({ verdict: "admitted" });
  expect(calls.join(" ")).not.toContain(" cy bo");
  await first.query("commit");
  expect(await cy).toMatchObject({ verdict: "admitted" });
});
