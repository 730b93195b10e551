import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { describe, expect, test } from "vitest";
import { nightly } from "../../../tests/support/nightly.ts";
import { verifyCertificate } from "../../index.ts";
import { getTemplateFiles } from "../../init/templates.ts";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "./database.testing.ts";
import type {
  AdmittedOperation,
  AdmitterOptions,
  TransactionClient,
  WriteCallback,
} from "./index.ts";

const { admin, createDatabase } = await useTestServer();

const pay = (id: string, source = "ann") => transfer(id, source, "bo", 1);
const toBatch = (...rows: readonly string[]) => ({
  "batch.csv": ["id,source,target,amount", ...rows, ""].join("\n"),
});
const createTriggerSql = (body: string) => `
  create or replace function f() returns trigger language plpgsql as $$ begin ${body}; return new; end $$;
  create or replace trigger f before update on accounts for each row when (new.account = 'cy') execute function f()`;

test("a policy, or a trigger with any SQLSTATE, fails only its operation, and the error has its id", async () => {
  const db = await createDatabase();
  const { submit } = await db.open();
  const states = [
    "08006",
    "40001",
    "42501",
    "55P03",
    "58030",
    ...nightly("0A000", "25006", "28000", "3D000", "53300", "57014", "57P01", "XX000"),
  ];
  const causes = [
    ...states.map((state) => createTriggerSql(`raise sqlstate '${state}'`)),
    createTriggerSql("delete from nowhere"),
    `drop function f cascade; alter table accounts enable row level security, force row level security;
     create policy p on accounts using (true) with check (account <> 'cy')`,
  ];
  for (const [index, cause] of causes.entries()) {
    await db.sql(cause);
    const submitted = [pay(`a${index}`), pay("bad", "cy"), pay(`b${index}`)].map(submit);
    expect(await collectOutcomes(submitted), cause).toEqual(["admitted", "operation", "admitted"]);
    await expect(submitted[1]).rejects.toMatchObject({
      id: "bad",
      message: expect.stringContaining('"bad"'),
    });
  }
});

describe("an operation that waits for a lock", () => {
  test.for([
    ["its row", "", "select from accounts where account = 'cy' for update"],
    [
      "a lock that a trigger takes",
      createTriggerSql("perform pg_advisory_xact_lock(1)"),
      "select pg_advisory_xact_lock(1)",
    ],
  ])("on %s lets the others commit, and commits after the release", async ([, setup, lock]) => {
    const db = await createDatabase(`${accountsTableSql}; ${setup}`);
    const { submit } = await db.open();
    const other = await db.connect();
    await other.query(`begin; ${lock}`);
    const blocked = submit(pay("blocked", "cy"));
    for (const id of ["a", "b"])
      expect(await submit(pay(id))).toMatchObject({ verdict: "admitted" });
    expect(await db.readBalances()).toMatchObject({ cy: "40" });
    await other.query("commit");
    expect(await blocked).toMatchObject({ verdict: "admitted" });
  });

  test("fails alone after lock_timeout, in the library and in the command", async () => {
    const db = await createDatabase();
    await admin.query(`alter role ${db.role} set lock_timeout = 50`);
    const { submit } = await db.open();
    await (await db.connect()).query("begin; select from accounts where account = 'cy' for update");
    const submitted = [pay("a", "cy"), pay("b")].map(submit);
    expect(await collectOutcomes(submitted)).toEqual(["database", "admitted"]);
    await expect(submitted[0]).rejects.toThrow(
      /This submission wrote nothing: .* An earlier one with the same id may have committed\.$/,
    );
    expect((await db.admit(toBatch("c,cy,bo,1", "d,ann,bo,1"))).stdout).toContain(
      "Failed: c\nCommitted 1 operation",
    );
  });

  test("is never written once its signal aborts, and frees its place in the queue", async () => {
    const db = await createDatabase();
    const { submit } = await db.open({ queueMax: 1 });
    const other = await db.connect();
    await other.query("begin; select from accounts for update");
    const controller = new AbortController();
    const aborted = collectOutcomes([submit(pay("a"), { signal: controller.signal })]);
    await db.waitUntilBlocked();
    controller.abort();
    const late = collectOutcomes([submit(pay("b"), { signal: controller.signal })]);
    const next = submit(pay("c"));
    await other.query("commit");
    expect([await aborted, await late]).toEqual([["aborted"], ["aborted"]]);
    await next;
    expect(await db.sql("select id from yichus_applied_accounts_balance")).toEqual([["c"]]);
  });
});

