import { writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const openDatabaseFixture = () => openYichusFixture(installed, "0.6.0/yichus/database");

describe("batches committed by release 0.6.0 with date and enum keys", () => {
  async function restoreDatabase() {
    const { url, psql, stop } = await startPostgres();
    onTestFinished(stop);
    psql(fixtureDump("0.6.0/yichus/database/nights.sql"));
    const { yichus, readText, directory } = openDatabaseFixture();
    // Release 0.6.0 ran these writes once for the batch, which the rules must now say.
    const rules = { ...JSON.parse(readText("rules.json")), writesPer: "batch" };
    writeFileSync(path.join(directory, "rules.json"), JSON.stringify(rules));
    const flags = `--database ${url} --key-column room,night --balance-column booked --format json`;
    const admit = (batch: string, table: string) =>
      JSON.parse(yichus(`admit rules.json --batch ${batch} --table ${table} ${flags}`).stdout);
    const renameTable = (name: string) => {
      psql(`alter table nights rename to ${name}`);
      writeFileSync(
        path.join(directory, "rules.json"),
        readText("rules.json").replaceAll("nights", name),
      );
    };
    return { psql, admit, renameTable };
  }

  test("are not applied again, even after the table is renamed", async () => {
    const { psql, admit, renameTable } = await restoreDatabase();
    const readRows = (table: string) =>
      psql(`table ${table} order by room, night; table bookings order by id`);
    const storedRows = readRows("nights");
    const ids = ["pair", "family", "solo"];

    expect(admit("applied.csv", "nights").database.alreadyApplied).toEqual(ids);
    renameTable("stays");
    expect(admit("applied.csv", "stays").database.alreadyApplied).toEqual(ids);
    expect(readRows("stays")).toBe(storedRows);
  });

  test("let a new batch commit, with limits that are checked before and after the writes", async () => {
    const { admit } = await restoreDatabase();
    const result = admit("batch-3.csv", "nights");
    expect(result.operations).toMatchObject([
      { id: "repairs", verdict: "deferred", why: [{ bound: "free rooms" }] },
      { id: "group", verdict: "admitted" },
      { id: "second", verdict: "admitted" },
      { id: "closed", verdict: "refused" },
    ]);
    expect(result.database.committed).toBe(true);
    expect(result.database.warnings ?? []).toEqual([]);
  });
});
