import { describe, expect, test } from "vitest";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../testing/shell.ts";

const ledgers = useSharedLedgers();

async function createFlat() {
  const shell = createTestShell(await ledgers.fresh());
  await shell.write("group add Flat Ann Bea Carl");
  return shell;
}

describe("splitting a refund of 30 EUR", () => {
  const refund = (split: string) => `add Refund "-30 EUR" --paid Carl --for ${split} --yes`;

  test.each([
    ["Ann=-10,Bea", '"Ann=-10.00,Bea=-20.00" or "Ann=-20.00,Bea=-10.00"'],
    ["Ann=+4,Bea", '"Ann=-17.00,Bea=-13.00" or "Ann=-13.00,Bea=-17.00"'],
    ["Ann=-10,Bea=-10", "the parts add up to -20.00 EUR of -30.00 EUR"],
  ])("%s is refused with %s", async (split, message) => {
    const { run, balances } = await createFlat();
    expect(await run(refund(split))).toMatchObject({
      status: 2,
      err: expect.stringContaining(message),
    });
    expect(await balances()).toEqual([]);
  });

  test("an amount for every member gives their shares", async () => {
    const { run, balances } = await createFlat();
    expect((await run(refund("Ann=-10.00,Bea=-20.00"))).out).toContain(
      "Ann -10.00 EUR, Bea -20.00 EUR.",
    );
    expect(await balances()).toEqual(["Ann 10.00 EUR", "Bea 20.00 EUR", "Carl -30.00 EUR"]);
  });

  test("an edit that turns an adjusted expense into a refund needs a new split", async () => {
    const { run, write } = await createFlat();
    await write("add Lamp 30 EUR --paid Carl --for Ann=+4,Bea");
    expect((await run("edit Lamp --amount=-30 --yes")).err).toContain("specify how to split");
  });
});

test("forgiving a debt in a circle of debts is refused with a hint, and recorded with --force", async () => {
  const { run, write, balances } = await createFlat();
  await write(
    "add Lunch 10 EUR --paid Ann --for Bea",
    "add Taxi 10 EUR --paid Bea --for Carl",
    "add Tea 10 EUR --paid Carl --for Ann",
  );
  expect(await run("forgive Ann Bea 10 EUR --yes")).toMatchObject({
    status: 2,
    err: expect.stringContaining("with --force"),
  });
  await write("forgive Ann Bea 10 EUR --force");
  expect(await balances()).toEqual(["Ann -10.00 EUR", "Bea 10.00 EUR"]);
});

describe("forgive --all", () => {
  test("forgives the smaller of the debt and the claim in each currency, and one undo restores both", async () => {
    const { write, balances } = await createFlat();
    await write(
      "add Lunch 30 EUR --paid Ann",
      "add Taxi 900 JPY --paid Ann=200,Carl --for Bea",
      "add Tea 4 USD --paid Bea --for Ann",
    );
    const before = await balances();
    await write("forgive Ann Bea --all");
    expect(await balances()).toEqual([
      "Ann -4.00 USD",
      "Ann 10.00 EUR",
      "Bea -700 JPY",
      "Bea 4.00 USD",
      "Carl -10.00 EUR",
      "Carl 700 JPY",
    ]);
    await write("undo");
    expect(await balances()).toEqual(before);
  });

  test("succeeds without writing if there is no debt, and replaces neither an amount nor --force", async () => {
    const { run, write, balances } = await createFlat();
    await write("add Lunch 10 EUR --paid Ann --for Bea");
    expect(await run("forgive Bea Ann --all")).toMatchObject({
      status: 0,
      out: "nothing to forgive in Flat: Ann owes Bea nothing\n",
    });
    for (const [rest, message] of [
      ["", "missing argument <amount>"],
      ["3 --all", 'remove "3"'],
      ["--all --force", "remove --force"],
    ] as const)
      expect(await run(`forgive Ann Bea ${rest} --yes`)).toMatchObject({
        status: 2,
        err: expect.stringContaining(message),
      });
    expect(await balances()).toEqual(["Ann 10.00 EUR", "Bea -10.00 EUR"]);
  });
});
