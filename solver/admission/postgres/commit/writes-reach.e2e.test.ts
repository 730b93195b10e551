import { describe, expect, test } from "vitest";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
  useTestServer,
} from "../database.testing.ts";
import type { WriteCallback } from "../index.ts";
import { openObservedTarget, settle } from "./paths.testing.ts";

const { createDatabase } = await useTestServer();

const transfers = [10, 20, 30].map((amount) => transfer(`t${amount}`, "ann", "bo", amount));
const admitted = ["admitted", "admitted", "admitted"];

test("a deferred trigger runs after its operation's callback, and before the next operation", async () => {
  const db = await createDatabase(`${accountsTableSql};
    create table orders (id text primary key, earlier int, total int); create table lines (id text, amount int);
    create function total() returns trigger language plpgsql as
      'begin update orders set total = (select sum(amount) from lines where id = new.id) where id = new.id; return null; end';
    create constraint trigger total after insert on orders initially deferred for each row execute function total()`);
  const writes = [
    "insert into orders select operation_id, (select sum(total) from orders) from admitted where leg = 1",
  ];
  const write: WriteCallback = async (operations, client) => {
    for (const { id } of operations)
      await client.query("insert into lines values ($1, $2)", [id, id.slice(1)]);
  };
  const { submit } = await db.open({ sources: [createRulesFile({ writes })], write });
  expect(await collectOutcomes(transfers.map((each) => submit(each)))).toEqual(admitted);
  expect(await db.sql("select earlier, total from orders order by id")).toEqual([
    [null, 10],
    [10, 20],
    [30, 30],
  ]);
});

describe("an admitter of another table waits for one that numbers invoices", () => {
  const issue = "insert into invoices select coalesce(max(no), 0) + 1 from invoices";
  const setup = `${accountsTableSql}; create table cards (like accounts including all); insert into cards table accounts;
    create table invoices (no int); create table sales (n int); create table refunds (n int);
    create function issue() returns void language plpgsql as 'begin ${issue}; end';
    create function issue_dynamically() returns void language plpgsql as $$begin execute 'insert into invo' || 'ices values (1)'; end$$;
    create function run() returns trigger language plpgsql as 'begin ${issue}; return new; end';
    create trigger run after insert on sales for each row execute function run();
    create trigger run after insert on refunds for each row execute function run()`;
  const blockedSql =
    "select from pg_locks join pg_stat_activity using (pid) where not granted and usename = user";
  const pause = "select pg_advisory_xact_lock(93)";

  // biome-ignore format: one case per line.
  test.for([
    ["in a function", "select issue()", { writes: ["select issue()"] }],
    ["in a trigger", "insert into sales values (1)", { writes: ["insert into refunds values (1)"] }],
    ["in dynamic SQL", "select issue_dynamically()", { writes: [issue] }],
    ["if its own function runs once per batch", issue, { writes: ["select issue()"], writesPer: "batch" }],
    ["if it only reads them", issue, { writes: ["select count(*) from invoices"] }],
  ] as const)("%s", async ([, write, rules]) => {
    const db = await createDatabase(setup);
    const first = await db.open({ sources: [createRulesFile({ writes: [write, pause] })] });
    const second = await db.open({ table: "cards", sources: [createRulesFile(rules)] });
    const payment = transfer("t", "ann", "bo", 1);
    await db.sql("select pg_advisory_lock(93)");
    const verdicts = [first.submit(payment)];
    try {
      await db.waitUntilBlocked();
      let state: string | undefined;
      verdicts.push(second.submit(payment).finally(() => { state = "overtook"; }));
      const readState = async () => state ?? ((await db.sql(blockedSql)).length === 2 ? "waits" : undefined);
      await expect.poll(readState).toBeDefined();
      expect(await readState()).toBe("waits");
    } finally {
      await db.sql("select pg_advisory_unlock(93)");
    }
    expect(await collectOutcomes(verdicts)).toEqual(["admitted", "admitted"]);
    expect(await db.sql("select no from invoices group by no having count(*) > 1")).toEqual([]);
  });
});

test("the command admits an operation whose key an earlier operation's write has created", async () => {
  const db = await createDatabase();
  const writes = ["insert into accounts values ('dee', 0) on conflict do nothing"];
  const { exitCode, stderr } = await db.admit({
    "rules.json": createRulesFile({ newKeys: 0, writes, writesPer: "operation" }).text,
    "batch.csv": "id,source,target,amount\na,ann,bo,1\nb,ann,dee,5\n",
  });
  expect([exitCode, await db.readBalances()]).toMatchObject([0, { ann: "194", dee: "5" }]);
  expect(stderr).toContain("one at a time");
});

const record = (table: string) =>
  `insert into ${table} (id) select operation_id from admitted where leg = 1`;

test.for(["table history alter no", "domain receipt"])(
  "a history insert stops being batched after: alter %s set default",
  async (object) => {
    const db = await createDatabase(`${accountsTableSql};
      create domain receipt as int; create table history (id text, no receipt);
      create function next_no() returns int stable language sql as 'select coalesce(max(no), 0) + 1 from history'`);
    const writes = ["insert into history (id) select operation_id from admitted"];
    const { target, paths } = await openObservedTarget(db.url, { rules: { writes } });
    await settle(target, [transfer("first", "ann", "bo", 1)]);
    expect(paths).toEqual(["statement"]);
    await db.sql(`alter ${object} set default next_no()`);
    await settle(target, transfers);
    expect(await db.sql("select distinct no from history where no > 0 order by 1")).toEqual([
      [1],
      [2],
      [3],
    ]);
  },
);

test("two inserts that share a sequence through a domain take its numbers in turn", async () => {
  const db = await createDatabase(`${accountsTableSql};
    create sequence numbers; create domain document as int default nextval('numbers');
    create table bills (id text, no document); create table slips (like bills)`);
  const writes = [record("bills"), record("slips")];
  await settle((await openObservedTarget(db.url, { rules: { writes } })).target, transfers);
  expect(await db.sql("select no from bills order by id")).toEqual([[1], [3], [5]]);
});

test("the operations of a batch share now(), but not clock_timestamp()", async () => {
  const db = await createDatabase(
    `${accountsTableSql}; create table times (began timestamptz, clock timestamptz)`,
  );
  const writes = ["insert into times select now(), clock_timestamp() from pg_sleep(0.001)"];
  await settle((await openObservedTarget(db.url, { rules: { writes } })).target, transfers);
  expect(
    await db.sql("select count(distinct began)::int, count(distinct clock)::int from times"),
  ).toEqual([[1, 3]]);
});
