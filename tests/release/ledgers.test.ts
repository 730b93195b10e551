import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { findReplacingCommand } from "../../ledger/testing/printed-commands.ts";
import { upgradeCommand, upgradeSheet } from "../../ledger/testing/upgrade-steps.ts";
import { fixtureLines, fixtureText, listReleasesWith } from "./fixture-files.ts";
import { installedPackages, runNode } from "./installed-packages.ts";
import { expectStoredReports, importEvenly, linkEvenly } from "./ledger-commands.ts";
import { restoreLedger, unpackLedger } from "./restored-ledger.ts";
import { startPostgres } from "./support.ts";

// The ledgers of release 0.1.0 are tested in the ledger's own stored.e2e.test.ts.

type StoredLedger = {
  readonly release: string;
  readonly file: string;
  /** The files with the stored output of `balances` and of `log`. */
  readonly reports: readonly string[];
  readonly anchor?: string;
  readonly journals: number;
  readonly later?: LaterSteps;
};

/** A line of `expected/later.txt` has a group, unless it is given here, a command, and the non-zero balances after it. */
type LaterSteps = {
  readonly group?: string;
  readonly flags?: readonly string[];
  /** The number of journals after a line, by line number. It includes the last line. */
  readonly journals: Readonly<Record<number, number>>;
};

const [dump, folder] = ["ledger.sql", "folder.tar.br"];
const listReports = (prefix: string) => [`${prefix}balances.json`, `${prefix}log.json`];
const reports = ["expected/balances.json"];

const ledger090 = {
  release: "0.9.0",
  reports: listReports("expected/local-"),
  anchor: "local-heads.json",
  journals: 9,
  // The second and the third import reverse one row each, and `undo` restores the last.
  later: { group: "Flat", journals: { 1: 9, 2: 10, 3: 11, 4: 12 } },
};

// The first lines import files whose rows are all in the ledger already, or are dry runs, so they add no journal.
const storedLedgers: readonly StoredLedger[] = [
  { release: "0.2.0", file: dump, reports: listReports("server-"), journals: 33 },
  { release: "0.2.0", file: folder, reports: listReports("folder-"), journals: 33 },
  { release: "0.3.0", file: dump, reports, journals: 30, later: { journals: { 3: 30, 19: 53 } } },
  { release: "0.4.0", file: dump, reports, journals: 35, later: { journals: { 6: 35, 9: 42 } } },
  { release: "0.5.0", file: dump, reports, journals: 18, later: { journals: { 2: 18, 3: 19 } } },
  { release: "0.6.0", file: dump, reports, journals: 7, later: { journals: { 1: 7, 4: 13 } } },
  { release: "0.7.0", file: dump, reports, journals: 12, later: { journals: { 2: 12, 5: 24 } } },
  {
    release: "0.8.0",
    file: folder,
    reports,
    journals: 8,
    later: { group: "Flat", flags: ["--column", "Who ate=sharers"], journals: { 1: 8, 2: 10 } },
  },
  { ...ledger090, file: folder },
  { ...ledger090, file: "local.backup" },
  {
    release: "0.10.0",
    file: "sheets.backup",
    reports: listReports("expected/"),
    anchor: "heads.json",
    journals: 16,
    // The imports reverse the Rent and the Lamp, three rows of February, four rows of March, and the Soil.
    later: { group: "Flat", journals: { 1: 16, 2: 18, 3: 21, 4: 25, 5: 26 } },
  },
  {
    release: "0.11.0",
    file: "undated.backup",
    reports: listReports("expected/"),
    anchor: "heads.json",
    journals: 5,
    // Line 3 reverses the second Tram, replaces the Dinner and adds the Museum. Line 4 moves two entries to another day.
    later: { group: "Trips", journals: { 1: 5, 2: 5, 3: 9, 4: 13 } },
  },
];

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

test("the table has every release that stored a ledger with its reports", () => {
  const releases = new Set(storedLedgers.map(({ release }) => release));
  // The ledger of 0.18.0 has no reports, and is tested in 0.18.0-ledger.test.ts.
  expect([...releases, "0.18.0"]).toEqual(listReleasesWith("ledger"));
});

describe.for(storedLedgers)("$file of release $release", (stored) => {
  const { release, file } = stored;

  test("keeps its balances and journals, and gives the expected ones after later commands", async () => {
    const ledger =
      file === folder
        ? unpackLedger(installed, release)
        : restoreLedger(installed, server, release, file);
    const { evenly } = ledger;
    expectStoredReports(evenly, release, stored.reports);
    const anchor = stored.anchor === undefined ? [] : ["--anchor", stored.anchor];
    const report = JSON.parse(evenly(["verify-ledger", "--format", "json", ...anchor]));
    expect(report).toMatchObject({ scanned: { journals: stored.journals }, parkedEvents: [] });
    expect(report.anchor?.lost).toEqual(stored.anchor && []);
    expect(report.deep).not.toHaveProperty("mismatchedJournals");

    evenly("migrate");
    upgradeSheets(ledger.directory);
    const location = "url" in ledger ? { server: ledger.url } : { folder: ledger.folder };
    const steps = stored.later ? readSteps(release, stored.later) : [getPayment(stored)];
    for (const { group, args, balances, journals } of steps) {
      runWithAdvice([...args, "--group", group], ledger);
      const actual = await readLedger(location, group);
      expect(actual.balances, args.join(" ")).toEqual(balances.toSorted());
      if (journals !== undefined) expect(actual.journals, args.join(" ")).toBe(journals);
    }
  });
});

