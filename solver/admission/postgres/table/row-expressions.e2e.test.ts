import { describe, expect, test } from "vitest";
import { collectOutcomes, createRulesFile, transfer, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

const holdsSql = `
create table accounts (
  account text primary key, balance bigint not null, credit real default 1234567, spent int default 0);
insert into accounts values ('ann', 100), ('bo', 100), ('cy', 100);
create table holds (account text, amount int);
create function held(text) returns bigint stable
  return (select coalesce(sum(amount), 0) from holds where account = $1)`;

const atLeast = (sql: string) => ({ limits: { floor: { atLeast: { sql } } } });
const heldSql = (table: string) =>
  `(select coalesce(sum(amount), 0) from holds where account = ${table}.account)`;

describe("a SQL expression", () => {
  test.each([heldSql("a"), heldSql("accounts"), "HELD(account)"])(
    "%s sees the rows that the previous holder of the lock committed",
    async (sql) => {
      const db = await createDatabase(holdsSql);
      const admitter = await db.open({ sources: [createRulesFile(atLeast(sql))] });
      const writer = await db.connect();
      await writer.query("begin; select from accounts for update");
      await writer.query("insert into holds values ('ann', 80)");
      const submitted = [transfer("t1", "ann", "cy", 50), transfer("t2", "bo", "cy", 50)];
      const outcomes = collectOutcomes(submitted.map((each) => admitter.submit(each)));
      await db.waitUntilBlocked();
      await writer.query("commit");
      expect(await outcomes).toEqual(["deferred", "admitted"]);
    },
  );

  test.each(["-credit", '-"accounts".credit'])("%s keeps every digit of a real", async (sql) => {
    const db = await createDatabase(holdsSql);
    const admitter = await db.open({ sources: [createRulesFile(atLeast(sql))] });
    const submitted = [transfer("t1", "ann", "cy", 1234668), transfer("t2", "bo", "cy", 1234667)];
    const outcomes = await collectOutcomes(submitted.map((each) => admitter.submit(each)));
    expect(outcomes).toEqual(["deferred", "admitted"]);
  });

  test.each(["cap(accounts)", "cap(accounts.*)", "accounts.cap", "SCHEMA.accounts.credit"])(
    "%s is refused with a way through",
    async (sql) => {
      const db = await createDatabase(
        `${holdsSql}; create function cap(accounts) returns real return $1.credit`,
      );
      const sources = [createRulesFile(atLeast(sql.replace("SCHEMA", db.role)))];
      await expect(db.open({ sources })).rejects.toThrow("pass columns to a function");
    },
  );

  test("accounts.balance is refused because it reads the balance of its own row", async () => {
    const db = await createDatabase(holdsSql);
    const sources = [createRulesFile(atLeast("accounts.balance"))];
    await expect(db.open({ sources })).rejects.toThrow('reads "balance"');
  });
});

describe("a batch whose writes change a limit or a condition", () => {
  const unused = { conditions: { unused: { sql: "spent = 0", on: "takes" } } };
  const writes = [
    `update accounts set spent = spent - total from (
      select account as name, sum(delta) as total from admitted where delta < 0 group by 1) as s
    where account = name`,
  ];
  const triggerSql = `
    create function spend() returns trigger language plpgsql as $$
      begin new.spent = old.spent + old.balance - new.balance; return new; end $$;
    create trigger spend before update on accounts for each row execute function spend()`;

  test.each([
    ["a condition fails after a write", { ...unused, writes }, "", "refused"],
    ["a condition fails after a trigger", unused, triggerSql, "refused"],
    ["a limit rises too far", { ...atLeast("2 * spent"), writes }, "", "deferred"],
    ["its own write raises a limit too far", { ...atLeast("spent"), writes }, "", "deferred"],
    ["a limit rises, but not too far", { ...atLeast("spent / 2"), writes }, "", "admitted"],
  ])("decides as one by one if %s", async (_, rules, setup, verdict) => {
    const db = await createDatabase(`${holdsSql}; ${setup}`);
    const admitter = await db.open({ sources: [createRulesFile(rules)] });
    const submitted = ["t1", "t2"].map((id) => admitter.submit(transfer(id, "ann", "cy", 30)));
    expect(await collectOutcomes(submitted)).toEqual(["admitted", verdict]);
  });

  test("refuses the second operation on a row in the command", async () => {
    const db = await createDatabase(holdsSql);
    const { stdout } = await db.admit({
      "rules.json": createRulesFile({ ...unused, writes, writesPer: "operation" }).text,
      "batch.csv": "id,source,target,amount\nt1,ann,cy,1\nt2,bo,cy,2\nt3,ann,cy,4\n",
    });
    expect(stdout).toMatch(/t3 +transfer +refused.*unused on ann/);
    expect(await db.readBalances()).toEqual({ ann: "99", bo: "98", cy: "103" });
  });
});
