import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
  add,
  addPeople,
  balances,
  edit,
  forgive,
  leave,
  log,
  open,
  orThrow,
  pay,
  remove,
  rename,
  settle,
  undo,
  verify,
  why,
} from "../index.ts";
import type { Ledger, Result, WriteOptions, WriteResult } from "../types.ts";

let ledger: Ledger;
beforeAll(async () => {
  ledger = orThrow(await open({ memory: true, exactNames: false }));
});
afterAll(() => ledger.close());

let callCount = 0;
function nextWriteOptions(): WriteOptions {
  callCount += 1;
  return { at: "2026-10-03T09:12:00.000Z", seed: `telling ${callCount}` };
}

/** Returns the text of the written entries without their numbers and dates, or the error message. */
async function describeResult(pendingResult: Promise<Result<WriteResult>>): Promise<string> {
  const result = await pendingResult;
  return result.ok ? result.value.text.replaceAll(/^\d+ {2}\S+ {2}/gm, "") : result.problem.message;
}

async function getNonzeroBalances(group: string): Promise<readonly string[]> {
  const allBalances = orThrow(await balances(ledger));
  return allBalances
    .filter(({ groupName, minor }) => groupName === group && minor !== 0n)
    .map(({ name, text }) => `${name} ${text}`)
    .sort();
}

test("adding an expense fails until addPeople has created a group, and addPeople also extends an existing group", async () => {
  const dinner = { title: "Dinner", amount: "12 EUR", paid: "Asha" };
  expect(await describeResult(add(ledger, dinner, nextWriteOptions()))).toContain("no groups yet");
  expect(
    await describeResult(addPeople(ledger, { group: "Trip", members: [] }, nextWriteOptions())),
  ).toContain("no members specified");
  const people = { group: "Trip", members: ["Asha", "Jonas,Mia"] };
  expect(await describeResult(addPeople(ledger, people, nextWriteOptions()))).toBe(
    "Created group Trip: Asha, Jonas and Mia.",
  );
  expect(await describeResult(addPeople(ledger, people, nextWriteOptions()))).toContain(
    "Trip already has these members",
  );
  const morePeople = { group: "trip", members: ["Mia", "Ben"] };
  expect(await describeResult(addPeople(ledger, morePeople, nextWriteOptions()))).toBe(
    "Added to Trip: Ben.",
  );
});

describe("splitting a total of 120 EUR", () => {
  test.each([
    ["Asha,Jonas", "Asha 60.00 EUR, Jonas 60.00 EUR"],
    ["Asha=70,Jonas=50", "Asha 70.00 EUR, Jonas 50.00 EUR"],
    ["Asha=70,Jonas,Mia", "Asha 70.00 EUR, Jonas 25.00 EUR, Mia 25.00 EUR"],
    ["Asha=+10,Jonas", "Asha 65.00 EUR, Jonas 55.00 EUR"],
    ["Asha=-10,Jonas", "Asha 55.00 EUR, Jonas 65.00 EUR"],
    ["Asha=2x,Jonas", "Asha 80.00 EUR, Jonas 40.00 EUR"],
    ["Asha = 75% , Jonas = 25 %", "Asha 90.00 EUR, Jonas 30.00 EUR"],
    ["A,J,M,B", "Asha 30.00 EUR, Ben 30.00 EUR, Jonas 30.00 EUR, Mia 30.00 EUR"],
    ["Asha=70,Jonas=40", "the parts add up to 110.00 EUR of 120.00 EUR"],
    ["Asha=60%,Jonas=30%", "the percentages add up to 90, off by -10"],
    ["Asha=60%,Jonas", "if one member has a percentage, all must: use the form Asha=60%,Jonas=40%"],
    ["Asha=2x,Jonas=5", "if one member has shares, all must: use the form Asha=2x,Jonas"],
    ["Asha,Jonas,ash", "Asha is named twice"],
    ["Asha=much,Jonas", '"much" is not a valid split'],
    ["Asha=0.234,Jonas", 'EUR has 2 decimal places, but "0.234" has more'],
    ["Asha=70,50,Jonas", "Asha 70.50 EUR, Jonas 49.50 EUR"],
    ["Ａｓｈａ＝７０€、Jonas", "Asha 70.00 EUR, Jonas 50.00 EUR"],
    ["Asha=200,Jonas", "Jonas would have -80.00 EUR of 120.00 EUR"],
    ["Zoë", 'there is no "Zoë" in Trip'],
    [" , ", "no members specified"],
  ])("the split %s gives: %s", async (splitInput, expected) => {
    const expenseInput = { title: "Dinner", amount: "120 EUR", paid: "Asha", for: splitInput };
    expect(
      await describeResult(add(ledger, expenseInput, { ...nextWriteOptions(), preview: true })),
    ).toContain(expected);
  });
});

