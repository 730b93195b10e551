import { expect, test } from "vitest";
import { fixtureLines, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreLedger } from "./restored-ledger.ts";

const installed = installedPackages("evenly");

test("a ledger written by release 0.4.0 keeps its balances, and a retried library call returns its first result and writes nothing", async () => {
  const { evenly, retryCalls, countJournals } = await restoreLedger(installed, "0.4.0");
  const balances = JSON.parse(fixtureText("0.4.0/ledger/expected/balances.json"));
  expect(JSON.parse(evenly("balances --format json"))).toMatchObject(balances);
  expect(countJournals()).toBe(35);

  evenly("migrate");
  // The script compares each result with expected/calls.json, and checks that `consume` skips the call records.
  retryCalls();
});

test("a ledger written by release 0.4.0 recognises its imports from five applications and two periods, and accepts later commands", async () => {
  const { evenly, followSteps, countJournals } = await restoreLedger(installed, "0.4.0");
  evenly("migrate");
  const steps = fixtureLines("0.4.0/ledger/expected/later.txt");
  expect(steps).toHaveLength(9);
  // The first six steps import files whose rows are all in the ledger already, so they must add no journal.
  await followSteps(steps.slice(0, 6));
  expect(countJournals()).toBe(35);
  await followSteps(steps.slice(6));
  evenly("verify-ledger");
});
