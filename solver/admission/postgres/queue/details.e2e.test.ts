import { expect, test } from "vitest";
import { convertRuleSources } from "../../rules/convert-rules.ts";
import { accountsTableSql, createRulesFile, transfer, useTestServer } from "../database.testing.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `create table accounts (account text primary key, balance numeric(9, 2));
insert into accounts values ('ann', 10), ('bo', 1.5)`;

test.for([
  ["a guarded write", 0, []],
  ["a transaction", 0, ["select 1"]],
  ["the loop", { sql: "(select 0 * count(*) from accounts o)" }, []],
] as const)(
  "with details, the verdicts of %s have each operation's balances or limits",
  async ([, atLeast, writes]) => {
    const db = await createDatabase(schemaSql);
    const sources = [
      createRulesFile({ limits: { floor: { atLeast }, cap: { atMost: 12 } }, writes }),
    ];
    const { submit } = await db.open({ sources, scale: 2, details: true });
    const first = transfer("a", "ann", "bo", "0.25");
    const verdicts = await Promise.all(
      [first, transfer("b", "ann", "bo", 1), transfer("c", "bo", "bo", 1)].map(submit),
    );
    expect(verdicts.map(({ balances }) => balances)).toEqual([
      { ann: "9.75", bo: "1.75" },
      { ann: "8.75", bo: "2.75" },
      { bo: "2.75" },
    ]);
    const [small, large, retry] = await Promise.all(
      [transfer("e", "ann", "bo", 1), transfer("d", "ann", "bo", 9), first].map(submit),
    );
    expect(large).toEqual({
      id: "d",
      verdict: "deferred",
      reasons: expect.any(Array),
      deferredBy: [
        { limit: "floor", key: "ann", amount: "1.25" },
        { limit: "cap", key: "bo", amount: "0.75" },
      ],
    });
    expect(large?.reasons.join()).toMatch(/1\.25 short.*0\.75 over/);
    expect(small?.balances).toEqual({ ann: "7.75", bo: "3.75" });
    expect(retry).toEqual({ id: "a", verdict: "already applied", reasons: [] });
  },
);

test.for([
  ["an earlier credit", [-100, 150], "10"],
  ["a later credit", [150, -100], "10"],
  ["a credit and a later debit", [-100, 130, 20], "10"],
  ["an earlier debit", [30, 25], "15"],
] as const)(
  "deferredBy has the amount that is missing after a batch with %s",
  async ([, debits, amount]) => {
    const { submit } = await (await createDatabase()).open({ details: true });
    const batch = debits.map((debit) =>
      debit > 0
        ? transfer(`t${debit}`, "cy", "bo", debit)
        : transfer("credit", "ann", "cy", -debit),
    );
    const verdicts = await Promise.all(batch.map(submit));
    expect(verdicts.flatMap(({ deferredBy = [] }) => deferredBy)).toEqual([
      { limit: "no overdraft", key: "cy", amount },
    ]);
  },
);

test("deferredBy omits a limit under which the batch has made room", async () => {
  const limits = { floor: { atLeast: 0 }, cap: { atMost: 100, key: "bo" } };
  const db = await createDatabase();
  const { submit } = await db.open({ sources: [createRulesFile({ limits })], details: true });
  const batch = [transfer("fund", "ann", "cy", 10), transfer("pay", "cy", "bo", 45)];
  const [, pay] = await Promise.all(batch.map(submit));
  expect(pay?.deferredBy).toEqual([{ limit: "cap", key: "bo", amount: "5" }]);
});

test.for([
  ["the loop", undefined],
  ["a transaction", () => undefined],
] as const)('a deferral in %s names no "after" limit that would hold', async ([, write]) => {
  const db = await createDatabase();
  const total = "300 - (select sum(balance) from accounts o where o.account <> accounts.account)";
  const limits = { floor: { atLeast: 0 }, total: { atMost: { sql: total }, check: "after" } };
  const operations = {
    transfer: { takes: ["source"], adds: ["target"], amount: "amount" },
    deposit: { adds: ["target"], amount: "amount" },
  };
  const sources = [createRulesFile({ operations, limits })];
  const { submit } = await db.open({ sources, write, details: true });
  const deposit = { id: "c", operation: "deposit", input: { target: "bo", amount: 2 } };
  const batch = [transfer("a", "cy", "bo", 41), transfer("b", "cy", "bo", 40), deposit];
  const verdicts = await Promise.all(batch.map(submit));
  expect(verdicts.map(({ deferredBy }) => deferredBy)).toEqual([
    [{ limit: "floor", key: "cy", amount: "1" }],
    undefined,
    [{ limit: "total", key: "bo", amount: "2" }],
  ]);
  expect(verdicts[0]?.reasons.join()).not.toContain("total");
});

test.for([
  ["a transaction", ""],
  ["the loop", " + (select 0 * count(*) from accounts o)"],
] as const)(
  "refusedBy names each cause in %s, whatever a condition is called",
  async ([, subquery]) => {
    const db = await createDatabase(
      `${accountsTableSql}; update accounts set note = null where account = 'cy'`,
    );
    const rules = {
      limits: { floor: { atLeast: { sql: `0 * length(note)${subquery}` } } },
      conditions: {
        "reused id": { sql: "account <> 'ann'", on: "adds" },
        "invalid amount": { sql: "input ->> 'amount' <> '13'" },
      },
    };
    const sources = [createRulesFile(rules)];
    const [detailed, plain] = [
      await db.open({ sources, details: true }),
      await db.open({ sources }),
    ];
    await plain.submit(transfer("used", "ann", "bo", 1));
    const batch = [
      transfer("a", "bo", "ann", 1),
      transfer("b", "ann", "bo", 13),
      transfer("c", "cy", "bo", 1),
      transfer("d", "ann", "bo", 0),
      transfer("used", "ann", "bo", 2),
    ];
    const verdicts = await Promise.all(batch.map(detailed.submit));
    expect(verdicts.map(({ refusedBy }) => refusedBy)).toEqual([
      { cause: "condition", name: "reused id", key: "ann" },
      { cause: "condition", name: "invalid amount", key: "ann" },
      { cause: "invalid limit", name: "floor", key: "cy" },
      { cause: "invalid amount" },
      { cause: "reused id" },
    ]);
    expect(await Promise.all(batch.map(plain.submit))).toStrictEqual(
      verdicts.map(({ id, reasons }) => ({ id, verdict: "refused", reasons })),
    );
  },
);

test("refusedBy names a Bosatsu Require as a condition without a key", async () => {
  const converted = await convertRuleSources([createRulesFile()], { hasDatabase: true });
  if (!converted.ok) throw new Error(converted.error);
  const sources = converted.value.sources.map(({ text }) => ({ path: "spec.bosatsu", text }));
  const { submit } = await (await createDatabase()).open({ sources, details: true });
  expect((await submit(transfer("a", "ann", "bo", 0))).refusedBy).toEqual({
    cause: "condition",
    name: "amount above 0",
  });
});

test.for([1, 999])(
  "without details, the verdict on a transfer of %i has no further field",
  async (amount) => {
    const { submit } = await (await createDatabase()).open();
    expect(Object.keys(await submit(transfer("a", "ann", "bo", amount)))).toEqual([
      "id",
      "verdict",
      "reasons",
    ]);
  },
);
