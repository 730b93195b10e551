import { describe, expect, test } from "vitest";
import { verifyCertificate } from "../../../certificate/certificate.ts";
import { getTemplateFiles } from "../../../init/templates.ts";
import { createRulesFile, transfer, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

const walletsSql = `
create table accounts (
  account text primary key, balance bigint not null, credit numeric, status text default 'active',
  is_source boolean, spare bigint generated always as (balance + 1) stored);
insert into accounts values ('ann', 0, 10.9), ('bo', 0, 0), ('none', 5, null);
insert into accounts values ('frozen', 50, 0, 'frozen'), ('unset', 50, 0, null);
insert into accounts values ('world', 0, 0, 'active', true)`;

const credit = { atLeast: { sql: "-credit -- may be NULL" } };
const active = { sql: "status = 'active'" };

describe("limits and conditions from the row", () => {
  test.each([
    ["a limit", { limits: { credit } }, ["ann", "bo", 10], "admitted"],
    ["a limit that is rounded up", { limits: { credit } }, ["ann", "bo", 11], "at least -10)"],
    [
      "an upper limit",
      { limits: { cap: { atMost: { sql: "credit" } } } },
      ["bo", "ann", 11],
      "at most 10)",
    ],
    [
      "another key's limit",
      { limits: { credit: { ...credit, key: "ann" } } },
      ["bo", "ann", 9],
      "admitted",
    ],
    [
      "a NULL limit, on a debit",
      { limits: { credit } },
      ["none", "bo", 1],
      '"credit is a number on none"',
    ],
    ["a NULL limit, on a credit", { limits: { credit } }, ["ann", "none", 1], "admitted"],
    [
      "an exempt key",
      { limits: { credit: { ...credit, except: ["world"] } } },
      ["world", "bo", 99],
      "admitted",
    ],
    [
      "an exempt row",
      { limits: { floor: { atLeast: 0, except: { sql: "is_source" } } } },
      ["world", "bo", 99],
      "admitted",
    ],
    [
      "a NULL exemption",
      { limits: { floor: { atLeast: 0, except: { sql: "is_source" } } } },
      ["ann", "bo", 1],
      "at least 0)",
    ],
    ["a false condition", { conditions: { active } }, ["none", "frozen", 1], '"active on frozen"'],
    ["a NULL condition", { conditions: { active } }, ["unset", "bo", 1], '"active on unset"'],
    [
      "a condition on debits, on a debit",
      { conditions: { active: { ...active, on: "takes" } } },
      ["frozen", "bo", 1],
      '"active on frozen"',
    ],
    [
      "a condition on debits, on a credit",
      { conditions: { active: { ...active, on: "takes" } } },
      ["none", "frozen", 1],
      "admitted",
    ],
  ] as const)(
    "decides a transfer under %s",
    async (_, rules, [source, target, amount], outcome) => {
      const db = await createDatabase(walletsSql);
      const before = await db.readBalances();
      const admitter = await db.open({ sources: [createRulesFile(rules)] });
      const { verdict, reasons } = await admitter.submit(transfer("t", source, target, amount));
      expect(reasons[0] ?? verdict).toContain(outcome);
      const moved = outcome === "admitted" ? amount : 0;
      expect((await db.readBalances())[source]).toBe(String(Number(before[source]) - moved));
    },
  );

  test.each([
    [{ limits: { a: { atLeast: { sql: "-credits" } } } }, 'column "credits" does not exist'],
    [{ limits: { a: { atLeast: { sql: "min(credit)" } } } }, "aggregate functions are not allowed"],
    [{ limits: { a: { atLeast: { sql: "balance / 2" } } } }, 'reads "balance" or "spare"'],
    [{ conditions: { a: { sql: "spare > 0" } } }, 'reads "balance" or "spare"'],
    [{ conditions: { a: { sql: "status" } } }, "must be type boolean"],
    [{ conditions: { a: { sql: "true) is true); select ((true" } } }, "multiple commands"],
    [{ operations: { tick: { adds: ["'ann'"] } } }, "has no input field"],
    [{ limits: { a: { atLeast: 0, except: ["World"] } } }, 'did you mean "world"'],
  ])("refuses to start with %j", async (rules, message) => {
    const db = await createDatabase(walletsSql);
    await expect(db.open({ sources: [createRulesFile(rules)] })).rejects.toMatchObject({
      code: "setup",
      message: expect.stringContaining(message),
    });
  });

  test("uses the limit that a writer committed while the batch waited for its lock", async () => {
    const db = await createDatabase(walletsSql);
    const admitter = await db.open({ sources: [createRulesFile({ limits: { credit } })] });
    const writer = await db.connect();
    await writer.query("begin; update accounts set credit = 1 where account = 'ann'");
    const pending = admitter.submit(transfer("t", "ann", "bo", 5));
    await db.waitUntilBlocked();
    await writer.query("commit");
    expect((await pending).reasons[0]).toContain("ann at least -1)");
  });

  test("sells 100 units to 1,000 buyers in at most 5 transactions", async () => {
    const db = await createDatabase(`
      create table accounts (account text primary key, balance int not null, stock int not null, check (balance <= stock));
      insert into accounts values ('sku', 0, 100)`);
    const rules = {
      operations: { buy: { adds: ["sku"] } },
      limits: { stock: { atMost: { sql: "stock" } } },
    };
    const admitter = await db.open({ sources: [createRulesFile(rules)] });
    const takeTransactionId = async () => Number((await db.sql("select pg_current_xact_id()"))[0]);
    const before = await takeTransactionId();
    const verdicts = await Promise.all(
      Array.from({ length: 1000 }, (_, index) =>
        admitter.submit({ id: `b${index}`, operation: "buy", input: { sku: "sku" } }),
      ),
    );
    expect((await takeTransactionId()) - before - 1).toBeLessThanOrEqual(5);
    expect(verdicts.filter(({ verdict }) => verdict === "admitted")).toHaveLength(100);
    expect(await db.readBalances()).toEqual({ sku: "100" });
  });
});

describe("an overdrawn account", () => {
  const program = getTemplateFiles("transfer").get("transfer.bosatsu") ?? "";
  const guard = "if now.get_key(target) matches Some(-50) else";
  test.each([
    ["can be topped up in part", {}, "admitted", "-40"],
    ["can be topped up through a handler", { "spec.bosatsu": program }, "admitted", "-40"],
    [
      "is not topped up if the handler declines, which does not affect other operations",
      {
        "spec.bosatsu": program.replace(
          /balances\.write\((.*)\)/,
          `balances.write(now ${guard} ($1))`,
        ),
      },
      "inconclusive",
      "-50",
    ],
  ])("%s", async (_, spec, verdict, balance) => {
    const db = await createDatabase();
    await db.sql("update accounts set balance = -50 where account = 'cy'");
    const batch = "id,source,target,amount\nin,ann,cy,10\nout,cy,ann,1\nother,ann,bo,1\n";
    const { stdout } = await db.admit({ ...spec, "batch.csv": batch }, { format: "json" });
    expect(verifyCertificate(stdout)).toMatchObject({ ok: true });
    expect(JSON.parse(stdout).operations).toMatchObject([
      { verdict },
      { verdict: "deferred" },
      { verdict: "admitted" },
    ]);
    expect(await db.readBalances()).toMatchObject({ bo: "61", cy: balance });
  });
});

const ledgerSql = `
create table accounts (account text, currency char(3), balance numeric(12, 2) not null, credit numeric default 0,
  primary key (currency, account));
insert into accounts values ('ann', 'EUR', 10, 0.5), ('ann', 'USD', 99, 0), ('a/b%2F', 'EUR', 0, 0), ('fees', 'EUR', 0, 0)`;

const pay = {
  legs: [
    { takes: ["payer/currency"], adds: ["payee/currency"], amount: "amount" },
    { takes: ["payer/currency"], adds: ["'fees'/currency"], amount: "fee" },
  ],
};
const ledgerFlags = { "key-column": "account,currency", scale: "2" };
const ledgerQuery = `select account, currency, balance::text from accounts order by account collate "C", 2`;

describe("composite keys and several legs", () => {
  test("commits payments with a fee, all or nothing, and writes a verifiable result", async () => {
    const db = await createDatabase(ledgerSql);
    const { text } = createRulesFile({ operations: { pay }, limits: { credit } });
    const batch = `id,payer,payee,currency,amount,fee
p1,ann,a/b%2F,EUR,9.50,0.25
p2,ann,a/b%2F,EUR,0.70,0.10
p3,ann,a/b%2F,EUR,0.75,0
p4,ann,a/b%2F,USD,1,1
p5,ann,a/b%2F,EUR,1,-1
`;
    const files = { "rules.json": text, "batch.csv": batch };
    const { stdout } = await db.admit(files, { ...ledgerFlags, format: "json" });
    expect(verifyCertificate(stdout)).toMatchObject({ ok: true });
    expect(JSON.parse(stdout).operations).toMatchObject([
      { verdict: "admitted", footprint: ["ann/EUR", "a%2Fb%252F/EUR", "fees/EUR"] },
      { verdict: "deferred", why: [{ key: "ann/EUR", limit: "-50", shortfall: "5" }] },
      { verdict: "admitted" },
      { verdict: "inconclusive", about: { keys: ["a%2Fb%252F/USD", "fees/USD"] } },
      { verdict: "refused", rule: "fee at least 0" },
    ]);
    expect(await db.sql(ledgerQuery)).toEqual([
      ["a/b%2F", "EUR", "10.25"],
      ["ann", "EUR", "-0.50"],
      ["ann", "USD", "99.00"],
      ["fees", "EUR", "0.25"],
    ]);
  });

  test("creates the rows of new keys, unless a part is blank or does not fit its column", async () => {
    const db = await createDatabase(ledgerSql);
    const admitter = await db.open({
      sources: [createRulesFile({ operations: { pay }, limits: {}, newKeys: 0 })],
      keyColumn: ["account", "currency"],
      scale: 2,
    });
    const submit = async (payee: string, currency: string) => {
      const input = { payer: "ann", payee, currency, amount: "1.50", fee: 1 };
      return (await admitter.submit({ id: payee + currency, operation: "pay", input })).verdict;
    };
    expect(
      await Promise.all([submit("x/y", "USD"), submit("", "USD"), submit("z", "EURO")]),
    ).toEqual(["admitted", "inconclusive", "inconclusive"]);
    expect((await db.sql(ledgerQuery)).filter(([, currency]) => currency === "USD")).toEqual([
      ["ann", "USD", "96.50"],
      ["fees", "USD", "1.00"],
      ["x/y", "USD", "1.50"],
    ]);
  });

  test.each([
    [
      "account",
      { pay },
      'pass --key-column currency,account (keyColumn) and write the keys in the rules as "currency/account"',
    ],
    ["account,currency", { spend: { takes: ["account"] } }, 'write them as "account/currency"'],
    ["account,account", { pay }, "named twice"],
    ["account,credit", { pay }, "has the type numeric"],
  ])("refuses the key %s with %j", async (keyColumn, operations, message) => {
    const db = await createDatabase(ledgerSql);
    const sources = [createRulesFile({ operations })];
    await expect(db.open({ sources, keyColumn, scale: 2 })).rejects.toThrow(message);
  });
});
