import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parseCodeBlocks } from "../../../../tests/packages/code-blocks.ts";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";

const { admin, createDatabase } = await useTestServer({ namesIdsTable: false });

const idsTable = "yichus_applied_accounts_balance";
const declare = `create table ${idsTable} (id text primary key, operation text not null, input text not null)`;
const renameTable = "alter table accounts rename to wallets";
const restoreFunction = `do $$ declare f oid := (select oid from pg_proc where proname like 'yichus_applied%');
  text text := pg_get_functiondef(f); begin execute 'drop function ' || f::regprocedure; execute text; end $$`;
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

test("an admitter rejects with setup while a new ids table is empty, and warns once it has rows", async () => {
  const db = await createDatabase();
  const notices: string[] = [];
  const { submit } = await db.open({ onNotice: (each) => notices.push(each) });
  await submit(payment);
  await db.sql(`create table backup as table ${idsTable}; drop table ${idsTable}; ${declare}`);
  for (const id of ["rent", "tip"])
    expect(await collectOutcomes([submit({ ...payment, id })])).toEqual(["setup"]);
  await db.sql(`insert into ${idsTable} select id, operation, input from backup`);
  expect(await collectOutcomes([submit(payment)])).toEqual(["already applied"]);
  expect(notices.at(-1)).toContain("has been replaced");
});

test.for([
  ["with its comment", "select"],
  ["without its comment", `comment on table ${idsTable} is null`],
  ["restored without comments", `comment on table ${idsTable} is null; ${restoreFunction}`],
])(
  "an ids table %s stores minor units of its first scale, and recognizes retries at another",
  async ([, change = ""]) => {
    const db = await createDatabase(accountsTableSql.replace("bigint", "numeric"));
    await db.admit(files, { scale: "2" });
    await db.sql(change);
    expect((await db.admit(files, { scale: "4" })).stdout).toContain("Already applied");
    for (const scale of ["2", "4"])
      await db.admit({ "batch.csv": `id,source,target,amount\n${scale},ann,bo,1\n` }, { scale });
    expect(await db.sql(`select id, input::json ->> 'amount' from ${idsTable} order by 1`)).toEqual(
      [
        ["2", "100"],
        ["4", "1.0000"],
        ["rent", "1000"],
      ],
    );
  },
);

test("an ids table with the user's own comment does not keep the scale of one run", async () => {
  const db = await createDatabase(accountsTableSql.replace("bigint", "numeric"));
  await db.admit(files, { scale: "2" });
  await db.sql(`comment on table ${idsTable} is 'Applied ids'; do $$ begin execute (select
    format('alter function %s reset all', oid::regprocedure) from pg_proc where proname like 'yichus_applied%'); end $$`);
  await db.admit({ "batch.csv": "id,source,target,amount\nother,ann,bo,1\n" }, { scale: "3" });
  expect((await db.admit(files, { scale: "2" })).stdout).toContain("Already applied");
});

test("the marker has the body that release 0.18.0 looks for", async () => {
  const db = await createDatabase();
  await db.admit(files);
  const sql = "select prosrc, oid::text from pg_proc where proname like 'yichus_applied%'";
  const [[body, oid] = []] = await db.sql(sql);
  expect(body).toMatch(new RegExp(`^select /[*] [0-9.]+ ${oid} [*]/$`));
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
] as const)("creating %s is refused, and the advice keeps all ids", async ([, isNamedFirst]) => {
  const { db, schema } = await createWithSchema();
  const named = { "ids-table": `${schema}.ids` };
  const [first, second] = isNamedFirst ? [named, {}] : [{}, named];
  await db.admit(files, first);
  expect(await db.admit(files, { ...second, "dry-run": true })).toMatchObject({ exitCode: 2 });
  const { stderr } = await db.admit(files, second);
  const [, name = ""] = /already has applied ids.* --ids-table (\S+)/.exec(stderr) ?? [];
  expect((await db.admit(files, { "ids-table": name })).stdout).toContain("Already applied");
});

describe("a dropped ids table", () => {
  const drop = `drop table ${idsTable}`;
  const recreateBalances =
    "alter table accounts rename to old; create table accounts (like old including all); insert into accounts table old; drop table old";

  test.for([
    ["under its default name", drop, {}],
    ["under a given name", drop, { "ids-table": idsTable }],
    ["after the balances were renamed", `${drop}; ${renameTable}`, { table: "wallets" }],
    [
      "after a restore has changed the oids",
      `${drop}; ${recreateBalances}; ${restoreFunction}`,
      {},
    ],
  ] as const)(
    "is not created again %s, until the owner runs the printed statement",
    async ([, change, flags]) => {
      const db = await createDatabase();
      await db.admit(files);
      await db.sql(change);
      const { exitCode, stderr } = await db.admit(files, flags);
      expect([exitCode, stderr]).toEqual([
        2,
        expect.stringContaining("had a table of applied ids"),
      ]);
      await db.sql(/run: (.*)/.exec(stderr)?.[1] ?? "");
      expect(await db.admit(files, flags)).toMatchObject({ exitCode: 0 });
    },
  );

  const markAsReleased = `do $$ begin execute (select format('alter function %s reset all', oid::regprocedure)
    from pg_proc where proname like 'yichus_applied%'); end $$`;
  const recreate = `${drop}; ${declare}`;

  test.for([
    ["by a migration", recreate],
    [
      "with its comment",
      `do $$ declare note text := obj_description('${idsTable}'::regclass); begin ${recreate};
        execute format('comment on table ${idsTable} is %L', note); end $$`,
    ],
    ["beside a marker of release 0.18.0", `${markAsReleased}; ${recreate}`],
  ])(
    "is refused if it is created again %s, until the owner runs the printed statement",
    async ([, change = ""]) => {
      const db = await createDatabase();
      await db.admit(files);
      await db.sql(change);
      await expect(db.open()).rejects.toMatchObject({ code: "setup" });
      const { exitCode, stderr } = await db.admit(files);
      expect([exitCode, stderr]).toEqual([2, expect.stringContaining("was dropped")]);
      await db.sql(/run: (.*)/.exec(stderr)?.[1] ?? "");
      expect(await db.admit(files)).toMatchObject({ exitCode: 0 });
    },
  );

  test.for([
    ["truncating it", `truncate ${idsTable}`],
    ["pruning it under a marker of release 0.18.0", `${markAsReleased}; delete from ${idsTable}`],
    ["creating both tables again", `${recreate}; ${recreateBalances}`],
    [
      "restoring an empty one with the whole database",
      `${recreate}; ${recreateBalances}; ${restoreFunction}`,
    ],
  ])("is not suspected after %s", async ([, change = ""]) => {
    const db = await createDatabase();
    await db.admit(files);
    await db.sql(change);
    expect(await db.admit(files)).toMatchObject({ exitCode: 0 });
  });

  test("is created again for balances that were created again", async () => {
    const db = await createDatabase();
    await db.admit(files);
    await db.sql(`${drop}; drop table accounts; ${accountsTableSql}`);
    expect(await db.admit(files)).toMatchObject({ exitCode: 0 });
  });
});

