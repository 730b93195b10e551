import { describe, expect, test } from "vitest";
import { collectOutcomes, createRulesFile, startTestServer, transfer } from "./database.testing.ts";

const { createDatabase } = await startTestServer();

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
      await expect.poll(db.isBlocked, { interval: 5 }).toBe(true);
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

  test.each(["accounts.balance", "(select -p.balance from accounts as p where p.account = 'cy')"])(
    "%s is refused because it reads the balance",
    async (sql) => {
      const db = await createDatabase(holdsSql);
      const sources = [createRulesFile(atLeast(sql))];
      await expect(db.open({ sources })).rejects.toThrow('reads "balance"');
    },
  );
});
