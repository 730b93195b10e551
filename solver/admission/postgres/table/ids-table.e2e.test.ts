import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parseCodeBlocks } from "../../../../tests/packages/code-blocks.ts";
import { collectOutcomes, createRulesFile, transfer, useTestServer } from "../database.testing.ts";

const { admin, createDatabase } = await useTestServer();

const idsTable = "yichus_applied_accounts_balance";
const payment = transfer("rent", "ann", "bo", 10);
const files = { "batch.csv": "id,source,target,amount\nrent,ann,bo,10\n" };

/** Creates a database whose role also owns an empty schema. */
async function createWithSchema() {
  const db = await createDatabase();
  const schema = `${db.role}_ids`;
  await admin.query(`create schema ${schema} authorization ${db.role}`);
  return { db, schema };
}

test.for([
  ["guarded writes", {}],
  ["transactions", { write: () => undefined }],
  [
    "the loop",
    {
      sources: [
        createRulesFile({ conditions: { any: { sql: "exists (select from accounts o)" } } }),
      ],
    },
  ],
] as const)(
  "an admitter that uses %s rejects with setup while its ids table is gone",
  async ([, options]) => {
    const db = await createDatabase();
    const { submit } = await db.open(options);
    const batch = [payment, transfer("tip", "ann", "bo", 1)];
    await Promise.all(batch.map(submit));
    await db.sql(`alter table ${idsTable} rename to away`);
    for (const _ of ["notices", "remembers"])
      expect(await collectOutcomes(batch.map(submit))).toEqual(["setup", "setup"]);
    await db.sql(`alter table away rename to ${idsTable}`);
    expect(await collectOutcomes(batch.map(submit))).toEqual([
      "already applied",
      "already applied",
    ]);
    await db.sql(`drop table ${idsTable}`);
    await expect(submit(payment)).rejects.toMatchObject({
      code: "setup",
      message: expect.stringContaining("no longer exists"),
    });
    expect(await db.readBalances()).toMatchObject({ bo: "71" });
  },
);

test("an admitter rejects with setup if the ids table's schema is dropped after a failed batch", async () => {
  const { db, schema } = await createWithSchema();
  await db.sql("alter table accounts add check (balance <> 0)");
  const { submit } = await db.open({ idsTable: `${schema}.ids` });
  expect(await collectOutcomes([submit(transfer("all", "bo", "ann", 60))])).toEqual(["operation"]);
  await db.sql(`drop schema ${schema} cascade`);
  expect(await collectOutcomes([submit(payment)])).toEqual(["setup"]);
});

test("an admitter warns if another process has created its ids table again", async () => {
  const db = await createDatabase();
  const notices: string[] = [];
  const { submit } = await db.open({ onNotice: (each) => notices.push(each) });
  await submit(payment);
  await db.sql(`drop table ${idsTable}`);
  await db.open();
  await submit(transfer("tip", "ann", "bo", 1));
  expect(notices.at(-1)).toContain("has been replaced");
});

test("after the manual's move of the ids table, retries are recognized without a warning", async () => {
  const { db, schema } = await createWithSchema();
  await db.admit(files);
  const manual = readFileSync("docs/admit/postgresql.md", "utf8");
  const [block] = parseCodeBlocks(manual.slice(manual.indexOf("### Schema tools")));
  await db.sql(
    block?.text.replace("create schema yichus;", "").replace("schema yichus", `schema ${schema}`) ??
      "",
  );
  const name = /--ids-table yichus\.(\w+)/.exec(manual)?.[1];
  const { submit } = await db.open({ idsTable: `${schema}.${name}`, onNotice: expect.fail });
  expect((await submit(payment)).verdict).toBe("already applied");
  for (const flags of [{ "ids-table": `${schema}.${name}` }, {}])
    expect(await db.admit(files, flags)).toMatchObject({
      stderr: "",
      stdout: expect.stringContaining("Already applied"),
    });
});

test.for([
  ["a named table after the default one", false],
  ["the default table after a named one", true],
] as const)("creating %s has a warning whose advice keeps all ids", async ([, isNamedFirst]) => {
  const { db, schema } = await createWithSchema();
  const named = { "ids-table": `${schema}.ids` };
  const [first, second] = isNamedFirst ? [named, {}] : [{}, named];
  expect((await db.admit(files, first)).stderr).not.toContain("Warning");
  const later = { "batch.csv": "id,source,target,amount\ntip,ann,bo,1\n" };
  expect((await db.admit(later, { ...second, "dry-run": true })).stderr).toContain(
    "already has applied ids",
  );
  const { stderr } = await db.admit(later, second);
  const [, name = "", statements = ""] = /--ids-table (\S+) .* run: (.*)/.exec(stderr) ?? [];
  await db.sql(statements);
  for (const batch of [files, later])
    expect((await db.admit(batch, { "ids-table": name })).stdout).toContain("Already applied");
});

