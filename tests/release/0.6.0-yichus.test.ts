import { writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusApplication, openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const openDatabaseFixture = () => openYichusFixture(installed, "0.6.0/yichus/database");

describe("batches committed by release 0.6.0 with date and enum keys", () => {
  async function restoreDatabase() {
    const { url, psql, stop } = await startPostgres();
    onTestFinished(stop);
    psql(fixtureDump("0.6.0/yichus/database/nights.sql"));
    const { yichus, readText, directory } = openDatabaseFixture();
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

  test("have a result that verifies", () => {
    openDatabaseFixture().yichus("verify-certificate result-1.json");
  });

  test.each([
    ["result-1.json repairs", 1],
    ["compact-2.json flood", 2],
  ])("explain the same shortfall: %s", (args, shortfall) => {
    const { stdout } = openDatabaseFixture().yichus(`explain ${args}`);
    expect(stdout).toMatch(new RegExp(`\\b${shortfall} (short|over)|short by ${shortfall}\\b`));
  });
});

// Without --no-sandbox, these races need a machine on which bubblewrap works.
describe("a scan of release 0.6.0", () => {
  const openApplication = (env: NodeJS.ProcessEnv = {}) =>
    openYichusApplication(installed, "0.6.0/yichus/scan", env);

  function listRaces(scan: string) {
    const races: { verdict: string; requests: { route: string; variant?: string }[] }[] =
      JSON.parse(scan).races;
    return races.map(({ verdict, requests }) => ({
      verdict,
      requests: requests.map(({ route, variant }) => ({ route, variant })),
    }));
  }

  test("gives its stored result under --strict, with the same routes and variants", () => {
    const { yichus, readText } = openApplication();
    // The options of scan.sh.
    const { stdout } = yichus([
      ..."race --no-sandbox --strict --expect scan.json --format json".split(" "),
      "--setup=psql -Xq -v ON_ERROR_STOP=1 -f schema.sql",
      "--serve=node server.mjs",
      "--scan=node client.mjs",
    ]);
    expect(listRaces(stdout)).toEqual(listRaces(readText("scan.json")));
  });

  // The findings were saved in Tokyo's time zone. The code to redeem expires at a local time.
  test.each([
    ["post-visit-twice.json", "UTC"],
    ["post-graphql-redeem-twice.json", "America/Los_Angeles"],
    ["post-graphql-redeem-twice.json", "Pacific/Kiritimati"],
  ])("has a saved finding that fails until the application is fixed: %s in %s", (name, TZ) => {
    const line = `race races/${name} --no-sandbox`;
    openApplication({ TZ }).yichus(line, 1);
    openApplication({ TZ, FIXED: "1" }).yichus(line);
  });
});