describe("parsing the payers of 120 EUR", () => {
  test.each([
    ["Asha=100,Jonas", "Asha and Jonas paid"],
    ["Asha=100,Jonas=10", "110.00 EUR of 120.00 EUR is paid"],
    ["Asha=2x", "Asha is a payer, so only an amount is allowed: use Asha=12.34"],
    ["Asha=130,Jonas", "Jonas would have -10.00 EUR of 120.00 EUR"],
  ])("the payer list %s gives: %s", async (paid, expected) => {
    const expenseInput = { title: "Dinner", amount: "120 EUR", paid, for: "Asha,Jonas" };
    const text = await describeResult(
      add(ledger, expenseInput, { ...nextWriteOptions(), preview: true }),
    );
    expect(text.replace("Jonas and Asha", "Asha and Jonas")).toContain(expected);
  });
});

test.each([
  ["120.50 EUR", "120.50 EUR"],
  ["1,234.50 eur", "1,234.50 EUR"],
  ["17,067 JPY", "17,067 JPY"],
  ["-20 EUR", "got back 20.00 EUR"],
  ["120,50 EUR", "120.50 EUR"],
  ["1,200 KWD", '"1,200" is ambiguous'],
  ["120.50", "has no currency, and the group has none yet"],
  ["0 EUR", "the amount is 0"],
  ["12.5 JPY", "JPY has 0 decimal places"],
  ["12 XYZ", "XYZ is not an ISO 4217 currency"],
])("adding an expense with the amount %s gives: %s", async (amount, expected) => {
  const expenseInput = { title: "Dinner", amount, paid: "Asha" };
  expect(
    await describeResult(add(ledger, expenseInput, { ...nextWriteOptions(), preview: true })),
  ).toContain(expected);
});

test("a preview writes nothing, and repeating a write with the same seed counts once", async () => {
  expect(await getNonzeroBalances("Trip")).toEqual([]);
  const dinner = { title: " Dinner ", amount: "120 EUR", paid: "Asha" };
  const writeOptions = nextWriteOptions();
  const previewText = await describeResult(add(ledger, dinner, { ...writeOptions, preview: true }));
  expect(await getNonzeroBalances("Trip")).toEqual([]);
  expect(await describeResult(add(ledger, dinner, writeOptions))).toBe(previewText);
  const later = { ...writeOptions, at: "2026-10-03T09:13:00.000Z" };
  expect(await describeResult(add(ledger, dinner, later))).toBe(previewText);
  expect(await getNonzeroBalances("Trip")).toEqual([
    "Asha 90.00 EUR",
    "Ben -30.00 EUR",
    "Jonas -30.00 EUR",
    "Mia -30.00 EUR",
  ]);
});

test("pay and forgive update the balances, and pay rejects invalid input", async () => {
  const payment = { from: "Jonas", to: "Asha", amount: "30 EUR" };
  expect(await describeResult(pay(ledger, payment, nextWriteOptions()))).toBe(
    "Jonas paid Asha 30.00 EUR.",
  );
  const forgiveness = { creditor: "Asha", debtor: "Mia", amount: "30 EUR", date: "2026-10-04" };
  expect(await describeResult(forgive(ledger, forgiveness, nextWriteOptions()))).toBe(
    "Asha forgave 30.00 EUR that Mia owed. No money moved.",
  );
  expect(await getNonzeroBalances("Trip")).toEqual(["Asha 30.00 EUR", "Ben -30.00 EUR"]);
  expect(await describeResult(pay(ledger, { ...payment, to: "jonas" }, nextWriteOptions()))).toBe(
    "Jonas is on both sides",
  );
  expect(
    await describeResult(pay(ledger, { ...payment, amount: "-3 EUR" }, nextWriteOptions())),
  ).toContain("more than 0");
  expect(
    await describeResult(pay(ledger, { ...payment, date: "2026-02-30" }, nextWriteOptions())),
  ).toContain("is not a valid date");
});

