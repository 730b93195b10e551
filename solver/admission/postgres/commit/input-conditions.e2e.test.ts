import { describe, expect, test } from "vitest";
import { collectOutcomes, createRulesFile, useTestServer } from "../database.testing.ts";
import type { AdmitterOptions, Operation } from "../index.ts";
import { openObservedTarget, settle } from "./paths.testing.ts";

const { createDatabase } = await useTestServer();

const schemaSql = `
create table accounts (account text primary key, balance int not null, leg int default 5, is_open boolean default true);
insert into accounts values ('ann', 100), ('bo', 100), ('__proto__', 100);
insert into accounts values ('shut', 100, 5, false);
create table orders (account text, customer text)`;

const operations = {
  pay: { takes: ["source"], adds: ["target"], amount: "amount", notes: ["level"] },
  top_up: { adds: ["target"], amount: "amount", notes: ["level"] },
};
const pay = (source: string, target: string, amount: number, level = "") =>
  ["pay", { source, target, amount, level }] as const;
const toBatch = (moves: readonly (readonly [string, Operation["input"]])[]) =>
  moves.map(([operation, input], index) => ({ id: `o${index}`, operation, input }));

describe("a condition on the row and the input", () => {
  const conditions = {
    small: { sql: "(input ->> 'amount')::int < 10 * leg -- a comment", on: "adds" },
    open: { sql: "is_open" },
    cleared: { sql: "(admitted.input ->> 'level')::int >= accounts.leg", on: "takes" },
  };
  const history = "insert into orders select account, input ->> 'level' from admitted";
  // biome-ignore format: one case per line.
  const cases = [
    [pay("ann", "__proto__", 49, "5"), "^admitted"],
    [["top_up", { target: "ann", amount: 1 }], "^admitted"],
    [pay("ann", "bo", 1, "4"), '"cleared on ann"'],
    [pay("bo", "ann", 50, "9"), '"small on ann"'],
    [pay("bo", "bo", 50, "9"), '"small on bo"'],
    [pay("shut", "ann", 1, "0"), '"open on shut"'],
    [pay("bo", "shut", 50, "9"), '"small on shut"'],
    [pay("bo", "ann", 1, "high"), "^AdmissionError.*invalid input syntax"],
    [pay("shut", "ann", 1, "high"), "^AdmissionError.*invalid input syntax"],
    [pay("bo", "ann", 1), "^AdmissionError.*The input has no value for level"],
    [pay("bo", "ann", 0, "high"), '"amount above 0"'],
    [pay("bo", "new", 1, "9"), "^inconclusive"],
    [pay("new", "bo", 1, "4"), "^inconclusive"],
  ] as const;
  const withNewKeys = [
    ...cases.slice(0, -2),
    [pay("bo", "new", 1, "9"), "^admitted"],
    [pay("bo", "newest", 500, "4"), '"cleared on bo"'],
    [pay("newer", "bo", 1, "4"), '"cleared on newer"'],
  ] as const;

  test.for([
    ["transactions", false, {}, cases],
    ["the loop", true, {}, cases],
    ["transactions that create rows", false, { newKeys: 9 }, withNewKeys],
    ["a loop that creates rows", true, { newKeys: 9 }, withNewKeys],
  ] as const)(
    "gives each operation its own outcome in %s",
    async ([, isLooped, more, expected]) => {
      const db = await createDatabase(schemaSql);
      const { target, paths } = await openObservedTarget(db.url, {
        rules: { operations, conditions, ...more },
      });
      const guardedWriter = isLooped ? target.guardedWriter : undefined;
      if (guardedWriter) guardedWriter.loopedBatches = 1;
      const outcomes = await settle(
        { ...target, guardedWriter },
        toBatch(expected.map(([move]) => move)),
      );
      expect(outcomes).toEqual(expected.map(([, pattern]) => expect.stringMatching(pattern)));
      if (isLooped) expect(paths).toEqual(["transaction", "loop"]);
      expect(await db.readBalances()).toMatchObject({ ann: "52", shut: "100" });
    },
  );

  test.for([[[]], [[history]]])(
    "is tested for every leg in a guarded write, with the writes %j",
    async ([writes]) => {
      const db = await createDatabase(schemaSql);
      const limits = { floor: { atLeast: 0, except: ["shut"] } };
      const { target, paths } = await openObservedTarget(db.url, {
        rules: { operations, conditions, limits, writes },
      });
      const passing = [cases[0][0], cases[1][0]];
      const batch = toBatch([...passing, ...passing, pay("ann", "bo", 1, "4")]);
      expect(await settle(target, batch.slice(0, 2))).toEqual(["admitted", "admitted"]);
      expect(paths.splice(0)).toEqual(["statement"]);
      expect(await settle(target, batch.slice(2))).toEqual([
        "admitted",
        "admitted",
        expect.stringContaining("cleared on ann"),
      ]);
      expect(paths).toEqual(["statement", "transaction"]);
    },
  );

  test.for([false, true])(
    "uses the row as a writer has left it during the wait (loop: %s)",
    async (isLooped) => {
      const db = await createDatabase(schemaSql);
      const { target } = await openObservedTarget(db.url, { rules: { operations, conditions } });
      if (isLooped && target.guardedWriter) target.guardedWriter.loopedBatches = 1;
      const writer = await db.connect();
      await writer.query("begin; update accounts set leg = 6 where account = 'ann'");
      const pending = settle(target, toBatch([pay("ann", "bo", 1, "5"), pay("ann", "bo", 1, "6")]));
      await db.waitUntilBlocked();
      await writer.query("commit");
      expect(await pending).toEqual([expect.stringContaining("cleared on ann"), "admitted"]);
    },
  );
});

