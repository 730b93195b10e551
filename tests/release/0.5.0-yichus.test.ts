import { describe, expect, onTestFinished, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const openFixture = (name: string) => openYichusFixture(installed, `0.5.0/yichus/${name}`);

describe("batches committed by release 0.5.0 with integer keys and JSON notes", () => {
  test("are not applied again, keep their ids reserved, and let a new batch commit", async () => {
    const { url, psql, stop } = await startPostgres();
    onTestFinished(stop);
    psql(fixtureDump("0.5.0/yichus/database/tiers.sql"));
    const { yichus } = openFixture("database");
    const table = "--table tiers --key-column id --balance-column sold";
    const admit = (args: string, status = 0) =>
      yichus(`admit rules.json --batch ${args} --database ${url} ${table} --format json`, status);
    const readRows = () =>
      psql(
        "table tiers order by id; table tickets order by id; select count(*) from yichus_applied_tiers_sold",
      );
    const storedRows = readRows();

    expect(JSON.parse(admit("applied.jsonl").stdout).database.alreadyApplied).toEqual([
      "family",
      "pair",
      "walk-in",
      "guest",
    ]);
    expect(readRows()).toBe(storedRows);

    // Only the note differs from that of the applied operation.
    expect(admit("conflict.jsonl", 2).stderr).toContain("pair");
    expect(readRows()).toBe(storedRows);

    expect(admit("rejected.jsonl --abort-on-failure", 2).stderr).toContain("tickets_id_check");
    expect(readRows()).toBe(storedRows);

    expect(JSON.parse(admit("batch-3.jsonl").stdout).database.steps).toHaveLength(3);
    expect(psql("select sold from tiers order by id")).toBe("6\n4\n");
  });
});

test("a race of release 0.5.0 differs from the result that ignored a table, unless it ignores that table too", () => {
  openFixture("race").yichus("race counter.sql --expect ignored.json", 1);
});