describe("an ids table that the application's migration has created", () => {
  test.for([
    ["the earlier table has ids", "", true],
    ["the earlier table cannot be read", "revoke select on EARLIER from current_user", true],
    ["the earlier table is empty", "delete from EARLIER", false],
    [
      "the ids were copied",
      `insert into ${idsTable} select id, operation, input from EARLIER`,
      false,
    ],
  ] as const)("is refused only if it lacks ids: %s", async ([, change, isRefused]) => {
    const { db, schema } = await createWithSchema();
    await db.admit(files, { "ids-table": `${schema}.ids` });
    await db.sql(`${declare}; ${change.replace("EARLIER", `${schema}.ids`)}`);
    const refusal = expect.stringContaining(`Pass --ids-table ${schema}.ids`);
    for (const flags of [{ "dry-run": true }, {}] as const)
      expect((await db.admit(files, flags)).stderr).toEqual(isRefused ? refusal : "");
  });
});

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

describe("balances that were copied", () => {
  const copyColumn = "alter table accounts add cents bigint; update accounts set cents = balance";
  const drop = "alter table accounts drop balance";
  const cents = { "balance-column": "cents" };

  test.for([
    ["to a column that replaces the old one", `${copyColumn}; ${drop}`, cents],
    ["to a column beside the old one", copyColumn, cents],
    [
      "to a table of the same name in another schema",
      "create table SCHEMA.accounts (like accounts including all); insert into SCHEMA.accounts table accounts",
      { table: "SCHEMA.accounts" },
    ],
  ] as const)(
    "%s get no default ids table, and the refusal names the old one",
    async ([, change, given]) => {
      const { db, schema } = await createWithSchema();
      await db.admit(files);
      await db.sql(change.replaceAll("SCHEMA", schema));
      const flags = JSON.parse(JSON.stringify(given).replace("SCHEMA", schema));
      const { exitCode, stderr } = await db.admit(files, flags);
      expect(exitCode).toBe(2);
      const [old = ""] = Array.from(stderr.matchAll(/--ids-table (\w+\.\w+)/g), ([, name]) => name);
      expect((await db.admit(files, { ...flags, "ids-table": old })).stdout).toContain(
        "Already applied",
      );
    },
  );

  test("may name a new ids table, which later runs find under its default name", async () => {
    const db = await createDatabase();
    await db.admit(files);
    await db.sql(copyColumn);
    const named = await db.admit(files, { ...cents, "ids-table": "yichus_applied_accounts_cents" });
    expect(named.stdout).toMatch(/rent +transfer +admitted/);
    expect((await db.admit(files, cents)).stdout).toContain("Already applied");
  });

  test("get no default ids table if the old one is in a schema that the role cannot use", async () => {
    const { db, schema } = await createWithSchema();
    await db.admit(files, { "ids-table": `${schema}.ids` });
    await db.sql(copyColumn);
    await admin.query(`alter schema ${schema} owner to postgres`);
    expect((await db.admit(files, cents)).stderr).toContain(`--ids-table ${schema}.ids`);
  });

  test("get a default ids table if the old one is empty", async () => {
    const db = await createDatabase();
    await db.open();
    await db.sql(copyColumn);
    expect(await db.admit(files, cents)).toMatchObject({ exitCode: 0 });
  });

  test("get a warning whose advice keeps all ids, if a migration declares a new table and drops the old column", async () => {
    const db = await createDatabase();
    await db.admit(files);
    await db.sql(
      `${copyColumn}; ${drop}; create table yichus_applied_accounts_cents (like ${idsTable} including all)`,
    );
    const later = { "batch.csv": "id,source,target,amount\ntip,ann,bo,1\n" };
    const { stderr } = await db.admit(later, cents);
    const [, name = "", statements = ""] = /--ids-table (\S+) .* run: (.*)/.exec(stderr) ?? [];
    await db.sql(statements);
    for (const batch of [files, later])
      expect((await db.admit(batch, { ...cents, "ids-table": name })).stdout).toContain(
        "Already applied",
      );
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
