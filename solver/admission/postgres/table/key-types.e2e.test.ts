import { expect, test } from "vitest";
import { collectOutcomes, createRulesFile, useTestServer } from "../database.testing.ts";
import { normalizeTemporalKey } from "./temporal-keys.ts";

const { createDatabase } = await useTestServer();

test.for([
  ["date", "2027/1/5", "2027-01-05"],
  ["date", "2027-01-05 00:00:00", "2027-01-05"],
  ["date", "2027-01-05 10:00", undefined],
  ["date", "2027-02-30", undefined],
  ["date", "0000-01-01", undefined],
  ["date", "01/05/2027", undefined],
  ["timestamp", "2027-01-05 9:30", "2027-01-05T09:30:00"],
  ["timestamp", "2027-01-05T09:30:00Z", undefined],
  ["timestamp", "2027-01-05T09:30:00.1234567", undefined],
  ["timestamptz", "2027-01-05 01:00:00.250+05:30", "2027-01-04T19:30:00.25Z"],
  ["timestamptz", "2027-01-05 09:30", undefined],
] as const)("in a %s column, the key of %s is %s", ([type, text, key]) => {
  expect(normalizeTemporalKey(text, { type, modifier: -1 })).toBe(key);
});

const settingsSql = `alter role current_user set datestyle = 'SQL, DMY'; alter role current_user set timezone = 'Asia/Kathmandu';
create type size as enum ('small', 'x/l', 'large'); create domain fit as size`;

test.for([
  ["date", "2027-01-05", "2027/1/5", "2027-05-01"],
  ["timestamp", "2027-01-05 09:30:00.5", "2027-01-05T09:30:00.500", "2027-01-05"],
  ["timestamptz", "2027-01-05 09:30:00+09", "2027-01-05T00:30:00.000Z", "2027-01-05T09:30Z"],
  ["size", "x/l", "x/l", "huge"],
  ["fit", "x/l", "x/l", "huge"],
] as const)(
  "all spellings of a %s key share one row, alone or in a composite key",
  async ([type, key, sameKey, otherKey]) => {
    const db = await createDatabase(`${settingsSql}; create table history (slot ${type});
    create table accounts (room int, slot ${type} unique, balance int); insert into accounts values (1, '${key}', 0)`);
    for (const [keyColumn, takes] of [
      ["slot", "items.slot"],
      ["room,slot", "'1'/items.slot"],
    ] as const) {
      await db.sql("update accounts set balance = 2");
      const rules = {
        operations: { book: { takes: [takes] } },
        writes: ["insert into history select slot from admitted"],
      };
      const { submit } = await db.open({ keyColumn, sources: [createRulesFile(rules)] });
      const book = (slot: string, index: number) =>
        submit({ id: keyColumn + index, operation: "book", input: { items: [{ slot }] } });
      await book(key, -1);
      expect(await collectOutcomes([sameKey, key, otherKey].map(book))).toEqual([
        "admitted",
        "deferred",
        "inconclusive",
      ]);
    }
    expect(
      await db.sql("select from history h join accounts a on h.slot::text = a.slot::text"),
    ).toHaveLength(4);
  },
);

const quotaSql = `${settingsSql}; create table accounts (account date primary key, balance int, quota int default 2)`;
const createQuotaRules = (sql: string) =>
  createRulesFile({
    newKeys: 0,
    operations: { use: { adds: ["day"], amount: "n" } },
    limits: { quota: { atMost: { sql } } },
  }).text;

test.for(["quota", "(select max(quota) from accounts)"])(
  "a new key has the limit %s of its default row, and a row only if it is admitted",
  async (sql) => {
    const db = await createDatabase(quotaSql);
    const files = {
      "rules.json": createQuotaRules(sql),
      "batch.csv": "id,day,n\na,2027-01-05,2\nb,2027/1/5,1\nc,2027-01-06,3\n",
    };
    expect((await db.admit(files, { "dry-run": true })).stdout).toContain("1 admitted, 2 deferred");
    expect(await db.readBalances()).toEqual({});
    expect((await db.admit(files)).stdout).toContain("1 admitted, 2 deferred");
    expect(await db.readBalances()).toEqual({ "2027-01-05": "2" });
  },
);

test("an ambiguous date stops the command with its line and the expected form", async () => {
  const db = await createDatabase(quotaSql);
  const files = {
    "rules.json": createQuotaRules("quota"),
    "batch.csv": "id,day,n\na,2027-01-05,1\nb,01/05/2027,1\n",
  };
  expect(await db.admit(files)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(/batch.csv: row 3.*like 2027-01-05/s),
  });
  expect(await db.readBalances()).toEqual({});
});

test.for([
  [{ key: "2027-1-6" }, "day"],
  [{ sumOf: ["2027-1-6"] }, "day"],
  [{ except: ["2027-1-6"] }, "day"],
  [{}, "'2027-1-6'"],
] as const)(
  "a date in the limit %j or the key %s is refused with its exact spelling",
  async ([scope, key]) => {
    const db = await createDatabase(quotaSql);
    const rules = {
      operations: { use: { adds: ["day"], takes: [key] } },
      limits: { quota: { atMost: 1, ...scope } },
    };
    const files = {
      "rules.json": createRulesFile(rules).text,
      "batch.csv": "id,day\na,2027-01-05\n",
    };
    expect((await db.admit(files)).stderr).toContain('as "2027-01-06"');
  },
);