test("rename changes a group's or member's name, unless the name is already in use", async () => {
  await addPeople(ledger, { group: "Flat", members: ["Ann", "Bea"] }, nextWriteOptions());
  const dinner = { title: "Dinner", amount: "12 EUR", paid: "Ann" };
  expect(await describeResult(add(ledger, dinner, nextWriteOptions()))).toBe(
    "no group specified, and the ledger has several: pass `group`",
  );
  expect(
    await describeResult(add(ledger, { ...dinner, group: "fl" }, nextWriteOptions())),
  ).toContain("Ann paid 12.00 EUR");
  expect(
    await describeResult(
      rename(ledger, { group: "Flat", member: "Ann", to: "Bea" }, nextWriteOptions()),
    ),
  ).toContain("already");
  expect(
    await describeResult(
      rename(ledger, { group: "Flat", member: "Ann", to: "Ana" }, nextWriteOptions()),
    ),
  ).toBe("Renamed Ann to Ana in Flat.");
  expect(
    await describeResult(rename(ledger, { group: "Flat", to: "Trip" }, nextWriteOptions())),
  ).toContain("already");
  expect(
    await describeResult(rename(ledger, { group: "Flat", to: "House" }, nextWriteOptions())),
  ).toBe("Renamed Flat to House.");
  expect(await getNonzeroBalances("House")).toEqual(["Ana 6.00 EUR", "Bea -6.00 EUR"]);
});