describe("a cap per customer", () => {
  const order = { order: { adds: ["account"], notes: ["customer"] } };
  const cap = {
    sql: "(select count(*) from orders o where o.account = accounts.account and customer = input ->> 'customer') < 2",
  };
  const rules = { operations: order, conditions: { cap }, writesPer: "operation" };
  const writes = ["insert into orders select account, input ->> 'customer' from admitted"];
  const customers = ["x", "x", "x", "y", "x"];
  const batch = toBatch(customers.map((customer) => ["order", { account: "ann", customer }]));
  const verdicts = ["admitted", "admitted", "refused", "admitted", "refused"];
  const write: AdmitterOptions["write"] = async (admitted, client) => {
    for (const { input } of admitted)
      await client.query("insert into orders values ('ann', $1::jsonb ->> 'customer')", [input]);
  };

  test.for([
    ["writes", { sources: [createRulesFile({ ...rules, writes })] }],
    ["a callback", { sources: [createRulesFile(rules)], write }],
  ] as const)(
    "counts the earlier operations of a service with %s, and not a retry",
    async ([, options]) => {
      const { submit } = await (await createDatabase(schemaSql)).open(options);
      expect(await collectOutcomes(batch.map(submit))).toEqual(verdicts);
      expect(await collectOutcomes(batch.map(submit))).toEqual(
        verdicts.map((each) => (each === "admitted" ? "already applied" : each)),
      );
    },
  );

  test("counts them in the command, and a dry run warns that it counts only committed ones", async () => {
    const db = await createDatabase(
      `${schemaSql}; insert into orders values ('ann', 'z'), ('ann', 'z')`,
    );
    const rows = [...customers, "z"].map((customer, index) => `o${index},ann,${customer}`);
    const files = {
      "rules.json": createRulesFile({ ...rules, writes }).text,
      "batch.csv": ["id,account,customer", ...rows].join("\n"),
    };
    const listVerdicts = (stdout: string) =>
      JSON.parse(stdout).operations.map(({ verdict }: { verdict: string }) => verdict);
    const dry = await db.admit(files, { format: "json", "dry-run": true });
    expect(listVerdicts(dry.stdout)).toEqual([...customers.map(() => "admitted"), "refused"]);
    expect(dry.stderr).toContain("A real run can give other verdicts");
    expect(listVerdicts((await db.admit(files, { format: "json" })).stdout)).toEqual([
      ...verdicts,
      "refused",
    ]);
  });
});

