import { encodeEvents } from "@receipts/formats/ledger/events.ts";
import { describe, expect, test } from "vitest";
import { undoCommandOrEntry } from "../operations/undo.ts";
import { eventsFile, expense, id } from "../testing/event-fixtures.ts";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../testing/shell.ts";

const ledgers = useSharedLedgers();

/** Creates a ledger with a group named "Flat", and runs the given command lines on it. */
async function setUpFlatGroup(...lines: readonly string[]) {
  const ledger = await ledgers.fresh();
  const shell = createTestShell(ledger);
  await shell.write("group add Flat Ann Bea Carl", ...lines);
  return { ...shell, ledger };
}

const rent = "add Rent 90 EUR --paid Ann --date 2026-11-01";
const balancesAfterRent = ["Ann 60.00 EUR", "Bea -30.00 EUR", "Carl -30.00 EUR"];
const carlLeavesCommands = [rent, "pay Carl Ann 30 EUR", "group leave Carl --date 2026-11-30"];

test.each([
  ["delete 1", "`evenly undo 2 --group Flat --data flat`"],
  ["delete 2", "`evenly undo 2 --group Flat --data flat`"],
  ["delete 9", "`evenly log --group Flat --data flat`"],
])("the refusal of %s advises a command for the same ledger and group", async (line, hint) => {
  const { run } = await setUpFlatGroup(rent, "delete 1");
  expect((await run(`${line} --data flat --group Flat --yes`)).err).toContain(hint);
});

describe("undo", () => {
  test("reverts one more command each time, and fails when none is left", async () => {
    const { write, run, balances } = await setUpFlatGroup(
      "add A 3 EUR --paid Ann",
      "add B 6 EUR --paid Ann",
    );
    expect(await write("undo")).toContain("“B” (6.00 EUR) was deleted");
    expect(await write("undo")).toContain("“A” (3.00 EUR) was deleted");
    expect(await run("undo --yes")).toMatchObject({
      status: 2,
      err: "evenly: Flat has nothing left to undo\n",
    });
    expect(await balances()).toEqual([]);
  });

  test("reverses one whole apply, across its transactions and timestamps", async () => {
    const { write, run, balances } = createTestShell(await ledgers.fresh());
    const apply = (count: number) => {
      const events = Array.from({ length: count }, (_, index) => ({
        ...expense({ event: id(`e${index}`), expense: id(`f${index}`), minor: 300n }),
        at: new Date(Date.UTC(2026, 9, 3, 1, index)).toISOString(),
      }));
      return run("apply a.csv --data flat", { csv: encodeEvents(eventsFile(...events)) });
    };
    await apply(2);
    const before = await balances();
    expect(await apply(262)).toMatchObject({ status: 0 });
    expect(await balances()).toContain("Ann 524.00 EUR");
    await write("undo");
    expect(await balances()).toEqual(before);
    await write("undo");
    expect(await balances()).toEqual([]);
  });

  test("reverses every exchange and payment of settle-up --record", async () => {
    const { write, balances } = await setUpFlatGroup(rent, "add Ramen 3000 JPY --paid Bea");
    const before = await balances();
    await write("settle-up --in EUR --rate JPY=0.0061 --record");
    expect(await balances()).toEqual([]);
    await write("undo");
    expect(await balances()).toEqual(before);
    await write("undo");
    expect(await balances()).toEqual(balancesAfterRent);
  });

  test('undoing "group leave" restores the member and keeps their payment', async () => {
    const { write, run, balances } = await setUpFlatGroup(...carlLeavesCommands);
    expect(await write("undo")).toBe("Rejoined Flat: Carl.\n");
    expect((await run("group list")).out).toBe("Flat: Ann, Bea and Carl\n");
    expect(await balances()).toEqual(["Ann 30.00 EUR", "Bea -30.00 EUR"]);
    await write("undo");
    expect(await balances()).toEqual(balancesAfterRent);
  });

  test("reverses added members, rejoined members and renames without changing a balance", async () => {
    const { write, run } = await setUpFlatGroup(...carlLeavesCommands);
    const members = async () => (await run("group list")).out;
    const before = await members();
    await write(
      "group rename Bea Bee --group Flat",
      "group add Flat Carl Bea",
      "group rename Flat Home",
    );
    expect(await write("undo")).toBe("Renamed Home back to Flat.\n");
    expect(await write("undo")).toContain("Removed from Flat: Bea.");
    expect(await write("undo")).toBe("Renamed Bee back to Bea.\n");
    expect(await members()).toBe(before);
    expect(await write("add Tea 4 EUR --paid Bea --date 2026-11-30")).toContain(
      "Ann 2.00 EUR, Bea 2.00 EUR.",
    );
  });

  test("restores the exact shares and the split mode of a deleted expense", async () => {
    const { write, balances } = await setUpFlatGroup("add Rent 100 EUR --paid Ann");
    const before = await balances();
    for (let round = 0; round < 4; round += 1) {
      await write("edit Rent --for Ann,Bea --amount 0.99", "delete Rent", "undo", "undo");
      expect(await balances()).toEqual(before);
    }
    await write("edit Rent --amount 90");
    expect(await balances()).toEqual(balancesAfterRent);
  });

  test("restores an entry only once when given the number of its reversal, and can itself be undone", async () => {
    const { write, run, balances } = await setUpFlatGroup(rent, "undo", "undo 2");
    expect(await balances()).toEqual(balancesAfterRent);
    expect((await run("undo 2 --yes")).err).toBe("evenly: entry 2 was already undone by entry 3\n");
    await write("undo");
    expect(await balances()).toEqual([]);
  });

  test("steps back through the edits of only one expense when given its title", async () => {
    const { write, balances } = await setUpFlatGroup(
      rent,
      "edit Rent --amount 30",
      "edit Rent --amount 60",
    );
    await write("pay Bea Ann 30 EUR", "undo Rent", "undo Rent");
    expect(await balances()).toEqual(["Ann 30.00 EUR", "Carl -30.00 EUR"]);
  });

  test("reverts only one command when retried with the same seed", async () => {
    const { ledger, balances } = await setUpFlatGroup(rent, "add Tea 3 EUR --paid Bea");
    const writeOptions = { at: "2026-12-01T09:00:00.000Z", seed: "once" };
    const first = await undoCommandOrEntry(ledger, {}, writeOptions);
    expect(await undoCommandOrEntry(ledger, {}, writeOptions)).toEqual(first);
    expect(await balances()).toEqual(balancesAfterRent);
  });

  test("leaves a ledger on which the relay and verify-ledger commands both succeed", async () => {
    const { run } = await setUpFlatGroup(
      ...carlLeavesCommands,
      "group add Flat Dora",
      "undo",
      "undo",
      "undo",
    );
    expect(await run("relay --data own")).toMatchObject({ status: 0 });
    expect(await run("verify-ledger")).toMatchObject({ status: 0 });
  });
});