describe("correcting entries", () => {
  const group = "Office";
  const people = { group, members: ["Asha", "Jonas", "Mia"] };
  const getNewestEntry = async () =>
    String(orThrow(await log(ledger, { group }))[0]?.entries[0]?.number);
  const undoLast = () => describeResult(undo(ledger, { group }, nextWriteOptions()));

  test("editing and deleting an expense can each be undone", async () => {
    await addPeople(ledger, people, nextWriteOptions());
    const lunch = { group, title: "Lunch", amount: "30 EUR", paid: "Asha" };
    await add(ledger, lunch, nextWriteOptions());
    const expectedBalances = ["Asha 20.00 EUR", "Jonas -10.00 EUR", "Mia -10.00 EUR"];
    expect(await getNonzeroBalances(group)).toEqual(expectedBalances);
    expect(
      await describeResult(edit(ledger, { group, entry: "lun", amount: "60" }, nextWriteOptions())),
    ).toContain("Corrected: Asha paid 60.00 EUR for “Lunch”");
    expect(await getNonzeroBalances(group)).toEqual([
      "Asha 40.00 EUR",
      "Jonas -20.00 EUR",
      "Mia -20.00 EUR",
    ]);
    expect(await undoLast()).toContain("Corrected: Asha paid 30.00 EUR for “Lunch”");
    expect(await getNonzeroBalances(group)).toEqual(expectedBalances);
    expect(
      await describeResult(remove(ledger, { group, entry: "Lunch" }, nextWriteOptions())),
    ).toContain("was deleted");
    expect(await getNonzeroBalances(group)).toEqual([]);
    expect(await undoLast()).toContain("Asha paid 30.00 EUR for “Lunch”");
    expect(await getNonzeroBalances(group)).toEqual(expectedBalances);
    const changes = { title: "Late lunch", paid: "Mia", for: "Jonas,Mia", date: "2026-10-01" };
    await edit(ledger, { group, entry: "Lunch", ...changes }, nextWriteOptions());
    expect(await getNonzeroBalances(group)).toEqual(["Jonas -15.00 EUR", "Mia 15.00 EUR"]);
  });

  test.each([
    [
      "a payment",
      () => pay(ledger, { group, from: "Jonas", to: "Mia", amount: "15 EUR" }, nextWriteOptions()),
    ],
    [
      "a forgiven debt",
      () =>
        forgive(
          ledger,
          { group, creditor: "Mia", debtor: "Jonas", amount: "15 EUR" },
          nextWriteOptions(),
        ),
    ],
  ])("%s can be undone, restored and edited", async (_, recordEntry) => {
    const before = await getNonzeroBalances(group);
    await recordEntry();
    expect(await getNonzeroBalances(group)).toEqual([]);
    await undoLast();
    expect(await getNonzeroBalances(group)).toEqual(before);
    await undo(ledger, { group, entry: await getNewestEntry() }, nextWriteOptions());
    expect(await getNonzeroBalances(group)).toEqual([]);
    await edit(
      ledger,
      { group, entry: await getNewestEntry(), amount: "5 EUR" },
      nextWriteOptions(),
    );
    expect(await getNonzeroBalances(group)).toEqual(["Jonas -10.00 EUR", "Mia 10.00 EUR"]);
    await undoLast();
    expect(await getNonzeroBalances(group)).toEqual([]);
    await undoLast();
    expect(await getNonzeroBalances(group)).toEqual(before);
  });

  test("edit and undo explain why an entry cannot be corrected", async () => {
    const tryEdit = async (entry: string, changes = {}) =>
      describeResult(edit(ledger, { group, entry, ...changes }, nextWriteOptions()));
    expect(await tryEdit("1", { amount: "3" })).toMatch(/^entry 1 was already edited or reversed/);
    expect(await tryEdit("99", { amount: "3" })).toContain("Office has no entry 99");
    expect(await tryEdit("Late lunch")).toContain("nothing to change");
    expect(await tryEdit("Breakfast", { amount: "3" })).toContain(
      'there is no "Breakfast" in Office',
    );
    await add(
      ledger,
      { group, title: "Tea", amount: "9 EUR", paid: "Asha=4,Mia", for: "Asha=9" },
      nextWriteOptions(),
    );
    expect(await tryEdit("Tea", { amount: "10" })).toMatch(/has several payers.*`paid`/);
    expect(await tryEdit("Tea", { amount: "10", paid: "Mia" })).toMatch(
      /was split by exact amounts.*`for`/,
    );
    await add(
      ledger,
      { group, title: "Tea", amount: "9 EUR", paid: "Mia", for: "Mia" },
      nextWriteOptions(),
    );
    expect(await tryEdit("Tea", { amount: "10" })).toContain("use the entry number");
    const emptyGroup = { group: "Nobody", members: ["Ann"] };
    await addPeople(ledger, emptyGroup, nextWriteOptions());
    expect(await describeResult(undo(ledger, { group: "Nobody" }, nextWriteOptions()))).toContain(
      "Nobody has no entries yet",
    );
  });

  test("the entries that explain a member's balance add up to it, and are listed newest first", async () => {
    expect(people.members).not.toEqual([]);
    for (const member of people.members) {
      const explanations = orThrow(await why(ledger, { group, member }));
      const sums = explanations
        .filter(({ minor }) => minor !== 0n)
        .map(({ text }) => `${member} ${text}`);
      expect(sums).toEqual(
        (await getNonzeroBalances(group)).filter((each) => each.startsWith(member)),
      );
      for (const { minor, parts } of explanations) {
        expect(parts.reduce((sum, part) => sum + part.minor, 0n)).toBe(minor);
        expect(parts.map(({ entry }) => entry)).toEqual(
          parts.map(({ entry }) => entry).toSorted((a, b) => b - a),
        );
      }
    }
  });
});

