import { appendFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusApplication, openYichusFixture } from "./yichus-fixture.ts";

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

  test("have a result that verifies", () => {
    openFixture("database").yichus("verify-certificate result-1.json");
  });

  test.each([
    ["result-1.json coach", 13],
    ["compact-2.json club", 1],
  ])("explain the same shortfall: %s", (args, shortfall) => {
    const { stdout } = openFixture("database").yichus(`explain ${args}`);
    expect(stdout).toMatch(new RegExp(`\\b${shortfall} (short|over)|short by ${shortfall}\\b`));
  });
});

test.each([
  ["--expect compared.json", 0],
  ["--ignore-table audit --expect ignored.json", 0],
  ["--expect ignored.json", 1],
])("a race of release 0.5.0 with %s exits with code %i", (args, status) => {
  openFixture("race").yichus(`race counter.sql ${args}`, status);
});

// Without --no-sandbox, these races need a machine on which bubblewrap works.
describe("a scan of release 0.5.0", () => {
  const openApplication = () => openYichusApplication(installed, "0.5.0/yichus/scan");

  test("gives its stored result, with the same two broken routes", () => {
    // The options of scan.sh.
    const { stdout } = openApplication().yichus([
      ..."race --ignore-table audit --no-sandbox --expect scan.json --format json".split(" "),
      "--setup=psql -Xq -v ON_ERROR_STOP=1 -f schema.sql",
      "--serve=node server.mjs",
      "--scan=node client.mjs",
      "--rule=select count(*) <= 1 from seats",
    ]);
    const races: { verdict: string; requests: { route: string }[] }[] = JSON.parse(stdout).races;
    const routes = races
      .filter(({ verdict }) => verdict === "broken")
      .map(({ requests }) => requests.map(({ route }) => route));
    expect(routes).toEqual([
      ["POST /shows/:id/book", "POST /shows/:id/book"],
      ["POST /badge", "POST /badge"],
    ]);
  });

  // yichus postpones the expiry of the recorded session, so the date does not matter.
  test.each(["post-badge-twice.json", "post-shows-id-book-twice.json"])(
    "has a saved finding that fails until the schema is fixed: %s",
    (name) => {
      const { yichus, readText, directory } = openApplication();
      yichus(`race races/${name} --no-sandbox`, 1);
      appendFileSync(path.join(directory, "schema.sql"), readText("fix.sql"));
      yichus(`race races/${name} --no-sandbox`);
    },
  );

  // A schedule that no longer fits exits with code 2.
  test("has a saved finding that still fails with its stored schedule", () => {
    const { yichus, readText } = openApplication();
    const schedule = readText("schedule.txt").trim();
    yichus(`race races/post-badge-twice.json --no-sandbox --replay ${schedule}`, 1);
  });
});
