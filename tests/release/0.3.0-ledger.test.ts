import { expect, test } from "vitest";
import { fixtureLines, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreLedger } from "./restored-ledger.ts";

const installed = installedPackages("evenly");

/** Reduces each entry of a log to its number, date, amounts, title and the entry that superseded it. */
function listLogFacts(log: string): readonly (readonly string[])[] {
  const entries = log.split("\n").filter((line) => /^ +\d+ /.test(line));
  return entries.map((line) => [...(line.match(/\d(?:[\d,.-]*\d)?|\b[A-Z]{3}\b|“[^”]*”/g) ?? [])]);
}

test("a ledger written by release 0.3.0 keeps its balances and log, and its 30 journals verify", async () => {
  const { evenly } = await restoreLedger(installed, "0.3.0");
  const balances = JSON.parse(fixtureText("0.3.0/ledger/expected/balances.json"));
  expect(JSON.parse(evenly("balances --format json"))).toMatchObject(balances);
  const log = listLogFacts(fixtureText("0.3.0/ledger/expected/log.txt"));
  expect(log).toHaveLength(28);
  expect(listLogFacts(evenly("log"))).toEqual(log);
  expect(JSON.parse(evenly("verify-ledger --format json")).scanned).toMatchObject({ journals: 30 });
});

test("a ledger written by release 0.3.0 recognises its imports and exports, and undoes its commands in order", async () => {
  const { evenly, followSteps, countJournals } = await restoreLedger(installed, "0.3.0");
  evenly("migrate");
  const steps = fixtureLines("0.3.0/ledger/expected/later.txt");
  expect(steps).toHaveLength(19);
  // The first three steps import CSV files whose rows are all in the ledger already, so they must add no journal.
  await followSteps(steps.slice(0, 3));
  expect(countJournals()).toBe(30);
  await followSteps(steps.slice(3));
  evenly("verify-ledger");
});
