import { readFileSync } from "node:fs";
import type { Admission } from "@receipts/formats/solver/admission.ts";
import { expect, test } from "vitest";
import { verifyAdmission } from "../../../certificate/certificate.ts";
import { collectOutcomes, createRulesFile, useTestServer } from "../database.testing.ts";
import type { Operation } from "../index.ts";

const { createDatabase } = await useTestServer();

const venueSql = `
create table venues (id int primary key, seats int);
insert into venues values (1, 10);
create table tiers (id text primary key, venue int default 1, sold int not null default 0, quota int default 10);
insert into tiers values ('adult'), ('child');
create table sales (tier text, seats int)`;

const table = { table: "tiers", keyColumn: "id", balanceColumn: "sold" };
const operations = {
  buy: { adds: ["items.tier"], amount: "items.seats" },
  move: { takes: ["source"], adds: ["'adult'"] },
  refund: { takes: ["items.tier"], amount: "items.seats" },
};
const cart = (id: string, seatsByTier: Record<string, number>, operation = "buy") => {
  const items = Object.entries(seatsByTier).map(([tier, seats]) => ({ tier, seats }));
  return { id, operation, input: { items } };
};

const manual = readFileSync(new URL("../../../../docs/admit/rules.md", import.meta.url), "utf8");
const manualSql = /"sql": "(\(select seats [^"]*)"/.exec(manual)?.[1] ?? "";
const salesSql = "(select 10 - coalesce(sum(seats), 0) from sales where tier <> tiers.id)";
const recordSales = "insert into sales select id, delta from admitted";
const triggerSql = `create function record_sale() returns trigger language plpgsql as $$
  begin insert into sales values (new.id, new.sold - old.sold); return null; end $$;
  create constraint trigger sale after update on tiers initially deferred for each row execute function record_sale()`;
const shareQuota =
  "update tiers set quota = 10 - (select sum(sold) from tiers o where o.id <> tiers.id)";

type Case = {
  sql: string;
  check?: string;
  except?: object;
  writes?: readonly string[];
  setup?: string;
};

async function createVenue({ sql, check, except, writes, setup = "" }: Case) {
  const db = await createDatabase(`${venueSql}; ${setup}`);
  const limits = { venue: { atMost: { sql }, check, except } };
  const rules = createRulesFile({ operations, limits, writes, writesPer: writes && "operation" });
  const readSold = async () => (await db.sql("select sold from tiers order by id")).flat();
  return { db, rules, readSold, open: () => db.open({ ...table, sources: [rules] }) };
}

const tooLarge = cart("large", { adult: 6, child: 6 });
const batch = [
  cart("a", { adult: 1, child: 1 }),
  tooLarge,
  cart("b", { adult: 4, child: 4 }),
  cart("c", { child: 1 }),
  cart("d", { adult: 2, child: 1 }, "refund"),
  cart("e", { child: 4 }),
];
const verdicts = ["admitted", "deferred", "admitted", "deferred", "admitted", "deferred"];

test.for<readonly [string, Case]>([
  ["the balances, as in the manual", { sql: manualSql }],
  ["a table that a write keeps", { sql: salesSql, writes: [recordSales] }],
  ["a table that a deferred trigger keeps", { sql: salesSql, setup: triggerSql }],
  ["a column that a write keeps", { sql: "quota", writes: [shareQuota] }],
])("a service defers a cart that exceeds a total in %s", async ([, options]) => {
  const { open, readSold } = await createVenue(options);
  const admitter = await open();
  expect(await admitter.submit(tooLarge)).toMatchObject({
    verdict: "deferred",
    reasons: expect.arrayContaining([expect.stringContaining("venue")]),
  });
  const withCart = batch.with(1, cart("large", { adult: 5, child: 5 }));
  expect(await collectOutcomes(withCart.map(admitter.submit))).toEqual(verdicts);
  expect(await readSold()).toEqual([3, 4]);
});

