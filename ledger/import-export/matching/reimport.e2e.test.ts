import { describe, expect, test } from "vitest";
import { runEvenlyWith } from "../../testing/evenly.ts";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";
import { splitwiseExports } from "../../testing/splitwise-exports.ts";

const ledgers = useSharedLedgers();

/** Returns a function that runs every command on the same ledger, whatever location its arguments specify. */
async function createRunner() {
  const ledger = await ledgers.fresh();
  return async (args: readonly string[], files: Readonly<Record<string, string>> = {}) => {
    const inputFiles = Object.entries(files).map(([name, text]) => ({ name, text }));
    const user = {
      getDefaultDirectory: () => ({ path: "own", hasLedger: true }),
      today: () => "2026-11-30",
      ask: async () => undefined,
    };
    const services = { open: async () => ledger, files: inputFiles, user };
    const { status, out, err } = await runEvenlyWith(services, args);
    return status === 0 ? out : `${status} ${err}`;
  };
}

const header = "Date,Description,Category,Cost,Currency,Ann Rao,Bea,Cal";
const rows = [
  '2026-10-01,"Dinner, with wine",Dining out,120.00,EUR,80.00,-40.00,-40.00',
  "2026-10-02,Coffee,Dining out,3.00,EUR,1.50,-1.50,0.00",
  "2026-10-02,Coffee,Dining out,3.00,EUR,1.50,-1.50,0.00",
  "2026-10-03,Settle all balances,Payment,43.00,EUR,-43.00,33.00,10.00",
  "2026-10-04,Ramen,Dining out,1000.00,JPY,-333.33,-333.33,666.66",
];
const roundingNotice = "1 row has fractions of 1 JPY, which were rounded\n";
const november = "2026-11-02,Bread,Groceries,3.00,EUR,2.00,-1.00,-1.00";
const file = (...lines: readonly string[]) => `${[header, ...lines].join("\n")}\n`;
const importArgs = ["import", "a.csv", "--data", "flat", "--group", "Flat"];

describe("importing a file again", () => {
  test("adds only the new rows, even after a spreadsheet reordered and reformatted the file", async () => {
    const evenly = await createRunner();
    const first = await evenly(importArgs, { "a.csv": file(...rows) });
    expect(first).toBe(
      `Flat: 6 new entries, 0 already imported\nFlat is a new group\n${roundingNotice}`,
    );
    const balances = await evenly(["balances", "--data", "flat"]);
    const resavedCsv = [header, ...rows.toReversed(), november]
      .map((line) => line.replaceAll(/^(\d{4})-(\d\d)-(\d\d)/g, "$3.$2.$1").replaceAll(".00", ""))
      .join("\r\n");
    const secondOutput = await evenly(importArgs, {
      "a.csv": resavedCsv.replace("Ann Rao", "ann  rao"),
    });
    expect(secondOutput).toBe(`Flat: 1 new entry, 6 already imported\n${roundingNotice}`);
    expect(await evenly(importArgs, { "a.csv": file(...rows, november) })).toMatch(/^Flat: 0 new/);
    const after = await evenly(["balances", "--data", "flat"]);
    expect(balances).toMatch(/Ann Rao +40\.00 EUR/);
    expect(after).toMatch(/Ann Rao +42\.00 EUR/);
    expect(await evenly(["verify-ledger", "--data", "flat"])).toContain("clean");
  });

  test("recognizes rows that were already applied as events from the same file", async () => {
    const evenly = await createRunner();
    const euros = rows.slice(0, 4);
    const events = await evenly(["import", "a.csv", "--group", "Flat"], {
      "a.csv": file(...euros),
    });
    await evenly(["apply", "e.json", "--data", "flat"], { "e.json": events });
    expect(await evenly(importArgs, { "a.csv": file(...euros, november) })).toBe(
      "Flat: 1 new entry, 5 already imported\n",
    );
  });

  test("imports into the default ledger with --own, and rejects --drop-missing without a ledger", async () => {
    const evenly = await createRunner();
    const ownLedgerArgs = ["import", "a.csv", "--own", "--group", "Flat"];
    expect(await evenly(ownLedgerArgs, { "a.csv": file(...rows) })).toMatch(/^Flat: 6 new/);
    expect(
      await evenly(["import", "a.csv", "--group", "Flat", "--drop-missing"], { "a.csv": file() }),
    ).toMatch(/^2 .*pass --own/);
  });

  test("requires --as for a name that resembles an existing member's name, and adds an unrelated name as a new member", async () => {
    const evenly = await createRunner();
    await evenly(importArgs, { "a.csv": file(...rows) });
    const abbreviatedNameFiles = { "a.csv": file(...rows).replace("Ann Rao", "Ann R.") };
    expect(await evenly(importArgs, abbreviatedNameFiles)).toContain(
      '"Ann R." may be Ann Rao, a member of Flat: pass --as "Ann R.=Ann Rao", or --as "Ann R.=Ann R." to add a new member',
    );
    expect(await evenly([...importArgs, "--as", "Ann R.=Ann Rao"], abbreviatedNameFiles)).toBe(
      `Flat: 0 new entries, 6 already imported\n${roundingNotice}`,
    );
    expect(await evenly([...importArgs, "--as", "Dan=Ann Rao"], abbreviatedNameFiles)).toContain(
      '--as refers to "Dan", who is not in the file',
    );
    const newMemberFiles = { "a.csv": file(november).replace("Cal", "Dan") };
    expect(await evenly(importArgs, newMemberFiles)).toContain("Dan is new in Flat\n");
  });
});

test.each(splitwiseExports)(
  "importing %s a second time changes nothing",
  async (_name, text, lines) => {
    const evenly = await createRunner();
    const count = lines.length === 1 ? "1 new entry" : `${lines.length} new entries`;
    expect(await evenly(importArgs, { "a.csv": text })).toContain(
      `Flat: ${count}, 0 already imported`,
    );
    const balances = await evenly(["balances", "--data", "flat"]);
    const secondOutput = await evenly(importArgs, { "a.csv": text });
    expect(secondOutput.replace(roundingNotice, "")).toBe(
      `Flat: 0 new entries, ${lines.length} already imported\n`,
    );
    expect(await evenly(["balances", "--data", "flat"])).toBe(balances);
  },
);
