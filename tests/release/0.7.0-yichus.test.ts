import { describe, expect, onTestFinished, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusApplication, openYichusFixture } from "./yichus-fixture.ts";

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

// Without --no-sandbox, these races need a machine on which bubblewrap works.
describe("a scan of release 0.7.0", () => {
  const openApplication = (env: NodeJS.ProcessEnv = {}) =>
    openYichusApplication(installed, "0.7.0/yichus/scan", env);

  test("gives its stored result under --strict, with two routes that are paired by table", () => {
    // The options of scan.sh.
    const { stdout } = openApplication().yichus([
      ..."race --no-sandbox --strict --expect scan.json --format json".split(" "),
      "--setup=psql -Xq -v ON_ERROR_STOP=1 -f schema.sql",
      "--serve=node server.mjs",
      "--scan=node client.mjs",
    ]);
    const scan: { races: { pairedByTable?: boolean }[]; counts: object } = JSON.parse(stdout);
    expect(scan.races.filter(({ pairedByTable }) => pairedByTable)).toMatchObject([
      {
        verdict: "broken",
        requests: [{ route: "POST /wallets/:id/withdraw" }, { route: "POST /wallets/:id/close" }],
      },
    ]);
    expect(scan.counts).toMatchObject({ routePairs: 1, unracedRoutePairs: 0 });
  });

  test("has a saved finding with a rewritten request, which fails until the application is fixed", () => {
    const line = "race races/post-wallets-id-withdraw-and-post-wallets-id-close.json --no-sandbox";
    openApplication().yichus(line, 1);
    openApplication({ FIXED: "1" }).yichus(line);
  });
});
