import { describe, expect, onTestFinished, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");

describe("rules of release 0.7.0 with writesPer", () => {
  async function openDatabase(script: string) {
    const { url, psql, stop } = await startPostgres();
    onTestFinished(stop);
    psql(fixtureDump(`0.7.0/yichus/database/${script}`));
    const { yichus, readText } = openYichusFixture(installed, "0.7.0/yichus/database");
    const flags = `--database ${url} --table cards --key-column card --balance-column balance --format json`;
    return {
      admit: (rules: string, batch: string) =>
        JSON.parse(yichus(`admit ${rules} --batch ${batch} ${flags}`).stdout),
      expectRows: (file: string) =>
        expect(psql(readText("facts.sql")).trim()).toBe(readText(file).trim()),
    };
  }

  test("write the same rows, per operation and per batch", async () => {
    const { admit, expectRows } = await openDatabase("schema.sql");
    admit("per-operation.json", "batch-1.csv");
    admit("per-batch.json", "batch-2.csv");
    expectRows("expected/after-2.txt");
  });

  test("skip the operations that the release applied, and commit new ones", async () => {
    const { admit, expectRows } = await openDatabase("cards.sql");
    expect(admit("per-operation.json", "batch-3.csv").database.alreadyApplied).toEqual(["a", "d"]);
    expectRows("expected/after-3.txt");
  });
});
