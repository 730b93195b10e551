import { describe, expect, test } from "vitest";
import { accountsTableSql, createRulesFile, transfer, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

const insert = "insert into history select account from admitted";
const derived = "int generated always as (100 - balance) stored";
const payment = transfer("t", "ann", "bo", 30);

describe.for([
  ["guarded writes", [insert]],
  ["transactions", [insert, "select"]],
] as const)("after a migration, an admitter that uses %s", ([, writes]) => {
  async function openAndAlter(change: string, setup = "") {
    const db = await createDatabase(`${accountsTableSql}; create table history (account text);
      alter table accounts add cap int default 500, alter account type varchar(3); ${setup}`);
    const limits = { cap: { atMost: { sql: "cap" }, check: "after" } };
    const { submit } = await db.open({
      sources: [createRulesFile({ limits, writes, newKeys: 0 })],
    });
    await submit(transfer("first", "bo", "ann", 30));
    await db.sql(`alter table accounts ${change}`);
    return { db, submit };
  }

  test.for([
    ["added", `drop cap, add cap ${derived}`, ""],
    [
      "renamed",
      "rename cap to old; alter table accounts rename room to cap",
      `alter table accounts add room ${derived}`,
    ],
  ] as const)(
    "refuses a bound from the balance in the %s column, until that is undone",
    async ([, change, setup]) => {
      const { db, submit } = await openAndAlter(change, setup);
      await expect(submit(payment)).rejects.toThrow('The limit "cap" reads "balance" or "cap"');
      expect(await db.readBalances()).toMatchObject({ bo: "30" });
      await db.sql("alter table accounts alter cap drop expression");
      expect(await submit(payment)).toMatchObject({ verdict: "admitted" });
    },
  );

  test("increments a new version column", async () => {
    const { db, submit } = await openAndAlter("add lock_version int default 0");
    for (const id of ["a", "b", "c"]) await submit({ ...payment, id });
    expect(await db.sql("select lock_version from accounts order by account")).toEqual([
      [3],
      [3],
      [0],
    ]);
  });

  test("accepts a key that fits the widened column", async () => {
    const { db, submit } = await openAndAlter("alter account type text");
    await submit(transfer("t", "ann", "dorothy", 1));
    expect(
      await db.sql(
        "select balance from accounts join history using (account) where account = 'dorothy'",
      ),
    ).toEqual([["1"]]);
  });

  test("recovers from a statement that the new key type has made invalid", async () => {
    const { submit } = await openAndAlter("alter account type int using ascii(account)");
    const submitted = transfer("t", "97", "98", 1);
    expect(await submit(submitted).catch(() => submit(submitted))).toMatchObject({
      verdict: "admitted",
    });
  });
});

test("the refusal of a write to a table with a rewrite rule names the alternatives", async () => {
  const db = await createDatabase(`${accountsTableSql}; create table history (account text);
    create table copies (account text); create rule r as on insert to history do also insert into copies values (new.account)`);
  await expect(db.open({ sources: [createRulesFile({ writes: [insert] })] })).rejects.toThrow(
    "with a trigger",
  );
});