describe("the name input", () => {
  const open = async (change: string, sql: string, options: Partial<AdmitterOptions> = {}) => {
    const db = await createDatabase(`${schemaSql}; ${change}`);
    return db.open({
      sources: [createRulesFile({ operations, conditions: { test: { sql } } })],
      ...options,
    });
  };
  const ownColumn = `alter table accounts add input jsonb default '{"level": "row"}'`;
  const otherColumn = `alter table orders add input jsonb; insert into orders (input) values ('{"level": "row"}')`;

  // biome-ignore format: one case per line.
  test.for([
    ["the table's own column", ownColumn, "input ->> 'level' = 'row'"],
    ["that column, beside admitted.input", ownColumn, "input ->> 'level' = 'row' and admitted.input ->> 'level' = 'given'"],
    ["a column in a subquery", otherColumn, "exists (select from orders where input ->> 'level' = 'row' and admitted.input ->> 'level' = 'given')"],
    ["the table's column, with a key that is no field", ownColumn, "input ->> 'who' is null and admitted.input ->> 'level' = 'given'"],
    ["a subquery's column, with a key that is no field", otherColumn, "not exists (select from orders where input ->> 'who' = admitted.input ->> 'source')"],
    ["the input, with amounts as in a write", "alter table accounts alter balance type numeric", `input = '{"source": "ann", "target": "bo", "amount": "1.00", "level": "given"}'`],
  ] as const)("refers to %s", async ([, change, sql]) => {
    const { submit } = await open(change, sql, change.includes("numeric") ? { scale: 2 } : {});
    expect(await collectOutcomes(toBatch([pay("ann", "bo", 1, "given")]).map(submit))).toEqual(["admitted"]);
  });

  test.for([
    ["", "balance > (input ->> 'amount')::int", 'reads "balance"'],
    [
      otherColumn,
      "exists (select from orders where input ->> 'who' = admitted.input ->> 'levle')",
      'field "levle"',
    ],
    [
      otherColumn,
      "exists (select from orders where input ->> 'who' = '') or input ->> 'level' = ''",
      "TABLE.input",
    ],
    ["", "admitted.operation <> 'withdraw'", "or remove the condition"],
    ["", "input ->> 'level' = levels", 'column "levels" does not exist'],
    ["alter table accounts add input text", "input ->> 'level' = ''", "write admitted.input"],
  ] as const)("after %j, is rejected in the condition %s", ([change, sql, message]) =>
    expect(open(change, sql)).rejects.toMatchObject({
      code: "setup",
      message: expect.stringContaining(message),
    }),
  );

  test("is rejected in a limit", async () => {
    const limits = { cap: { atMost: { sql: "(input ->> 'amount')::int" } } };
    const db = await createDatabase();
    await expect(db.open({ sources: [createRulesFile({ limits })] })).rejects.toThrow(
      "Only a condition can read",
    );
  });

  test("is refused with a field that no operation declares", async () => {
    await expect(open("", "input ->> 'level' <> input ->> 'levle'")).rejects.toThrow(
      'field "levle"',
    );
  });
});