test("the command defers such a cart, alone or in a batch, with a result that verifies", async () => {
  const { db, rules, readSold } = await createVenue({ sql: manualSql, writes: [recordSales] });
  const flags = { table: "tiers", "key-column": "id", "balance-column": "sold" };
  const run = async (requests: readonly object[]) => {
    const files = { "rules.json": rules.text, "batch.json": JSON.stringify(requests) };
    const { stdout } = await db.admit(files, { ...flags, batch: "batch.json", format: "json" });
    const result: Admission = JSON.parse(stdout);
    expect(verifyAdmission(result)).toMatchObject({ ok: true });
    return result;
  };
  expect(await run([tooLarge])).toMatchObject({
    database: { committed: false },
    operations: [{ verdict: "deferred", why: [{ limit: "4", shortfall: "2" }, { key: "child" }] }],
  });
  expect((await run(batch)).operations.map(({ verdict }) => verdict)).toEqual(verdicts);
  expect(await readSold()).toEqual([3, 4]);
  expect(await db.sql("select sum(seats)::int from sales")).toEqual([[7]]);
});

const endQuota = ["update tiers set quota = 0"];
const [single, refund] = [cart("a", { adult: 6 }), cart("a", { adult: 1, child: 1 }, "refund")];

// biome-ignore format: one case per line.
test.for<readonly [string, string, Case, Operation]>([
  ["lowers its row's quota below its balance", "deferred", { sql: "quota", writes: endQuota }, single],
  ["lowers its row's quota for later ones", "admitted", { sql: "quota", check: "before", writes: endQuota }, single],
  ["lowers its row's quota to its balance", "admitted", { sql: "quota", writes: ["update tiers set quota = 6"] }, single],
  ["lowers a quota that is checked after", "deferred", { sql: "quota", check: "after", writes: endQuota }, single],
  ["lowers two quotas that are checked before", "admitted", { sql: "quota", check: "before", writes: endQuota }, tooLarge],
  ["ends its own exemption", "deferred", { sql: "quota", except: { sql: "quota > 0" }, writes: endQuota }, single],
  ["ends an exemption that is checked before", "admitted", { sql: "quota", check: "before", except: { sql: "quota > 0" }, writes: endQuota }, tooLarge],
  ["ends an exemption that is checked after", "deferred", { sql: "quota", check: "after", except: { sql: "quota > 0" }, writes: endQuota }, single],
  ["moves a seat within a full venue", "admitted", { sql: manualSql, setup: "update tiers set sold = 5" }, { id: "a", operation: "move", input: { source: "child" } }],
  ["breaks a limit and a constraint alike", "deferred", { sql: manualSql, setup: "alter table tiers add check (sold <= 10)" }, cart("a", { adult: 11 })],
  ["uses up a shared voucher", "admitted", { sql: "(select seats from venues)", check: "before", writes: ["update venues set seats = 0"] }, single],
  ["repairs rows that stay beyond their limit", "admitted", { sql: manualSql, setup: "update tiers set sold = 9" }, refund],
  ["uses up a shared limit in its write", "deferred", { sql: "(select seats from venues)", writes: ["update venues set seats = 5"] }, single],
  ["leaves a shared limit NULL", "refused", { sql: "(select seats from venues)", writes: ["delete from venues"] }, single],
])("an operation that %s is %s", async ([, verdict, options, request]) => {
  const admitter = await (await createVenue(options)).open();
  expect(await admitter.submit(request)).toMatchObject({ verdict });
});

test("the refusal of a limit that reads its own balance names the form for a shared total", async () => {
  const { open } = await createVenue({ sql: "sold + (select seats from venues)" });
  await expect(open()).rejects.toThrow(/subtracts the sum of the other rows.*Shared limits/);
});

const tierFlags = {
  table: "tiers",
  "key-column": "id",
  "balance-column": "sold",
  batch: "batch.json",
};

test.for([
  ["deferred", "quota", endQuota],
  ["deferred", "(select seats from venues)", ["update venues set seats = 0"]],
] as const)(
  "without check, an operation that is %s for its writes names the field",
  async ([verdict, sql, writes]) => {
    const { db, rules } = await createVenue({ sql, writes });
    const { stdout, stderr } = await db.admit(
      { "rules.json": rules.text, "batch.json": JSON.stringify([single]) },
      tierFlags,
    );
    expect(stdout).toMatch(new RegExp(`a +buy +${verdict} .*"check"`));
    expect(stderr).toMatch(
      /Warning: operation "a".* "venue" false on adult \(6 is not at most 0\).*"check": "after"/,
    );
  },
);