describe("an operation that would be deferred after overtaking a blocked one", () => {
  /** Opens an admitter on a table whose row `cy` is locked. */
  async function openWithLock(options: Partial<AdmitterOptions> = {}) {
    const db = await createDatabase(
      `${accountsTableSql}; insert into accounts values ('dee', 0), ('eve', 0), ('fay', 0)`,
    );
    const { submit } = await db.open(options);
    const other = await db.connect();
    await other.query("begin; select from accounts where account = 'cy' for update");
    return { db, submit, release: () => other.query("commit") };
  }

  test("waits only if earlier operations could make it fit, directly or in a chain", async () => {
    const { db, submit, release } = await openWithLock();
    const tooEarly = submit(transfer("too early", "dee", "ann", 1));
    const funded = [transfer("fund", "cy", "dee", 30), transfer("pay", "dee", "eve", 20)].map(
      submit,
    );
    const unfunded = [
      transfer("too large", "dee", "ann", 31),
      transfer("unrelated", "bo", "ann", 61),
    ];
    expect(await collectOutcomes([tooEarly, ...unfunded.map(submit)])).toEqual(
      Array(3).fill("deferred"),
    );
    funded.push(submit(transfer("chained", "eve", "fay", 20)));
    const outbid = submit(transfer("outbid", "dee", "ann", 20));
    expect(await submit(pay("overtakes"))).toMatchObject({ verdict: "admitted" });
    await release();
    expect(await collectOutcomes([...funded, outbid])).toEqual([
      ...Array(3).fill("admitted"),
      "deferred",
    ]);
    expect(await db.readBalances()).toMatchObject({ cy: "10", dee: "10", eve: "0", fay: "20" });
  });

  const withLimit = (limit: object) => createRulesFile({ limits: { limit } });
  const propertySpec = (getTemplateFiles("transfer").get("transfer.bosatsu") ?? "")
    .replace("Spec, Operation", "Spec, KeyProperty, Operation")
    .replace(
      "  bounds: [",
      `  properties: [KeyProperty("either", ["dee", "bo"], all -> all matches [0, _] | [_, 0])],\n  bounds: [`,
    );

  test.for([
    ["an upper bound", withLimit({ atMost: 60, key: "bo" })],
    ["a bounded sum", withLimit({ atMost: 60, sumOf: ["bo", "dee"] }), "dee"],
    ["a property", { path: "a.bosatsu", text: propertySpec }, "dee"],
  ] as const)("waits for an operation that makes room under %s", async ([, source, target]) => {
    const { submit, release } = await openWithLock({ sources: [source] });
    const operations = [
      transfer("room", "bo", "cy", 60),
      transfer("fill", "ann", target ?? "bo", 5),
    ];
    const outcomes = collectOutcomes(operations.map(submit));
    await submit(transfer("overtakes", "ann", "eve", 1));
    await release();
    expect(await outcomes).toEqual(["admitted", "admitted"]);
  });

  test("under a subquery, waits for a change to its own balance, but not to its bound", async () => {
    const atMost = { sql: "60 - (select balance from accounts o where o.account = 'bo')" };
    const limits = { floor: { atLeast: 0 }, shared: { atMost, key: "eve" } };
    const { submit, release } = await openWithLock({ sources: [createRulesFile({ limits })] });
    const waiting = [
      transfer("room", "bo", "cy", 60),
      transfer("fund", "cy", "dee", 30),
      transfer("pay", "dee", "fay", 20),
    ].map(submit);
    const fill = transfer("fill", "ann", "eve", 5);
    expect(await submit(fill)).toMatchObject({ verdict: "deferred" });
    await release();
    expect(await collectOutcomes(waiting)).toEqual(Array(3).fill("admitted"));
    expect(await submit(fill)).toMatchObject({ verdict: "admitted" });
  });

  test("is deferred as soon as the blocked operation is aborted", async () => {
    const { submit } = await openWithLock();
    const controller = new AbortController();
    const outcomes = collectOutcomes([
      submit(transfer("fund", "cy", "dee", 30), { signal: controller.signal }),
      submit(transfer("pay", "dee", "eve", 20)),
    ]);
    await submit(pay("overtakes"));
    controller.abort();
    expect(await outcomes).toEqual(["aborted", "deferred"]);
  });
});

