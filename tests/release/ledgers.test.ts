import { describe, expect, test } from "vitest";
import { fixtureLines, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreLedger } from "./restored-ledger.ts";

const installed = installedPackages("evenly");

// `later.txt` begins with `repeats` imports of files whose rows are all in the ledger already.
describe.each([
  { release: "0.4.0", journals: 35, repeats: 6, laterSteps: 3, laterJournals: 7 },
  { release: "0.5.0", journals: 18, repeats: 2, laterSteps: 1, laterJournals: 1 },
  { release: "0.6.0", journals: 7, repeats: 1, laterSteps: 3, laterJournals: 6 },
  { release: "0.7.0", journals: 12, repeats: 2, laterSteps: 3, laterJournals: 12 },
])("a ledger written by release $release", (stored) => {
  const { release, journals, repeats } = stored;

  test("keeps its balances and journals", async () => {
    const { evenly, countJournals } = await restoreLedger(installed, release);
    const balances = JSON.parse(fixtureText(`${release}/ledger/expected/balances.json`));
    expect(JSON.parse(evenly("balances --format json"))).toMatchObject(balances);
    expect(countJournals()).toBe(journals);
  });

  test("recognises its imports, and gives the expected balances after later commands", async () => {
    const { evenly, followSteps, countJournals } = await restoreLedger(installed, release);
    evenly("migrate");
    const steps = fixtureLines(`${release}/ledger/expected/later.txt`);
    expect(steps).toHaveLength(repeats + stored.laterSteps);
    await followSteps(steps.slice(0, repeats));
    expect(countJournals()).toBe(journals);
    await followSteps(steps.slice(repeats));
    expect(countJournals()).toBe(journals + stored.laterJournals);
  });
});

test.each(["0.4.0", "0.5.0", "0.6.0"])(
  "retried library calls of release %s return their first results and write nothing",
  async (release) => {
    const { evenly, retryCalls } = await restoreLedger(installed, release);
    evenly("migrate");
    retryCalls();
  },
);

// The events were recorded on the 29th in UTC, so only their `date` says that Cy and 花子 arrived on the 30th.
test("a ledger written by release 0.6.0 warns about an expense from before two members arrived", async () => {
  const { evenly, readMessages } = await restoreLedger(installed, "0.6.0");
  evenly("migrate");
  const add = (title: string, date: string) =>
    readMessages(`add ${title} 8 EUR --paid Ann --date ${date} --group Flat --yes`);
  expect(add("Soap", "2026-12-29")).toMatch(/^(?=.*Cy)(?=.*花子)/s);
  expect(add("Bread", "2026-12-30")).not.toMatch(/Cy|花子/);
});
