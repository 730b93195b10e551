import { appendFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { fixtureLines, fixtureText, listReleasesWith } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { openYichusApplication, openYichusFixture } from "./yichus-fixture.ts";

// The races of applications pass --no-sandbox, so that they need no machine on which bubblewrap works.

const installed = installedPackages("yichus");

test.for(["0.3.0", "0.4.0", "0.5.0", "0.6.0"])(
  "the admission result of release %s verifies",
  (release) => {
    const { yichus } = openYichusFixture(installed, `${release}/yichus/database`);
    yichus("verify-certificate result-1.json");
  },
);

const shortBy = (amount: number) => new RegExp(`\\b${amount} (short|over)|short by ${amount}\\b`);

test.for([
  ["0.3.0", "result-1.json gift", /30\.25/],
  ["0.4.0", "result-1.json too-much", /(?<![\d.])0\.25\b/],
  ["0.5.0", "result-1.json coach", shortBy(13)],
  ["0.5.0", "compact-2.json club", shortBy(1)],
  ["0.6.0", "result-1.json repairs", shortBy(1)],
  ["0.6.0", "compact-2.json flood", shortBy(2)],
] as const)("a result of release %s explains the same shortfall: %s", ([release, args, text]) => {
  const { yichus } = openYichusFixture(installed, `${release}/yichus/database`);
  expect(yichus(`explain ${args}`).stdout).toMatch(text);
});

test.for([
  ["0.4.0/yichus/race", "deposit.sql --expect result.json"],
  ["0.4.0/yichus/race", "deposit.sql --preemptions 0 --expect bounded.json"],
  ["0.4.0/yichus/race", "deposit.sql --ignore-order ids --expect ignore-ids.json"],
  ["0.4.0/yichus/application", "shop.json --no-sandbox --expect result.json"],
  ["0.5.0/yichus/race", "counter.sql --expect compared.json"],
  ["0.5.0/yichus/race", "counter.sql --ignore-table audit --expect ignored.json"],
  ["0.12.0/race", "stamps.sql --expect stamps.json"],
  ["0.14.0/race", "shelves.sql --expect shelves.json"],
  ["0.16.0/race", "admins.sql --expect admins.json"],
  ["0.16.0/race", "nowait.sql --expect nowait.json"],
] as const)("the race in %s matches its saved result: %s", ([fixture, args]) => {
  openYichusFixture(installed, fixture).yichus(`race ${args}`);
});

test.for([
  ["overtaking", "0.13.0", "hive", "transaction ID"],
  ["deadlock", "0.14.0", "level", "40P01"],
] as const)(
  "the %s that release %s only noted now differs from its saved result",
  ([, release, name, cause]) => {
    const { yichus } = openYichusFixture(installed, `${release}/race`);
    const { stdout, stderr } = yichus(`race ${name}.sql --expect ${name}.json`, 1);
    expect([stdout, stderr]).toEqual([
      expect.stringContaining(cause),
      expect.stringContaining(`${name}.json: `),
    ]);
  },
);

test("the trigger of release 0.16.0 that locks with nowait fails a strict race", () => {
  openYichusFixture(installed, "0.16.0/race").yichus("race nowait.sql --strict", 1);
});

// In a race result, `orders` is the number of interleavings and `broken` is the number that fail.
test.for([
  ["0.2.0/yichus/race", "withdraw.sql", "12", { orders: "14", broken: "12" }],
  [
    "0.3.0/yichus/overlap",
    "book-seat.sql",
    "4",
    { orders: "2", broken: "0", overlap: { orders: "6", broken: "4" } },
  ],
  ["0.3.0/yichus/application", "shop.json --no-sandbox", "96", { orders: "104", broken: "96" }],
] as const)(
  "the race in %s matches its saved result until a count is changed: %s",
  ([fixture, args, count, level]) => {
    const { yichus, readText, directory } = openYichusFixture(installed, fixture);
    const race = `race ${args} --expect result.json --format json`;
    expect(JSON.parse(yichus(race).stdout).levels).toMatchObject([level]);
    const changed = readText("result.json").replace(`"broken": "${count}"`, '"broken": "3"');
    writeFileSync(path.join(directory, "result.json"), changed);
    yichus(race, 1);
  },
);

const replay = (fixture: string, args: string, report = /./) => ({
  fixture,
  args: `${args} --replay ${fixtureText(`${fixture}/schedule.txt`).trim()}`,
  report,
});

// A schedule that no longer fits exits with code 2.
test.for([
  ...fixtureLines("0.4.0/yichus/race/schedules.txt").map((args) => ({
    fixture: "0.4.0/yichus/race",
    args,
    report: /./,
  })),
  replay("0.5.0/yichus/scan", "races/post-badge-twice.json --no-sandbox"),
  // After the pause at BEGIN, Bea's count is stored before Ann's.
  replay("0.12.0/race", "stamps.sql", /counts.*\b4\b.*\b7\b/s),
  // The deadlock is inside two statements.
  replay("0.14.0/race", "shelves.sql", /40P01.*\b9\b.*\b9\b/s),
  // Both commits pause after their deferred triggers.
  replay("0.16.0/race", "admins.sql", /commit -- continues/),
])("the race in $fixture fails with its stored schedule: $args", ({ fixture, args, report }) => {
  const { yichus } = openYichusApplication(installed, fixture);
  expect(yichus(`race ${args}`, 1).stdout).toMatch(report);
});

/** The options of each release's `scan.sh`, and `--strict` where the scan passes with it. */
const scanOptions: Readonly<Record<string, readonly string[]>> = {
  "0.5.0": ["--ignore-table=audit", "--rule=select count(*) <= 1 from seats"],
  "0.6.0": ["--strict"],
  "0.7.0": ["--strict"],
};

test.for(listReleasesWith("yichus/scan/scan.json"))(
  "the scan of release %s gives its stored routes, pairs and verdicts",
  (release) => {
    const { yichus, readText } = openYichusApplication(installed, `${release}/yichus/scan`);
    const status = readText("scan.json").includes('"verdict": "undecided"') ? 1 : 0;
    const { stdout } = yichus(
      [
        ..."race --no-sandbox --expect scan.json --format json".split(" "),
        "--setup=psql -Xq -v ON_ERROR_STOP=1 -f schema.sql",
        "--serve=node server.mjs",
        "--scan=node client.mjs",
        ...(scanOptions[release] ?? []),
      ],
      status,
    );
    expect(summarizeScan(stdout)).toMatchObject(summarizeScan(readText("scan.json")));
  },
);

// The findings of 0.5.0 have a session that has expired, which yichus postpones. Those of 0.6.0 were saved in Tokyo's
// time zone, and the code to redeem expires at a local time. That of 0.7.0 has a rewritten request.
test.for([
  ["0.5.0", "post-badge-twice.json", "UTC"],
  ["0.5.0", "post-shows-id-book-twice.json", "UTC"],
  ["0.6.0", "post-visit-twice.json", "UTC"],
  ["0.6.0", "post-graphql-redeem-twice.json", "America/Los_Angeles"],
  ["0.6.0", "post-graphql-redeem-twice.json", "Pacific/Kiritimati"],
  ["0.7.0", "post-wallets-id-withdraw-and-post-wallets-id-close.json", "UTC"],
] as const)(
  "a saved finding of release %s fails until it is fixed: %s in %s",
  ([release, name, TZ]) => {
    const [fixture, line] = [`${release}/yichus/scan`, `race races/${name} --no-sandbox`];
    openYichusApplication(installed, fixture, { TZ }).yichus(line, 1);
    const fixed = openYichusApplication(installed, fixture, { TZ, FIXED: "1" });
    if (release === "0.5.0")
      appendFileSync(path.join(fixed.directory, "schema.sql"), fixed.readText("fix.sql"));
    fixed.yichus(line);
  },
);

type Scan = {
  readonly counts: { readonly routePairs?: number; readonly unracedRoutePairs?: number };
  readonly races: readonly {
    readonly verdict: string;
    readonly pairedByTable?: boolean;
    readonly extra?: boolean;
    readonly requests: readonly { readonly route: string; readonly variant?: string }[];
  }[];
};

/** Returns the facts of a scan, with its races in the order of their routes. Facts that its release did not yet report are left out. */
function summarizeScan(text: string): object {
  const { counts, races }: Scan = JSON.parse(text);
  const getKey = ({ requests }: Scan["races"][number]) =>
    requests.map(({ route, variant = "" }) => `${route} ${variant}`).join();
  const facts = {
    routePairs: counts.routePairs,
    unracedRoutePairs: counts.unracedRoutePairs,
    races: races
      .toSorted((a, b) => getKey(a).localeCompare(getKey(b)))
      .map(({ verdict, pairedByTable, extra, requests }) => ({
        verdict,
        pairedByTable,
        extra,
        requests: requests.map(({ route, variant }) => ({ route, variant })),
      })),
  };
  return JSON.parse(JSON.stringify(facts));
}
