import { expect, test } from "vitest";
import { collectOutcomes, createRulesFile, transfer, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

async function createKey(columns: string) {
  const db = await createDatabase(
    `create table accounts (account text primary key, balance int not null, ${columns})`,
  );
  const admitter = await db.open({ sources: [createRulesFile({ newKeys: 10 })] });
  const [outcome] = await collectOutcomes([admitter.submit(transfer("t", "ann", "bo", 1))]);
  return { outcome, sql: db.sql };
}

// The server's time zone is not UTC. `extract` reads a timestamp without a zone as UTC.
test.for([
  ["Rails", "created_at", "updated_at", "timestamp(6)"],
  ["Django", "created_at", "updated_at", "timestamptz"],
  ["Prisma", '"createdAt"', '"updatedAt"', "timestamp(3)"],
])("a new key in a table of %s gets the current time", async ([, created, updated, type]) => {
  const { outcome, sql } = await createKey(
    `${created} ${type} not null, ${updated} ${type} not null`,
  );
  expect(outcome).toBe("admitted");
  expect(
    await sql(`select account from accounts, yichus_applied_accounts_balance
      where ${created} = ${updated} and abs(extract(epoch from ${created}) - extract(epoch from applied_at)) < 0.001
      order by 1`),
  ).toEqual([["ann"], ["bo"]]);
});

test("a timestamp column that has a default or allows NULL is left to the server", async () => {
  const { sql } = await createKey(
    "created_at timestamp not null default '2001-02-03', updated_at timestamp",
  );
  expect(await sql("select distinct created_at::text, updated_at from accounts")).toEqual([
    ["2001-02-03 00:00:00", null],
  ]);
});

// biome-ignore format: one case per line.
test.for([
  ["the table", "", "accounts"],
  ["a partition", "partition by list (account); create table rest partition of accounts default", "rest"],
])("a trigger on %s still fills a required timestamp", async ([, partitions, table]) => {
  const db = await createDatabase(`
    create table accounts (account text primary key, balance int not null, created_at timestamp not null) ${partitions};
    create function fill() returns trigger language plpgsql as $$begin new.created_at = coalesce(new.created_at, '2001-02-03'); return new; end$$;
    create trigger fill before insert on ${table} for each row execute function fill()`);
  const { submit } = await db.open({ sources: [createRulesFile({ newKeys: 10 })] });
  await submit(transfer("t", "ann", "bo", 1));
  expect(await db.sql("select distinct created_at::text from accounts")).toEqual([["2001-02-03 00:00:00"]]);
});

test.for(["expires_at timestamptz", "created_at bigint"])(
  "no value is invented for the required column %s",
  async (column) => {
    expect((await createKey(`${column} not null`)).outcome).toBe("operation");
  },
);
