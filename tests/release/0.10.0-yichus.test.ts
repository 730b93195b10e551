import { AsyncLocalStorage } from "node:async_hooks";
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import pg, { type Pool } from "pg";
import { afterAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import type { MonitoredAdmitter, WriteCallback } from "yichus/postgres";
import { fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const fixture = "0.10.0/yichus/credit";
const { url, psql, stop } = await startPostgres();
afterAll(stop);

beforeEach(() => {
  psql(`set client_min_messages = warning; drop schema public cascade; create schema public;
    ${fixtureText(`${fixture}/schema.sql`)}`);
});

const readRows = (query: string) =>
  psql(`copy (${query} order by 1) to stdout csv`).trim().split("\n");

function importInstalled<Module>(specifier: string): Promise<Module> {
  const { resolve } = createRequire(path.join(installed.directoryOf("yichus"), "package.json"));
  return import(pathToFileURL(resolve(specifier)).href);
}

async function open(options: { readonly write?: WriteCallback; readonly queueMax?: number }) {
  const { openAdmitter } =
    await importInstalled<typeof import("yichus/postgres")>("yichus/postgres");
  const admitter = await openAdmitter({
    sources: [{ path: "rules.json", text: fixtureText(`${fixture}/rules.json`) }],
    database: url,
    table: "accounts",
    keyColumn: "account",
    balanceColumn: "credit",
    onNotice: () => undefined,
    ...options,
  });
  onTestFinished(() => admitter.close());
  return {
    stats: () => (admitter as MonitoredAdmitter).stats(),
    charge: (id: string, account: string) =>
      admitter.submit({ id, operation: "fee", input: { account, amount: 1 } }),
  };
}

test("rules of release 0.10.0 with allowZero and conditions on the operation give the same verdicts, and write once", () => {
  const { yichus } = openYichusFixture(installed, fixture);
  const admit = `admit rules.json --batch batch.csv --database ${url} --table accounts --key-column account --balance-column credit --format json`;
  const expectStoredRows = () => {
    expect(readRows("table orders")).toEqual([
      "a,order,0",
      "d,refund,0",
      "f,fee,-600",
      "i,fee,-10",
    ]);
    expect(readRows("select account, credit from accounts")).toEqual([
      "ann,1400",
      "bo,100",
      "cy,90",
    ]);
  };
  const operations: { id: string; verdict: string }[] = JSON.parse(yichus(admit).stdout).operations;
  const list = (verdict: string) =>
    operations.filter((each) => each.verdict === verdict).map(({ id }) => id);
  expect(["admitted", "refused", "deferred"].map(list)).toEqual([[..."adfi"], [..."bcegh"], ["j"]]);
  expectStoredRows();
  yichus(admit);
  expectStoredRows();
});

describe("an admitter, as in release 0.10.0,", () => {
  test("applies queueMax separately to operations that are set aside, and counts them in stats", async () => {
    const { charge, stats } = await open({ queueMax: 1 });
    const holder = new pg.Client(url);
    await holder.connect();
    onTestFinished(() => holder.end());
    await holder.query("begin; select from accounts where account = 'ann' for update");

    const waiting = charge("a", "ann");
    await expect.poll(stats).toMatchObject({ queued: 0, setAside: 1 });
    expect(await charge("b", "cy")).toMatchObject({ verdict: "admitted" });
    await expect(charge("c", "ann")).rejects.toMatchObject({ code: "queue full" });
    await holder.query("rollback");
    expect(await waiting).toMatchObject({ verdict: "admitted" });
    expect(stats()).toMatchObject({
      queued: 0,
      setAside: 0,
      oldestWaitMs: 0,
      verdicts: { admitted: 2 },
      errors: { "queue full": 1 },
      commits: 2,
    });
  });

  test("calls a write callback with one operation in the context of its submit", async () => {
    const request = new AsyncLocalStorage<string>();
    const seen = new Set<string>();
    const { charge } = await open({
      write: async (operations) => {
        for (const { id } of operations) seen.add(`${id} by ${request.getStore()}`);
      },
    });
    await request.run("Ann", () => charge("a", "ann"));
    await request.run("Cy", () => charge("b", "cy"));
    expect([...seen]).toEqual(["a by Ann", "b by Cy"]);
  });
});

test("a race passes only if conflicts lists the result of its loser, as in release 0.10.0", async () => {
  const { expectNoRace } = await importInstalled<typeof import("yichus/race")>("yichus/race");
  const topUp = async (pool: Pool) => {
    const [{ cents }] = (await pool.query("table wallets")).rows;
    const update = "update wallets set cents = cents + 10 where cents = $1";
    return { status: (await pool.query(update, [cents])).rowCount ? 200 : 409 };
  };
  const race = {
    schema: "create table wallets (cents int); insert into wallets values (0)",
    calls: { ana: topUp, ben: topUp },
    first: true,
  };
  expect((await expectNoRace({ ...race, conflicts: [{ status: 409 }] })).notes).toBeUndefined();
  // Only a failed interleaving has a schedule.
  await expect(expectNoRace({ ...race, conflicts: [] })).rejects.toThrow(/replay: "rc/);
});