describe("leaving a group", () => {
  const leaveHome = (member: string, date?: string) =>
    describeResult(leave(ledger, { group: "Home", member, date }, nextWriteOptions()));

  test("requires a zero balance, and excludes the member from new splits until they rejoin", async () => {
    await addPeople(
      ledger,
      { group: "Home", members: ["Asha", "Ben", "Cleo"] },
      nextWriteOptions(),
    );
    const gas = { group: "Home", title: "Gas", amount: "90 EUR", paid: "Asha", date: "2026-09-30" };
    await add(ledger, gas, nextWriteOptions());
    expect(await leaveHome("Ben")).toBe(
      "Ben has a balance of -30.00 EUR: settle it before leaving",
    );
    await pay(
      ledger,
      { group: "Home", from: "Ben", to: "Asha", amount: "30 EUR" },
      nextWriteOptions(),
    );
    expect(await leaveHome("Ben")).toBe("Ben left Home on 2026-10-03.");
    expect(await leaveHome("Ben")).toBe("Ben already left Home on 2026-10-03");
    expect(
      await describeResult(add(ledger, { ...gas, date: undefined }, nextWriteOptions())),
    ).toContain("shared by");
    expect(await getNonzeroBalances("Home")).toEqual(["Asha 75.00 EUR", "Cleo -75.00 EUR"]);
    const later = { ...gas, for: "Ben", date: "2026-10-04" };
    expect(await describeResult(add(ledger, later, nextWriteOptions()))).toContain(
      "Ben left Home on 2026-10-03: `evenly group add Home Ben`",
    );
    // An expense dated before they left can still include them.
    expect(
      await describeResult(
        add(ledger, { ...gas, for: "Ben" }, { ...nextWriteOptions(), preview: true }),
      ),
    ).toContain("shared by Ben");
    expect(
      await describeResult(
        addPeople(ledger, { group: "Home", members: ["Ben", "Dora"] }, nextWriteOptions()),
      ),
    ).toBe("Added to Home: Dora.\nRejoined Home: Ben.");
    expect(
      await describeResult(
        add(ledger, { ...later, for: "Ben", amount: "-1 EUR", paid: "Ben" }, nextWriteOptions()),
      ),
    ).toContain("Ben");
    expect(await leaveHome("Ben", "2026-10-05")).toBe("Ben left Home on 2026-10-05.");
  });
});

describe("settling a group with three currencies", () => {
  const group = "Kyoto";
  const rates = { into: "EUR", rates: ["JPY=0.0061", "INR=0.011"] };
  const runSettle = (overrides = {}) =>
    describeResult(settle(ledger, { group, ...overrides }, nextWriteOptions()));

  test("converts all debts to one currency and leaves every balance at zero", async () => {
    await addPeople(ledger, { group, members: ["Asha", "Jonas", "Mia"] }, nextWriteOptions());
    for (const [title, amount, paid] of [
      ["Hotel", "48000 JPY", "Asha"],
      ["Dinner", "96.50 EUR", "Jonas"],
      ["Train", "5400 INR", "Mia"],
    ] as const) {
      await add(ledger, { group, title, amount, paid }, nextWriteOptions());
    }
    expect(await runSettle({ rates: { into: "EUR", rates: [] } })).toMatch(
      /^no exchange rate from (JPY|INR) to EUR:/,
    );
    expect(await runSettle({ rates: { into: "EUR", rates: ["JPY=-1"] } })).toContain(
      '"JPY=-1" is not a rate',
    );
    expect(await runSettle({ rates: { into: "EURO", rates: [] } })).toContain(
      "EURO is not an ISO 4217 currency",
    );
    const text = await runSettle({ rates });
    expect(text).toMatch(/exchanged 16,000 JPY for 97\.60 EUR with Asha/);
    expect(await getNonzeroBalances(group)).toEqual([]);
    expect(await runSettle()).toBe("nothing to settle in Kyoto");
  });

  test("forgives a debt that converts to less than a cent", async () => {
    await add(
      ledger,
      { group, title: "Sweet", amount: "1 JPY", paid: "Asha", for: "Mia" },
      nextWriteOptions(),
    );
    expect(await runSettle({ rates: { into: "EUR", rates: ["JPY=0.001"] } })).toContain(
      "Asha forgave 1 JPY",
    );
    expect(await getNonzeroBalances(group)).toEqual([]);
  });

  test("records only the payments of the members selected with `by`", async () => {
    await add(
      ledger,
      { group, title: "Tea", amount: "9 EUR", paid: "Asha", for: "Asha,Jonas,Mia" },
      nextWriteOptions(),
    );
    expect(await runSettle({ by: "Mia" })).toBe("Mia paid Asha 3.00 EUR.");
    expect(await getNonzeroBalances(group)).toEqual(["Asha 3.00 EUR", "Jonas -3.00 EUR"]);
    expect(await runSettle({ by: "Mia" })).toBe("nothing to settle in Kyoto");
  });
});

test("the ledger passes verification after all the operations in this file", async () => {
  expect(orThrow(await verify(ledger)).findings).toEqual([]);
});
