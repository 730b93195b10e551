import { expect, test } from "vitest";
import { createRulesFile, useTestServer } from "../database.testing.ts";
import type { WriteCallback } from "../index.ts";

const { createDatabase } = await useTestServer();

const venueSql = `
create table venues (seats int);
insert into venues values (10);
create table tiers (id text primary key, sold int not null);
insert into tiers values ('adult', 0)`;

const rules = createRulesFile({
  operations: { buy: { adds: ["tier"], amount: "seats" } },
  limits: { venue: { atMost: { sql: "(select seats from venues)" }, check: "after" } },
});

type Database = Awaited<ReturnType<typeof createDatabase>>;

/** Submits one purchase, and returns its verdict, the last notice and the seats that are then sold. */
async function buy(db: Database, seats: number, write: WriteCallback) {
  const notices: string[] = [];
  const { submit } = await db.open({
    ...{ table: "tiers", keyColumn: "id", balanceColumn: "sold", sources: [rules], write },
    onNotice: (notice) => notices.push(notice),
  });
  const { verdict } = await submit({ id: "a", operation: "buy", input: { tier: "adult", seats } });
  const [sold] = (await db.sql("select sold from tiers")).flat();
  return { verdict, notice: notices.at(-1), sold };
}

test("a batch restarts one operation at a time if another writer lowers a limit during its writes", async () => {
  const db = await createDatabase(venueSql);
  expect(await buy(db, 6, () => db.sql("update venues set seats = 5"))).toEqual({
    verdict: "deferred",
    notice: expect.stringContaining("the value of a rule changed while a batch was being written"),
    sold: 0,
  });
});

test("a batch restarts one operation at a time if one may fit after its write callback", async () => {
  const db = await createDatabase(venueSql);
  expect(await buy(db, 11, (_, client) => client.query("update venues set seats = 20"))).toEqual({
    verdict: "admitted",
    notice: expect.stringContaining("may move a limit that an operation does not fit"),
    sold: 11,
  });
});
