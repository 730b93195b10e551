import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import pg from "pg";
import { afterAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import type { TransactionClient, WriteCallback } from "yichus/postgres";
import { fixtureText } from "./fixture-files.ts";
import { checkTypes, installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const fixture = "0.9.0/yichus/coupons";
const { url, psql, stop } = await startPostgres();
afterAll(stop);

beforeEach(() => {
  psql(`set client_min_messages = warning; drop schema public cascade; create schema public;
    ${fixtureText(`${fixture}/schema.sql`)} create table mails (id text primary key);`);
});

const readIds = (table: string) =>
  psql(`copy (select id from ${table} order by 1) to stdout`).split(/\s+/).filter(Boolean);

function importInstalled(): Promise<typeof import("yichus/postgres")> {
  const { resolve } = createRequire(path.join(installed.directoryOf("yichus"), "package.json"));
  return import(pathToFileURL(resolve("yichus/postgres")).href);
}

async function open(write?: WriteCallback, rules = fixtureText(`${fixture}/rules.json`)) {
  const { openAdmitter } = await importInstalled();
  const { submit, close } = await openAdmitter({
    sources: [{ path: "rules.json", text: rules }],
    database: url,
    table: "coupons",
    keyColumn: "code",
    balanceColumn: "used",
    details: true,
    write,
    onNotice: () => undefined,
  });
  onTestFinished(close);
  return {
    submit,
    redeem: (id: string, person = id, age = "30") =>
      submit({ id, operation: "redeem", input: { code: "spring", person, age } }),
  };
}

test("rules of release 0.9.0 with conditions on the input give the same verdicts", () => {
  const { stdout } = openYichusFixture(installed, fixture).yichus(
    `admit rules.json --batch batch.csv --database ${url} --table coupons --key-column code --balance-column used --format json`,
  );
  const { operations }: { operations: { id: string; verdict: string }[] } = JSON.parse(stdout);
  const list = (verdict: string) =>
    operations.filter((each) => each.verdict === verdict).map(({ id }) => id);
  expect(["admitted", "refused", "deferred"].map(list)).toEqual([[..."adegh"], [..."bci"], ["f"]]);
  expect(readIds("uses")).toEqual([..."adegh"]);
});

describe("an admitter of release 0.9.0", () => {
  test("names the cause of each refusal in refusedBy", async () => {
    psql(`alter table coupons alter uses_max drop not null;
      insert into coupons values ('unset', null, 1)`);
    const rules = JSON.parse(fixtureText(`${fixture}/rules.json`));
    rules.operations.grant = { adds: ["code"], amount: "count", notes: ["person", "age"] };
    const { submit, redeem } = await open(undefined, JSON.stringify(rules));
    const grant = (code: string, count: number) =>
      submit({ id: "grant", operation: "grant", input: { code, count } });
    await redeem("a");
    const verdicts = [
      await redeem("b", "bo", "17"),
      await redeem("a", "cy"),
      await grant("spring", 0),
      await grant("unset", 1),
    ];
    expect(verdicts).toMatchObject([
      { verdict: "refused", refusedBy: { cause: "condition", name: "adult", key: "spring" } },
      { verdict: "refused", refusedBy: { cause: "reused id" } },
      { verdict: "refused", refusedBy: { cause: "invalid amount" } },
      { verdict: "refused", refusedBy: { cause: "invalid limit", name: "uses", key: "unset" } },
    ]);
  });

  test("rejects with the code setup once its ids table is lost", async () => {
    const { redeem } = await open();
    await redeem("a");
    psql("drop table yichus_applied_coupons_used");
    await expect(redeem("b")).rejects.toMatchObject({ code: "setup" });
    expect(readIds("uses")).toEqual(["a"]);
  });
});

describe("a purchase that breaks a tier's cap and the venue's shared limit", () => {
  const sql = `(select seats from venues where id = tiers.venue)
    - (select coalesce(sum(sold), 0) from tiers o where o.venue = tiers.venue and o.id <> tiers.id)`;
  const rules = JSON.stringify({
    operations: { buy: { adds: ["tier"], amount: "seats" } },
    limits: { tier: { atMost: { sql: "cap" } }, venue: { atMost: { sql }, check: "after" } },
  });
  const buy = (seats: number) => ({
    id: `buy-${seats}`,
    operation: "buy",
    input: { tier: "front", seats },
  });

  beforeEach(() => {
    psql(`create table venues (id text primary key, seats int);
      create table tiers (id text primary key, venue text, cap int, sold int not null);
      insert into venues values ('v', 100);
      insert into tiers values ('front', 'v', 50, 48), ('back', 'v', 60, 51)`);
  });

  test("has both limits in deferredBy", async () => {
    const { openAdmitter } = await importInstalled();
    const { submit, close } = await openAdmitter({
      sources: [{ path: "rules.json", text: rules }],
      database: url,
      table: "tiers",
      keyColumn: "id",
      balanceColumn: "sold",
      details: true,
      onNotice: () => undefined,
    });
    onTestFinished(close);
    const tier = { limit: "tier", key: "front", amount: "3" };
    const venue = { limit: "venue", key: "front", amount: "4" };
    const verdicts = [await submit(buy(5)), ...(await Promise.all([5, 2].map(buy).map(submit)))];
    expect(verdicts.map(({ deferredBy }) => deferredBy)).toEqual([
      [tier, venue],
      [tier, venue],
      [{ ...venue, amount: "1" }],
    ]);
  });

  test("has the amount that fits both limits in the command's result", () => {
    const { directory, yichus, readText } = openYichusFixture(installed, fixture);
    writeFileSync(path.join(directory, "tiers.json"), rules);
    writeFileSync(path.join(directory, "purchases.json"), JSON.stringify([5, 1].map(buy)));
    yichus(
      `admit tiers.json --batch purchases.json --database ${url} --table tiers --key-column id --balance-column sold --result result.json`,
    );
    expect(JSON.parse(readText("result.json")).operations[0]).toMatchObject({
      why: [{ bound: "tier" }, { bound: "venue" }],
      admittedIff: { amountAtMost: "1" },
    });
  });
});

describe("a write callback", () => {
  const insert = "insert into mails values ($1)";

  test.for<[string, (client: TransactionClient, id: string) => Promise<unknown>]>([
    ["a pool", (client, id) => new pg.Pool(client).query(insert, [id])],
    [
      "transactions",
      async ({ query }, id) => {
        for (const [value, end] of [
          [id, "commit"],
          ["undone", "rollback"],
        ] as const) {
          await query("begin");
          await query(insert, [value]);
          await query(end);
        }
      },
    ],
    [
      "a completion function",
      (client, id) =>
        new Promise((resolve, reject) => {
          client.query(insert, [id], (error, result) =>
            error === null && result.rowCount === 1 ? resolve(result) : reject(error),
          );
        }),
    ],
  ])("that uses %s commits its rows only with their operation", async ([, save]) => {
    const { redeem } = await open(async (operations, client) => {
      for (const { id } of operations) await save(client, id);
      if (operations.some(({ id }) => id === "b")) throw new Error("no mail for b");
    });
    expect(await Promise.allSettled([..."abc"].map((id) => redeem(id)))).toMatchObject([
      { value: { verdict: "admitted" } },
      { reason: { code: "operation" } },
      { value: { verdict: "admitted" } },
    ]);
    expect([readIds("uses"), readIds("mails")]).toEqual([[..."ac"], [..."ac"]]);
  });

  test.for(["yichus_write", "yichus_step", "yichus_callback", "yichus_screening"])(
    "may name a savepoint %s, and a deferred operation still leaves no row",
    async (name) => {
      // The operation that does not fit is tried in a savepoint, because its callback might move the limit.
      const rules = {
        operations: { redeem: { adds: ["code"], notes: ["person", "age"] } },
        limits: { mails: { atMost: { sql: "(select least(count(*), 2) from mails)" } } },
        writesPer: "operation",
      };
      const { redeem } = await open(async (operations, { query }) => {
        for (const { id } of operations) await query(insert, [id]);
        await query(`savepoint ${name}`);
        await query(`savepoint ${name}`);
        await query(`release savepoint ${name}`);
        await query("begin");
        await query(insert, ["undone"]);
        await query(`savepoint ${name}`);
        await query("rollback");
      }, JSON.stringify(rules));
      const verdicts = await Promise.all([..."abc"].map((id) => redeem(id)));
      expect(verdicts.map(({ verdict }) => verdict)).toEqual(["admitted", "admitted", "deferred"]);
      expect(readIds("mails")).toEqual(["a", "b"]);
    },
  );
});

test("programs that wrap or call the callback's client as in releases 0.8.0 and 0.9.0 compile", () => {
  const program = `
    import type { Refusal, TransactionClient, Verdict } from "yichus/postgres";
    type Query = TransactionClient["query"];
    declare const client: TransactionClient;
    declare const send: (query: Parameters<Query>[0], values?: readonly unknown[]) => ReturnType<Query>;

    export const wrappers: TransactionClient[] = [
      { query: (...args) => client.query(...args) },
      { query: async (...args) => ({ ...(await client.query(...args)), command: "" }) },
      { query: (query, values) => client.query(query, values) },
      { query: (...args: Parameters<Query>) => send(...args) },
      { query: send },
      { ...client, query: client.query.bind(client) },
    ];
    export const count: Promise<number | null> = client.query({ text: "select" }).then(({ rowCount }) => rowCount);
    export const complete = (): void => client.query("select", [], (error, { rows }) => error?.message ?? rows.length);
    export const explain = ({ refusedBy }: Verdict): Refusal | undefined => refusedBy;`;
  expect(checkTypes(installed, "yichus", program)).toMatchObject({ stdout: "", status: 0 });
});

test("stubs and wrappers whose type is inferred from openAdmitter compile, as in release 0.9.0", () => {
  const program = `
    import { type Admitter, type AdmitterOptions, type MonitoredAdmitter, openAdmitter } from "yichus/postgres";
    declare const options: AdmitterOptions;
    declare const stub: Admitter;
    declare class StubClass implements Admitter { submit: Admitter["submit"]; close(): Promise<void> }

    export const stubs: Awaited<ReturnType<typeof openAdmitter>>[] = [stub, new StubClass()];
    export const factory: typeof openAdmitter = async () => stub;
    let admitter = await openAdmitter(options);
    export const queued: number | undefined = admitter.stats?.().queued;
    export const commits: number = (admitter as MonitoredAdmitter).stats().commits;
    admitter = { submit: admitter.submit, close: async () => {} };`;
  expect(checkTypes(installed, "yichus", program)).toMatchObject({ stdout: "", status: 0 });
});