describe("an ids table that the application's migration has created", () => {
  const declare = `create table ${idsTable} (id text primary key, operation text not null, input text not null)`;

  test.for([
    ["the earlier table has ids", "", true],
    ["the earlier table cannot be read", "revoke select on EARLIER from current_user", true],
    ["the earlier table is empty", "delete from EARLIER", false],
    [
      "the ids were copied",
      `insert into ${idsTable} select id, operation, input from EARLIER`,
      false,
    ],
  ] as const)(
    "is adopted with a warning only if it lacks ids: %s",
    async ([, change, isWarned]) => {
      const { db, schema } = await createWithSchema();
      await db.admit(files, { "ids-table": `${schema}.ids` });
      await db.sql(`${declare}; ${change.replace("EARLIER", `${schema}.ids`)}`);
      const warning = expect.stringContaining(`Pass --ids-table ${schema}.ids`);
      expect((await db.admit(files, { "dry-run": true })).stderr).toEqual(isWarned ? warning : "");
      const notices: string[] = [];
      await db.open({ onNotice: (each) => notices.push(each) });
      expect(notices).toEqual(isWarned ? [warning] : []);
    },
  );
});

const renameTable = "alter table accounts rename to wallets";

test.for([
  ["a view", `${renameTable}; create view accounts as table wallets`, { table: "wallets" }],
  [
    "a materialized view",
    `${renameTable}; create materialized view accounts as table wallets`,
    { table: "wallets" },
  ],
  [
    "a generated column",
    "alter table accounts rename balance to cents; alter table accounts add balance bigint generated always as (cents) stored",
    { balanceColumn: "cents" },
  ],
] as const)(
  "a retry is already applied after a rename in which %s takes the old name",
  async ([, migration, options]) => {
    const db = await createDatabase();
    await db.admit(files);
    await db.sql(migration);
    const { submit } = await db.open({ ...options, onNotice: expect.fail });
    expect((await submit(payment)).verdict).toBe("already applied");
  },
);

test("a renamed table that has two default ids tables skips the one whose recorded name a view has taken", async () => {
  const db = await createDatabase();
  await db.open();
  await db.sql(`${renameTable}; create view accounts as table wallets`);
  await db.admit(files, { table: "wallets", "ids-table": "yichus_applied_wallets_balance" });
  await db.sql("alter table wallets rename to purses");
  expect((await db.admit(files, { table: "purses" })).stdout).toContain("Already applied");
});

describe("a new ids table for balances that were copied to another column", () => {
  const drop = "alter table accounts drop balance";
  const openCopy = async (change: string) => {
    const db = await createDatabase();
    await db.admit(files);
    await db.sql(
      `alter table accounts add cents bigint; update accounts set cents = balance; ${change}`,
    );
    const notices: string[] = [];
    const { submit } = await db.open({
      balanceColumn: "cents",
      onNotice: (each) => notices.push(each),
    });
    return { db, submit, warnings: notices.filter((each) => each.startsWith("Warning")) };
  };

  test.for([
    ["yichus creates it", drop],
    [
      "a migration creates it",
      `${drop}; create table yichus_applied_accounts_cents (like ${idsTable} including all)`,
    ],
  ] as const)("has a warning whose advice keeps all ids, if %s", async ([, change]) => {
    const { db, submit, warnings } = await openCopy(change);
    expect(warnings).toEqual([expect.stringContaining(idsTable)]);
    const tip = transfer("tip", "ann", "bo", 1);
    expect((await submit(tip)).verdict).toBe("admitted");
    const [, name = "", statements = ""] =
      /--ids-table (\S+) .* run: (.*)/.exec(warnings.join()) ?? [];
    await db.sql(statements);
    const repaired = await db.open({
      balanceColumn: "cents",
      idsTable: name,
      onNotice: expect.fail,
    });
    for (const retry of [payment, tip])
      expect((await repaired.submit(retry)).verdict).toBe("already applied");
  });

  test.for([
    ["the old column remains", ""],
    ["the old ids table is empty", `${drop}; delete from ${idsTable}`],
  ] as const)("has no warning if %s", async ([, change]) => {
    expect((await openCopy(change)).warnings).toEqual([]);
  });
});

test.for([
  ["omits that note", {}, {}, "already applied"],
  ["has a value for that note", { campaign: "spring" }, {}, "refused"],
  ["has another amount", { amount: 11 }, {}, "refused"],
  ["omits a known note that the retry has", {}, { order: "7" }, "refused"],
] as const)(
  "rules that lack a newer note judge the retry of an operation that %s",
  async ([, first, retry, verdict]) => {
    const db = await createDatabase();
    const deliver = async (notes: readonly string[], fields: object) => {
      const operations = {
        transfer: { takes: ["source"], adds: ["target"], amount: "amount", notes },
      };
      const { submit } = await db.open({ sources: [createRulesFile({ operations })] });
      return (await submit({ ...payment, input: { ...payment.input, ...fields } })).verdict;
    };
    expect(await deliver(["order", "campaign"], first)).toBe("admitted");
    expect(await deliver(["order"], retry)).toBe(verdict);
  },
);
