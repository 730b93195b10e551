import { expect, onTestFinished, test } from "vitest";
import { copyOfFixture, fixtureDump, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const { run } = installedPackages("evenly");

type Balances = {
  readonly groups: readonly {
    readonly balances: readonly Readonly<Record<"name" | "minor" | "currency", string>>[];
  }[];
};

/** Restores the dump on a new server. Returns a function that runs evenly on it and expects exit code 0. */
async function restoreLedger(): Promise<(line: string) => string> {
  const { url, psql, stop } = await startPostgres();
  onTestFinished(stop);
  psql(`create role ledger_app;\n${fixtureDump("e06da01/ledger/ledger.sql")}`);
  const directory = copyOfFixture("e06da01/ledger");
  const evenly = (line: string) => {
    const args = [...line.split(" "), "--database", url];
    const { status, stdout, stderr } = run("evenly", args, directory);
    expect(status, `evenly ${line}: ${stdout}${stderr}`).toBe(0);
    return stdout;
  };
  // A restored dump has the transaction ids of another cluster.
  evenly("relay rebase");
  return evenly;
}

/** Reduces each entry of a log to its number, date, amounts, title and the entry that superseded it. */
function listLogFacts(log: string): readonly (readonly string[])[] {
  const entries = log.split("\n").filter((line) => /^ +\d+ /.test(line));
  return entries.map((line) => [...(line.match(/\d(?:[\d,.-]*\d)?|\b[A-Z]{3}\b|“[^”]*”/g) ?? [])]);
}

test("a ledger written by release e06da01 keeps its balances and log, and its 30 journals verify", async () => {
  const evenly = await restoreLedger();
  const balances = JSON.parse(fixtureText("e06da01/ledger/expected/balances.json"));
  expect(JSON.parse(evenly("balances --format json"))).toMatchObject(balances);
  const log = listLogFacts(fixtureText("e06da01/ledger/expected/log.txt"));
  expect(log).toHaveLength(28);
  expect(listLogFacts(evenly("log"))).toEqual(log);
  expect(JSON.parse(evenly("verify-ledger --format json")).scanned).toMatchObject({ journals: 30 });
});

test("a ledger written by release e06da01 recognises its imports and exports, and undoes its commands in order", async () => {
  const evenly = await restoreLedger();
  evenly("migrate");
  const steps = fixtureText("e06da01/ledger/expected/later.txt").split("\n").filter(Boolean);
  expect(steps).toHaveLength(19);
  for (const [index, step] of steps.entries()) {
    const [group, command, expected = ""] = step.split("|").map((cell) => cell.trim());
    evenly(`${command} --group ${group}`);
    const { groups }: Balances = JSON.parse(evenly(`balances --group ${group} --format json`));
    const actual = groups
      .flatMap(({ balances }) => balances.filter(({ minor }) => minor !== "0"))
      .map(({ name, minor, currency }) => `${name} ${minor} ${currency}`);
    expect(actual.sort(), step).toEqual(expected.split(", ").filter(Boolean).sort());
    // The first three steps import CSV files whose rows are all in the ledger already, so they must add no journal.
    if (index !== 2) continue;
    expect(JSON.parse(evenly("verify-ledger --format json")).scanned.journals).toBe(30);
  }
  evenly("verify-ledger");
});