test("a signal that aborts during the write gives an unknown outcome, which a retry resolves", async () => {
  const db = await createDatabase();
  const controller = new AbortController();
  const { submit } = await db.open({ write: () => controller.abort() });
  expect(await collectOutcomes([submit(pay("a"), { signal: controller.signal })])).toEqual([
    "unknown outcome",
  ]);
  expect(await submit(pay("a"))).toMatchObject({ verdict: "already applied" });
  await expect(submit(pay("b"), { deadline: 5 } as object)).rejects.toThrow("must be { signal }");
});

test("a callback that passes a cursor fails only its own operation", async () => {
  const db = await createDatabase();
  const query = { text: "select 1", submit: () => undefined };
  const { submit } = await db.open({
    write: async (operations, client) => {
      if (operations.some(({ id }) => id === "a")) await client.query(query);
    },
  });
  const outcomes = await collectOutcomes([submit(pay("a")), submit(pay("b"))]);
  expect(outcomes).toEqual(["operation", "admitted"]);
});

describe("the command", () => {
  test("commits the others in one transaction when operations fail alone or in combination", async () => {
    const db = await createDatabase(
      `${accountsTableSql}; alter table accounts add check (balance >= 35)`,
    );
    const batch = toBatch(
      "a,cy,ann,3",
      "alone,bo,ann,30",
      "b,ann,bo,1",
      "excess,cy,ann,3",
      "c,cy,ann,1",
    );
    const run = await db.admit(batch, { result: "result.json" });
    expect(run).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('Operation "alone": PostgreSQL rejected'),
    });
    expect(await db.readBalances()).toEqual({ ann: "203", bo: "61", cy: "36" });
    expect(
      await db.sql("select distinct xmin::text from yichus_applied_accounts_balance"),
    ).toHaveLength(1);
    const result = run.files[0]?.text ?? "";
    expect(decodeAdmission(result).database?.failed).toMatchObject([
      { id: "alone" },
      { id: "excess" },
    ]);
    expect(await verifyCertificate(result)).toMatchObject({ ok: true });
  });

  test("with --abort-on-failure, writes nothing and exits with 2 if an operation fails, but not if one is deferred", async () => {
    const db = await createDatabase(
      `${accountsTableSql}; alter table accounts add check (balance >= 35)`,
    );
    const flags = { "abort-on-failure": true, result: "out.json", carry: "queue.json" } as const;
    const run = await db.admit(toBatch("a,ann,bo,1", "bad,cy,ann,6", "b,ann,bo,1"), flags);
    expect(run).toMatchObject({ exitCode: 2, stdout: "", files: [] });
    expect(run.stderr.match(/Operation "\w+"/g)).toEqual(['Operation "bad"']);
    expect(await db.readBalances()).toEqual({ ann: "200", bo: "60", cy: "40" });
    expect(await db.sql("table yichus_applied_accounts_balance")).toEqual([]);
    expect((await db.admit(toBatch("a,ann,bo,1", "large,cy,bo,99"), flags)).exitCode).toBe(0);
    expect(await db.readBalances()).toMatchObject({ ann: "199" });
  });

  test("keeps queued operations that fail in the queue, and commits the new batch", async () => {
    const db = await createDatabase(
      `${accountsTableSql}; alter table accounts add check (balance <= 240)`,
    );
    const carry = { carry: "queue.json" };
    const first = await db.admit(toBatch("rejected,cy,ann,50", "reused,cy,bo,50"), carry);
    await db.sql("update accounts set balance = 200 where account = 'cy'");
    await db.admit(toBatch("reused,cy,bo,1"));
    const queue = { "queue.json": first.files[0]?.text ?? "" };
    const run = await db.admit({ ...toBatch("new,cy,bo,1"), ...queue }, carry);
    expect(run.stdout).toContain("Failed: rejected reused\nCommitted 1 operation");
    expect(JSON.parse(run.files[0]?.text ?? "").operations).toEqual(
      JSON.parse(queue["queue.json"]).operations,
    );
  });
});