describe("the name of the operation", () => {
  const cap = "admitted.operation <> 'pay' or (input ->> 'amount')::int <= 10";
  const topUp = ["top_up", { target: "ann", amount: 50 }] as const;
  const toSources = (sql: string) => [
    createRulesFile({ operations, conditions: { cap: { sql } } }),
  ];

  test.for([
    ["a guarded write", 0, ["statement"]],
    ["a transaction", undefined, ["transaction"]],
    ["the loop", 1, ["transaction", "loop"]],
  ] as const)("restricts a condition to one kind in %s", async ([, loopedBatches, expected]) => {
    const db = await createDatabase(schemaSql);
    const rules = { operations, conditions: { cap: { sql: cap } } };
    const { target, paths } = await openObservedTarget(db.url, { rules });
    const batch = toBatch([topUp, pay("ann", "bo", 10), pay("ann", "bo", 11), topUp]);
    const settleOnPath = (part: readonly Operation[]) => {
      const writer = target.guardedWriter;
      const guardedWriter =
        loopedBatches === undefined ? undefined : writer && { ...writer, loopedBatches };
      return settle({ ...target, guardedWriter }, part);
    };
    expect(await settleOnPath(batch.slice(0, 2))).toEqual(["admitted", "admitted"]);
    expect(paths).toEqual(expected);
    expect(await settleOnPath(batch.slice(2))).toEqual([
      expect.stringContaining("cap on ann"),
      "admitted",
    ]);
  });

  const ownColumn = "alter table accounts add operation text default 'row'";
  const otherColumn =
    "alter table orders add operation text; insert into orders (operation) values ('top_up')";

  // biome-ignore format: one case per line.
  test.for([
    ["", "admitted.operation = 'top_up'"],
    [ownColumn, "operation = 'row' and input ->> 'amount' = '50'"],
    [ownColumn, "operation = 'row' and accounts.operation = 'row' and admitted.operation = 'top_up'"],
    [otherColumn, "(select operation from orders) <> 'pay' and exists (select from orders where operation = admitted.operation)"],
  ] as const)("after %j, is read only as admitted.operation in %s", async ([change, sql]) => {
    const db = await createDatabase(`${schemaSql}; ${change}`);
    const { submit } = await db.open({ sources: toSources(sql) });
    expect(await collectOutcomes(toBatch([topUp, pay("ann", "bo", 1)]).map(submit))).toEqual(["admitted", "refused"]);
  });

  test.for([
    "operation = 'pay'",
    "exists (select from orders where operation = admitted.operation)",
  ])("does not stand in for a missing column in %s", async (sql) => {
    const db = await createDatabase(schemaSql);
    await expect(db.open({ sources: toSources(sql) })).rejects.toThrow("is admitted.operation");
  });

  test.for([
    ["admitted.operation <> 'pya' and 'other' <> ''", "pya"],
    ["admitted.operation NOT IN ('pay', 'topup')", "topup"],
  ] as const)("is refused with the unknown name in %s", async ([sql, name]) => {
    const db = await createDatabase(schemaSql);
    await expect(db.open({ sources: toSources(sql) })).rejects.toThrow(`with "${name}"`);
  });
});

test.for([
  ["int", "7", "account"],
  ["char(3)", "abc", "account"],
  ["uuid", "00000000-0000-4000-8000-00000000000a", "account"],
  ["date", "2027-01-05", "account"],
  ["size", "x/l", "account"],
  ["size", "x/l", "room,account"],
] as const)(
  "a condition on the input finds the row of the %s key %s in %s",
  async ([type, key, keyColumn]) => {
    const db = await createDatabase(`create type size as enum ('x/l');
    create table accounts (room int, account ${type} unique, balance int, code text, unique (room, account));
    insert into accounts values (1, '${key}', 0, 'yes')`);
    const rules = {
      operations: { use: { adds: [keyColumn === "account" ? "key" : "'1'/key"], notes: ["code"] } },
      conditions: { code: { sql: "code = input ->> 'code'" } },
    };
    const { submit } = await db.open({ keyColumn, sources: [createRulesFile(rules)] });
    const batch = toBatch(["yes", "no"].map((code) => ["use", { key, code }]));
    expect(await collectOutcomes(batch.map(submit))).toEqual(["admitted", "refused"]);
  },
);
