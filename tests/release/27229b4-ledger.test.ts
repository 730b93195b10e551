import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { copyOfFixture, fixtureDump, fixtureLines, fixtureText } from "./fixture-files.ts";
import { installedPackages, runNode } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const { run, directoryOf } = installedPackages("evenly");

type Balances = {
  readonly groups: readonly {
    readonly balances: readonly Readonly<Record<"name" | "minor" | "currency", string>>[];
  }[];
};

/** Restores the dump on a new server. `evenly` runs a command on it and expects exit code 0. */
async function restoreLedger() {
  const { url, psql, stop } = await startPostgres();
  onTestFinished(stop);
  psql(`create role ledger_app;\n${fixtureDump("27229b4/ledger/ledger.sql")}`);
  const directory = copyOfFixture("27229b4/ledger");
  const evenly = (line: string) => {
    const args = [...line.split(" "), "--database", url];
    const { status, stdout, stderr } = run("evenly", args, directory);
    expect(status, `evenly ${line}: ${stdout}${stderr}`).toBe(0);
    return stdout;
  };
  // A restored dump has the transaction ids of another cluster.
  evenly("relay rebase");
  const countJournals = () => JSON.parse(evenly("verify-ledger --format json")).scanned.journals;
  return { url, psql, directory, evenly, countJournals };
}

test("a ledger written by release 27229b4 keeps its balances, and a retried library call returns its first result and writes nothing", async () => {
  const { url, psql, directory, evenly, countJournals } = await restoreLedger();
  const balances = JSON.parse(fixtureText("27229b4/ledger/expected/balances.json"));
  expect(JSON.parse(evenly("balances --format json"))).toMatchObject(balances);
  expect(countJournals()).toBe(35);

  evenly("migrate");
  const countRows = () => psql("select count(*) from journals; select count(*) from outbox");
  const before = countRows();
  mkdirSync(path.join(directory, "node_modules"));
  symlinkSync(directoryOf("evenly"), path.join(directory, "node_modules", "evenly"));
  // The script compares each result with expected/calls.json, and checks that `consume` skips the call records.
  expect(runNode(["calls.mjs", "retry", url], directory)).toMatchObject({ status: 0, stderr: "" });
  expect(countRows()).toBe(before);
});

test("a ledger written by release 27229b4 recognises its imports from five applications and two periods, and accepts later commands", async () => {
  const { evenly, countJournals } = await restoreLedger();
  evenly("migrate");
  const steps = fixtureLines("27229b4/ledger/expected/later.txt");
  expect(steps).toHaveLength(9);
  for (const [index, step] of steps.entries()) {
    const [group, command, expected = ""] = step.split("|").map((cell) => cell.trim());
    evenly(`${command} --group ${group}`);
    const { groups }: Balances = JSON.parse(evenly(`balances --group ${group} --format json`));
    const actual = groups
      .flatMap(({ balances }) => balances.filter(({ minor }) => minor !== "0"))
      .map(({ name, minor, currency }) => `${name} ${minor} ${currency}`);
    expect(actual.sort(), step).toEqual(expected.split(", ").filter(Boolean).sort());
    // The first six steps import files whose rows are all in the ledger already, so they must add no journal.
    if (index === 5) expect(countJournals()).toBe(35);
  }
  evenly("verify-ledger");
});
