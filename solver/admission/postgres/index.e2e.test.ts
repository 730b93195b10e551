import { describe, expect, test } from "vitest";
import { getTemplateFiles } from "../../init/templates.ts";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "./database.testing.ts";
import type { Operation } from "./index.ts";

const { admin, createDatabase } = await useTestServer();

/** Selects the ids that each transaction applied. */
const idsByTransactionSql = `select string_agg(id, ' ' order by id) from yichus_applied_accounts_balance
  group by xmin::text::bigint order by xmin::text::bigint`;

describe("submit", () => {
  test("resolves after the commit, and batches the operations that arrive meanwhile", async () => {
    const db = await createDatabase();
    const { submit } = await db.open();
    const other = await db.connect();
    await other.query("begin; select from accounts for update");
    const first = submit(transfer("a", "ann", "bo", 1));
    await db.waitUntilBlocked();
    const later = ["b", "c"].map((id) => submit(transfer(id, "ann", "bo", 1)));
    expect(await Promise.race([first, "pending"])).toBe("pending");
    await other.query("commit");
    expect(await first).toEqual({ id: "a", verdict: "admitted", reasons: [] });
    await Promise.all(later);
    expect(await db.sql(idsByTransactionSql)).toEqual([["a"], ["b c"]]);
  });

  test("retries a deferred operation only while the balances after a commit could allow it", async () => {
    const db = await createDatabase();
    const { submit } = await db.open();
    const order: string[] = [];
    const [oversized, ...chain] = await Promise.all(
      [
        transfer("hopeless", "bo", "cy", 999),
        transfer("a", "ann", "bo", 200),
        transfer("b", "bo", "cy", 260),
        transfer("c", "cy", "ann", 300),
      ].map((operation) => submit(operation).finally(() => order.push(operation.id))),
    );
    expect(chain.map(({ verdict }) => verdict)).toEqual(["admitted", "admitted", "admitted"]);
    expect(await db.sql(idsByTransactionSql)).toEqual([["a"], ["b"], ["c"]]);
    expect(order).toEqual(["hopeless", "a", "b", "c"]);
    expect(oversized?.verdict).toBe("deferred");
    expect(oversized?.reasons[0]).toContain("it takes 999, but the headroom is 60");
  });

  test("applies an id once when it is submitted several times at once", async () => {
    const db = await createDatabase();
    const { submit } = await db.open();
    const submitted = [5, 5, 6].map((amount) => submit(transfer("a", "ann", "bo", amount)));
    expect(await collectOutcomes(submitted)).toEqual(["admitted", "already applied", "refused"]);
    expect(await db.readBalances()).toMatchObject({ ann: "195" });
  });

  test("fails only the operation that is malformed or that the table rejects", async () => {
    const db = await createDatabase(
      `${accountsTableSql}; alter table accounts add check (balance <> 39)`,
    );
    const { submit } = await db.open();
    const operations = [
      transfer("a", "ann", "bo", 1),
      transfer("check", "cy", "bo", 1),
      transfer("fraction", "ann", "bo", 1.5),
      transfer("rounded", "ann", "bo", 2 ** 53),
      transfer("", "ann", "bo", 1),
      { id: "handler", operation: "steal", input: {} },
      undefined as unknown as Operation,
      transfer("negative", "ann", "bo", -1),
      transfer("b", "ann", "bo", 1),
    ];
    expect(await collectOutcomes(operations.map(submit))).toEqual([
      "admitted",
      ...Array(6).fill("operation"),
      "refused",
      "admitted",
    ]);
    expect(await db.readBalances()).toEqual({ ann: "198", bo: "62", cy: "40" });
  });

  test("rejects operations when the queue is full or closed, and still commits those that were queued before close", async () => {
    const db = await createDatabase();
    const { submit, close } = await db.open({ queueMax: 3, batchMax: 2 });
    const pay = (id: string) => submit(transfer(id, "ann", "bo", 1));
    const submitted = ["a", "b", "c", "d"].map(pay);
    const closed = close();
    const all = collectOutcomes([...submitted, pay("e")]);
    await closed;
    expect(await db.sql(idsByTransactionSql)).toEqual([["a b"], ["c"]]);
    expect(await all).toEqual(["admitted", "admitted", "admitted", "queue full", "closed"]);
    const connected = `select from pg_stat_activity where application_name = 'yichus' and usename = user`;
    await expect.poll(() => db.sql(connected)).toEqual([]);
  });

  test("accepts decimal amounts when a scale is set, and prints decimal amounts in the reasons for a deferral", async () => {
    const db = await createDatabase(accountsTableSql.replace("bigint", "numeric(9, 2)"));
    const { submit } = await db.open({ scale: 2 });
    await Promise.all([0.1, "12.50", 3].map((it) => submit(transfer(`${it}`, "cy", "bo", it))));
    expect(await db.readBalances()).toMatchObject({ cy: "24.40" });
    expect((await submit(transfer("x", "cy", "bo", 25))).reasons[0]).toContain("0.60 short");
    await expect(submit(transfer("y", "cy", "bo", "0.001"))).rejects.toThrow("/input/amount");
  });

  test("splits a batch so that at most searchBound operations touch the keys of a property", async () => {
    const db = await createDatabase();
    const property = 'KeyProperty("even", ["cy"], _ -> True)';
    const text = (getTemplateFiles("transfer").get("transfer.bosatsu") ?? "")
      .replace("Spec, Operation", "Spec, KeyProperty, Operation")
      .replace("  bounds: [", `  properties: [${property}],\n  bounds: [`);
    const { submit } = await db.open({ sources: [{ path: "a.bosatsu", text }], searchBound: 2 });
    await Promise.all(["a", "b", "c"].map((id) => submit(transfer(id, "ann", "cy", 1))));
    expect(await db.sql(idsByTransactionSql)).toEqual([["a b"], ["c"]]);
  });

  test.for([
    ["a deadlock", "raise deadlock_detected"],
    ["a serialization failure", "raise serialization_failure"],
    ["a terminated connection", "perform pg_terminate_backend(pg_backend_pid()), pg_sleep(60)"],
  ])("applies an operation once after %s in a deferred trigger", async ([, fault]) => {
    const db = await createDatabase(`${accountsTableSql}; create sequence calls;
      create function fail() returns trigger language plpgsql as $$
        begin if nextval('calls') = 1 then ${fault}; end if; return null; end $$;
      create constraint trigger fail after update on accounts initially deferred
        for each row execute function fail()`);
    const { submit } = await db.open();
    expect(await submit(transfer("a", "ann", "bo", 5))).toMatchObject({ verdict: "admitted" });
    expect(await db.readBalances()).toEqual({ ann: "195", bo: "65", cy: "40" });
    expect(await db.sql("select last_value::int from calls")).toEqual([[3]]);
  });

  test("reports an unknown outcome if it cannot reconnect after COMMIT, and recovers later", async () => {
    const db = await createDatabase();
    let seconds = 600;
    // The query of a holdable cursor runs during COMMIT.
    const { submit } = await db.open({
      write: (_, client) =>
        client.query(`declare c cursor with hold for select pg_sleep(${seconds})`),
    });
    const lost = collectOutcomes([submit(transfer("a", "ann", "bo", 5))]);
    const sleeping = "from pg_stat_activity where wait_event = 'PgSleep'";
    await expect.poll(() => db.sql(`select ${sleeping}`)).toHaveLength(1);
    await admin.query(`alter role ${db.role} nologin`);
    await admin.query(`select pg_terminate_backend(pid) ${sleeping}`);
    expect(await lost).toEqual(["unknown outcome"]);
    await admin.query(`alter role ${db.role} login`);
    seconds = 0;
    expect(await submit(transfer("a", "ann", "bo", 5))).toMatchObject({ verdict: "admitted" });
  });

  test("locks every key of a bounded sum that the operation changes, and no keys of other sums", async () => {
    const db = await createDatabase(`${accountsTableSql}; insert into accounts values ('dee', 0)`);
    const limits = { reserve: { atLeast: 50, sumOf: ["bo", "cy"] } };
    const { submit } = await db.open({ sources: [createRulesFile({ limits })] });
    const other = await db.connect();
    await other.query("begin; update accounts set balance = 0 where account = 'cy'");
    expect(await submit(transfer("a", "ann", "dee", 1))).toMatchObject({ verdict: "admitted" });
    const submitted = submit(transfer("b", "bo", "ann", 20));
    await db.waitUntilBlocked();
    await other.query("commit");
    expect(await submitted).toMatchObject({ verdict: "deferred" });
  });

  test("applies both operations when two admitters create the same key", async () => {
    const db = await createDatabase();
    const sources = [createRulesFile({ newKeys: 5 })];
    const admitters = [await db.open({ sources }), await db.open({ sources })];
    const other = await db.connect();
    // Both decide that the key is missing before either can insert it.
    await other.query("begin; lock table accounts in share mode");
    const submitted = admitters.map(({ submit }, index) =>
      submit(transfer(`t${index}`, index === 0 ? "ann" : "bo", "dee", 10)),
    );
    await db.waitUntilBlocked(2);
    await other.query("commit");
    expect(await collectOutcomes(submitted)).toEqual(["admitted", "admitted"]);
    expect(await db.readBalances()).toEqual({ ann: "190", bo: "50", cy: "40", dee: "25" });
  });

  test("counts a row towards a bounded sum when another writer inserts that row during the decision", async () => {
    const db = await createDatabase();
    const limits = { cap: { atMost: 100, sumOf: ["cy", "dee"] } };
    const { submit } = await db.open({ sources: [createRulesFile({ limits, newKeys: 0 })] });
    const other = await db.connect();
    await other.query("begin; insert into accounts values ('dee', 60)");
    const submitted = submit(transfer("a", "ann", "cy", 1));
    await db.waitUntilBlocked();
    await other.query("commit");
    expect(await submitted).toMatchObject({ verdict: "deferred" });
  });
});

test("openAdmitter rejects invalid options and sources with a setup error", async () => {
  const db = await createDatabase();
  const sources = [{ path: "rules.json", text: "{}" }];
  for (const options of [{ batchMax: 0 }, { sources }, { sources: [] }, { table: "" }]) {
    await expect(db.open(options)).rejects.toMatchObject({ code: "setup" });
  }
});
