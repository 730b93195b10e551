import { expect, test } from "vitest";
import { fixtureLines, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreLedger } from "./restored-ledger.ts";

const installed = installedPackages("evenly");

test("a ledger written by release 0.5.0 keeps its balances, and retried library calls that share a seed return their first results and write nothing", async () => {
  const { evenly, retryCalls, countJournals } = await restoreLedger(installed, "0.5.0");
  const balances = JSON.parse(fixtureText("0.5.0/ledger/expected/balances.json"));
  expect(JSON.parse(evenly("balances --format json"))).toMatchObject(balances);
  expect(countJournals()).toBe(18);

  evenly("migrate");
  retryCalls();
});

test("a ledger written by release 0.5.0 recognises its imports, keeps a later period, and drops the entry that a shorter export lacks", async () => {
  const { evenly, followSteps, countJournals } = await restoreLedger(installed, "0.5.0");
  evenly("migrate");
  const steps = fixtureLines("0.5.0/ledger/expected/later.txt");
  expect(steps).toHaveLength(3);
  await followSteps(steps.slice(0, 2));
  expect(countJournals()).toBe(18);
  await followSteps(steps.slice(2));
  expect(countJournals()).toBe(19);
});