describe("guards against user mistakes", () => {
  test("forgiving a debt that does not exist is rejected, and forcing too much warns", async () => {
    const { run, balances } = await setUpFlatGroup(rent);
    expect(await run("forgive Bea Ann 50 EUR --yes")).toMatchObject({
      status: 2,
      err: "evenly: Ann owes Bea nothing (Ann has 60.00 EUR and Bea has -30.00 EUR): name the creditor first, then the debtor, or run `forgive` with --force (the option `force`) if other debts offset this one\n",
    });
    expect(await run("forgive Ann Bea 50 EUR --force", { answers: [""] })).toMatchObject({
      status: 1,
      err: "warning: 50.00 EUR is forgiven, but Bea owes only 30.00 EUR\nnothing was written\n",
      prompts: ["Write this? [y/N] "],
    });
    expect(await balances()).toEqual(balancesAfterRent);
    expect(await run("forgive Ann Bea 30 EUR --yes")).toMatchObject({ status: 0, err: "" });
  });

  test("a name that differs only in case is not a second member", async () => {
    const { write, run } = await setUpFlatGroup();
    expect((await run("group add Flat ann", { answers: ["y"] })).out).toContain(
      "Flat already has these members",
    );
    expect((await run("group add Flat Dora dora --yes")).err).toContain("dora is named twice");
    expect((await run("group rename Bea ANN --group Flat --yes")).err).toContain(
      "the name Ann is already used",
    );
    expect(await write("group rename Bea BEA --group Flat")).toContain("Renamed Bea to BEA");
  });

  test.each([
    ["edit Rent --amount 99", "-3.00 EUR"],
    ["delete Rent", "30.00 EUR"],
    ["undo 2", "-30.00 EUR"],
    ["add Power 60 EUR --paid Ann --date 2026-11-15", "-20.00 EUR"],
  ])("%s warns that a former member's balance becomes %s", async (line, balance) => {
    const { run, balances } = await setUpFlatGroup(...carlLeavesCommands);
    expect(await run(`${line} --yes`)).toMatchObject({
      status: 0,
      err: `warning: Carl left Flat on 2026-11-30, but their balance changes from 0.00 EUR to ${balance}\n`,
    });
    expect(await balances()).toContain(`Carl ${balance}`);
  });

  test("a change that leaves a former member's balance alone does not warn", async () => {
    const { run } = await setUpFlatGroup(...carlLeavesCommands);
    for (const line of ["edit Rent --title November", "add Power 60 EUR --paid Ann"]) {
      expect(await run(`${line} --yes`)).toMatchObject({ status: 0, err: "" });
    }
  });

  test("the error for an entry that was already edited cites the entry number that the log command shows", async () => {
    const { run } = await setUpFlatGroup(rent, "edit 1 --amount 5");
    expect((await run("edit 1 --title X --yes")).err).toContain("edited or reversed by entry 3,");
    expect((await run("log")).out).toMatch(/^ {2}3 .*Corrected/m);
  });
});
