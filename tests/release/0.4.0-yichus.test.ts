import { describe, expect, onTestFinished, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const openFixture = (name: string) => openYichusFixture(installed, `0.4.0/yichus/${name}`);

describe("batches committed by release 0.4.0 at two scales", () => {
  test("are not applied again, keep their ids reserved, and let a new batch commit", async () => {
    const { url, psql, stop } = await startPostgres();
    onTestFinished(stop);
    psql(fixtureDump("0.4.0/yichus/database/balances.sql"));
    const { yichus, readText } = openFixture("database");
    const table =
      "--table balances --key-column account,currency --balance-column balance --scale 3";
    const admit = (batch: string, status = 0) =>
      yichus(`admit rules.json --batch ${batch} --database ${url} ${table} --format json`, status);
    const readRows = () =>
      psql(`select concat_ws(' ', account, currency, balance, lock_version) from balances
          order by account collate "C", currency;
        select count(*) || ' postings' from postings`);
    const storedRows = readRows();

    expect(JSON.parse(admit("applied.jsonl").stdout).database.alreadyApplied).toEqual([
      "grant",
      "お礼",
      "repair",
      "wages",
      "interest",
      "tip",
    ]);
    expect(readRows()).toBe(storedRows);

    // The amount has the same digits as the applied one, at another scale.
    expect(admit("conflict.jsonl", 2).stderr).toContain("wages");
    expect(readRows()).toBe(storedRows);

    admit("batch-3.jsonl");
    expect(readRows()).toBe(readText("expected-rows-3.txt"));
  });
});

test("a queue written by release 0.4.0 is carried into the next batch, and gives the expected state and queue", () => {
  const { yichus, readText } = openFixture("carry");
  yichus(
    "admit rules.json --batch batch-2.jsonl --state state-1.csv --next-state state-2.csv --carry queue.json",
  );
  expect(readText("state-2.csv")).toBe(readText("expected-state-2.csv"));
  expect(JSON.parse(readText("queue.json")).operations).toMatchObject([{ id: "cart-3" }]);
});

describe("a race of release 0.4.0", () => {
  test("has a diagnosis that names the same lines", () => {
    const { yichus, readText } = openFixture("race");
    const listLines = (report: string) => report.match(/(?<=deposit\.sql:)\d+/g);
    expect(listLines(readText("report.txt"))).toEqual(["9", "17", "10"]);
    expect(listLines(yichus("race deposit.sql", 1).stdout)).toEqual(["9", "17", "10"]);
  });
});