describe("the user's writes", () => {
  test("get the admitted operations in order, with the balances around each leg", async () => {
    const db = await createDatabase(`
      create table accounts (id int, currency text, balance numeric(9, 2), primary key (id, currency));
      insert into accounts values (1, 'a/b', 10), (2, 'a/b', 0);
      create table history (position serial, line text)`);
    const legs = ["amount", "fee"].map((amount) => ({
      takes: ["source/currency"],
      adds: ["target/currency"],
      amount,
    }));
    const writes = [
      `-- comment
       with lines as (select concat_ws(' ', operation_id, input ->> 'fee', id, currency, balance_before, balance_after)
         from admitted order by ordinal, leg) insert into history (line) table lines;`,
    ];
    const received: AdmittedOperation[] = [];
    const { submit } = await db.open({
      sources: [createRulesFile({ operations: { pay: { legs } }, writes })],
      keyColumn: ["id", "currency"],
      scale: 2,
      write: (operations) => received.push(...operations),
    });
    const input = { source: "1", target: "2", currency: "a/b", fee: "0.5" };
    const submitted = [2, 99, 3].map((amount) =>
      submit({ id: `p${amount}`, operation: "pay", input: { ...input, amount } }),
    );
    expect(await collectOutcomes(submitted)).toEqual(["admitted", "deferred", "admitted"]);
    const lines = (await db.sql("select line from history order by position")).flat();
    expect(lines).toHaveLength(8);
    expect(lines.slice(2, 5)).toEqual([
      "p2 0.50 1 a/b 8.00 7.50",
      "p2 0.50 2 a/b 2.00 2.50",
      "p3 0.50 1 a/b 7.50 4.50",
    ]);
    expect(received.map(({ id }) => id)).toEqual(["p2", "p3"]);
    expect(received[1]?.legs[3]).toEqual({
      key: "2/a%2Fb",
      keyParts: ["2", "a/b"],
      delta: "0.50",
      before: "5.50",
      after: "6.00",
    });
  });

  test.for<[string, (client: TransactionClient) => unknown]>([
    ["throws", () => Promise.reject(new Error("no"))],
    ["ignores a failed query", ({ query }) => void query("delete from nowhere")],
    ["commits", ({ query }) => query("/* now */ COMMIT")],
    ["commits in a second statement", ({ query }) => query("select 1; commit")],
    ["passes a value that cannot be sent", ({ query }) => query("select $1::json", [{ big: 1n }])],
    [
      "changes a balance",
      ({ query }) => query("update accounts set balance = 0 where account = 'bo'"),
    ],
  ])(
    "commit nothing of an operation for which the callback %s, and all of the others",
    async ([, fail]) => {
      const db = await createDatabase(`${accountsTableSql}; create table outbox (id text)`);
      const write: WriteCallback = async (operations, client) => {
        const ids = operations.map(({ id }) => id);
        await client.query("insert into outbox select unnest($1::text[])", [ids]);
        if (ids.includes("bad")) await fail(client);
      };
      const { submit } = await db.open({ write });
      const submitted = ["a", "bad", "b"].map((id) => submit(pay(id)));
      expect(await collectOutcomes(submitted)).toEqual(["admitted", "operation", "admitted"]);
      expect(await db.sql("table outbox")).toEqual([["a"], ["b"]]);
      expect(await db.readBalances()).toMatchObject({ ann: "198", bo: "62" });
    },
  );

  test("of the command are committed once, and not for the operation that fails a deferred constraint", async () => {
    const db = await createDatabase(`${accountsTableSql};
      create table outbox (id text unique initially deferred); insert into outbox values ('bad')`);
    const writes = ["insert into outbox select operation_id from admitted where leg = 1"];
    const files = {
      ...toBatch("a,ann,bo,1", "bad,ann,bo,1", "c,ann,bo,1"),
      "rules.json": createRulesFile({ writes }).text,
    };
    expect((await db.admit(files)).stdout).toContain("Failed: bad\nCommitted 2 operations");
    expect(await db.sql("select id from outbox order by id")).toEqual([["a"], ["bad"], ["c"]]);
  });
});