test.for(["0.8.0", "0.9.0"])(
  "the data directory of release %s keeps its balances and verifies without its empty directories",
  (release) => {
    const ledger = unpackLedger(installed, release);
    execFileSync("find", [ledger.folder, "-type", "d", "-empty", "-delete"]);
    const stored = storedLedgers.find((each) => each.release === release) ?? expect.fail(release);
    expectStoredReports(ledger.evenly, release, stored.reports);
    expect(JSON.parse(ledger.evenly("verify-ledger --format json")).scanned).toMatchObject({
      journals: stored.journals,
    });
  },
);

test.for(listReleasesWith("ledger/calls.mjs"))(
  "retried library calls of release %s return their first results and write nothing",
  (release) => {
    const { evenly, url, psql, directory } = restoreLedger(installed, server, release);
    evenly("migrate");
    const countRows = () => psql("select count(*) from journals; select count(*) from outbox");
    const before = countRows();
    linkEvenly(installed, directory);
    const outcome = { status: 0, stderr: "" };
    expect(runNode(["calls.mjs", "retry", url], directory)).toMatchObject(outcome);
    expect(countRows()).toBe(before);
  },
);

function upgradeSheets(directory: string): void {
  for (const name of readdirSync(directory).filter((each) => each === "sheet-2.csv")) {
    const file = path.join(directory, name);
    writeFileSync(file, upgradeSheet(readFileSync(file, "utf8")));
  }
}

/** Runs a command or, if an import is refused, the command that it prints. */
function runWithAdvice(args: readonly string[], ledger: { directory: string; url?: string }): void {
  const flags = ledger.url === undefined ? ["--data", "folder"] : ["--database", ledger.url];
  const run = (words: readonly string[]) =>
    installed.run("evenly", [...words, ...flags], ledger.directory);
  const first = run(args);
  const advice = findReplacingCommand(first.stderr);
  const { status, stderr } = advice === undefined ? first : run(advice);
  expect(status, `${args.join(" ")}: ${stderr}`).toBe(0);
}

function readSteps(release: string, { group, flags = [], journals }: LaterSteps) {
  const lines = fixtureLines(`${release}/ledger/expected/later.txt`);
  expect(journals).toHaveProperty([lines.length]);
  return lines.map((line, index) => {
    const cells = line.split("|").map((cell) => cell.trim());
    const [command = "", after = ""] = cells.slice(-2);
    const step = { group: group ?? cells[0] ?? "", balances: after.split(", ").filter(Boolean) };
    return {
      ...step,
      args: [...upgradeCommand(command, step), ...flags],
      journals: journals[index + 1],
    };
  });
}

/** Returns a step for a release without `expected/later.txt`: Bea pays Ann 100 EUR. */
function getPayment({ release, reports: [balancesFile], journals }: StoredLedger) {
  const groups: { name: string; balances: Record<"name" | "minor" | "currency", string>[] }[] =
    JSON.parse(fixtureText(`${release}/ledger/${balancesFile}`)).groups;
  const changes: Record<string, number> = { "Ann EUR": -10_000, "Bea EUR": 10_000 };
  const balances = groups
    .flatMap(({ name, balances }) => (name === "Flat" ? balances : []))
    .flatMap(({ name, minor, currency }) => {
      const amount = Number(minor) + (changes[`${name} ${currency}`] ?? 0);
      return amount === 0 ? [] : [`${name} ${amount} ${currency}`];
    });
  const args = "pay Bea Ann 100 EUR --date 2026-12-01 --yes".split(" ");
  return { group: "Flat", args, balances, journals: journals + 1 };
}

/** Reads a group's non-zero balances and verifies the ledger. The library opens it once, and two commands would twice. */
async function readLedger(location: { server: string } | { folder: string }, group: string) {
  const { open, balances, verify, orThrow } = await importEvenly(installed);
  const ledger = orThrow(await open(location));
  try {
    const { findings, journals } = orThrow(await verify(ledger));
    expect(findings).toEqual([]);
    const lines = orThrow(await balances(ledger, { group }))
      .filter(({ minor }) => minor !== 0n)
      .map(({ name, minor, currency }) => `${name} ${minor} ${currency}`);
    return { balances: lines.sort(), journals };
  } finally {
    await ledger.close();
  }
}