test("an operation whose writes alone break a limit is deferred, queued, and verifiable", async () => {
  const { db, rules } = await createVenue({
    sql: "quota",
    check: "after",
    writes: endQuota,
    setup: "update tiers set sold = 5",
  });
  const inputs = { "rules.json": rules.text, "batch.json": JSON.stringify([refund]) };
  const { stdout, files } = await db.admit(inputs, {
    ...tierFlags,
    format: "json",
    carry: "queue.json",
  });
  const result: Admission = JSON.parse(stdout);
  expect(result.operations).toMatchObject([
    { verdict: "deferred", why: [{ limit: "0", shortfall: "4" }] },
  ]);
  expect(files.find(({ name }) => name === "queue.json")?.text).toContain('"refund"');
  expect(verifyAdmission(result)).toMatchObject({ ok: true });
  expect(
    verifyAdmission(JSON.parse(stdout.replace('"shortfall": "4"', '"shortfall": "3"'))),
  ).toMatchObject({ ok: false });
});

test("ordinals, keys and failed rows are the same whether operations are decided together or alone", async () => {
  const requests = [
    cart("a", { adult: 1 }),
    cart("b", { child: 11 }),
    cart("c", { child: 3 }),
    cart("d", { adult: 2, child: 1 }),
  ];
  for (const sql of ["quota", manualSql]) {
    const writes = ["insert into sales select ordinal, delta from admitted"];
    const { db, rules } = await createVenue({
      sql,
      writes,
      setup: "alter table sales add check (seats <> 3)",
    });
    const inputs = { "rules.json": rules.text, "batch.json": JSON.stringify(requests) };
    const { stdout, files } = await db.admit(inputs, { ...tierFlags, result: "result.json" });
    expect(stdout).toMatch(
      /\nc +buy +failed\nd .*\n\n2 admitted, 1 deferred, 0 inconclusive, 1 failed/,
    );
    expect((await db.sql("select tier from sales order by 1")).flat()).toEqual(["1", "2", "2"]);
    expect(JSON.parse(files.find(({ name }) => name === "result.json")?.text ?? "")).toMatchObject({
      state: { keys: 2 },
      keys: [
        { key: "adult", initial: "0", final: "3", credits: [{ id: "a" }, { id: "d" }] },
        { key: "child", initial: "0", final: "1" },
      ],
    });
  }
});

test.for([
  ["after", "quota", ["deferred", "admitted", "admitted"]],
  [undefined, "(select seats from venues)", ["deferred", "admitted", "admitted"]],
  ["after", manualSql, ["deferred", "admitted", "deferred"]],
  ["before", "quota", ["admitted", "admitted", "admitted"]],
] as const)(
  "with the check %s of %s, new rows that start beyond the limit are %j",
  async ([check, sql, expected]) => {
    const db = await createDatabase(venueSql);
    const limits = { venue: { atMost: { sql }, check } };
    const sources = [createRulesFile({ operations, limits, newKeys: 12 })];
    const { submit } = await db.open({ ...table, sources });
    const refunds = [1, 2, 3].map((seats) =>
      cart(`${seats}`, { [`new${seats}`]: seats }, "refund"),
    );
    expect(await collectOutcomes(refunds.map(submit))).toEqual(expected);
  },
);

test("the command defers a new row beyond its limit with a result that verifies, and a dry run warns", async () => {
  const db = await createDatabase(venueSql);
  const limits = { venue: { atMost: { sql: "quota" }, check: "after" } };
  const inputs = {
    "rules.json": createRulesFile({ operations, limits, newKeys: 12 }).text,
    "batch.json": JSON.stringify([cart("a", { senior: 1 }, "refund")]),
  };
  const { stderr } = await db.admit(inputs, { ...tierFlags, "dry-run": true });
  expect(stderr).toContain('other verdicts, because a new row starts beyond the limit "venue"');
  const result = JSON.parse((await db.admit(inputs, { ...tierFlags, format: "json" })).stdout);
  expect(result.operations).toMatchObject([{ verdict: "deferred", why: [{ shortfall: "1" }] }]);
  expect(verifyAdmission(result)).toMatchObject({ ok: true });
});
