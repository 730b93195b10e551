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
  ledger = orThrow(await open({ memory: true }));
});
afterAll(() => ledger.close());

let told = 0;
function now(): WriteOptions {
  told += 1;
  return { at: "2026-10-03T09:12:00.000Z", seed: `telling ${told}` };
}

/** What was written, without the number and the day, or why not. */
async function said(telling: Promise<Result<WriteResult>>): Promise<string> {
  const result = await telling;
  return result.ok ? result.value.text.replaceAll(/^\d+ {2}\S+ {2}/gm, "") : result.problem.message;
}

async function owed(group: string): Promise<readonly string[]> {
  const all = orThrow(await balances(ledger));
  return all
    .filter(({ groupName, minor }) => groupName === group && minor !== 0n)
    .map(({ name, text }) => `${name} ${text}`)
    .sort();
}

test("a first expense needs a group, and a group people", async () => {
  const dinner = { title: "Dinner", amount: "12 EUR", paid: "Asha" };
  expect(await said(add(ledger, dinner, now()))).toContain("no groups yet");
  expect(await said(addPeople(ledger, { group: "Trip", members: [] }, now()))).toContain(
    "no members specified",
  );
  const people = { group: "Trip", members: ["Asha", "Jonas,Mia"] };
  expect(await said(addPeople(ledger, people, now()))).toBe(
    "Created group Trip: Asha, Jonas and Mia.",
  );
  expect(await said(addPeople(ledger, people, now()))).toContain("Trip already has these members");
  const more = { group: "trip", members: ["Mia", "Ben"] };
  expect(await said(addPeople(ledger, more, now()))).toBe("Added to Trip: Ben.");
});

describe("how a total of 120 EUR is shared", () => {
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
  ])("%s", async (shared, expected) => {
    const spending = { title: "Dinner", amount: "120 EUR", paid: "Asha", for: shared };
    expect(await said(add(ledger, spending, { ...now(), preview: true }))).toContain(expected);
  });
});

describe("who paid 120 EUR", () => {
  test.each([
    ["Asha=100,Jonas", "Asha and Jonas paid"],
    ["Asha=100,Jonas=10", "110.00 EUR of 120.00 EUR is paid"],
    ["Asha=2x", "Asha is a payer, so only an amount is allowed: use Asha=12.34"],
    ["Asha=130,Jonas", "Jonas would have -10.00 EUR of 120.00 EUR"],
  ])("%s", async (paid, expected) => {
    const spending = { title: "Dinner", amount: "120 EUR", paid, for: "Asha,Jonas" };
    const text = await said(add(ledger, spending, { ...now(), preview: true }));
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
])("an amount of %s", async (amount, expected) => {
  const spending = { title: "Dinner", amount, paid: "Asha" };
  expect(await said(add(ledger, spending, { ...now(), preview: true }))).toContain(expected);
});

test("a preview writes nothing, and the same told twice counts once", async () => {
  expect(await owed("Trip")).toEqual([]);
  const dinner = { title: " Dinner ", amount: "120 EUR", paid: "Asha" };
  const once = now();
  const planned = await said(add(ledger, dinner, { ...once, preview: true }));
  expect(await owed("Trip")).toEqual([]);
  expect(await said(add(ledger, dinner, once))).toBe(planned);
  const later = { ...once, at: "2026-10-03T09:13:00.000Z" };
  expect(await said(add(ledger, dinner, later))).toBe(planned);
  expect(await owed("Trip")).toEqual([
    "Asha 90.00 EUR",
    "Ben -30.00 EUR",
    "Jonas -30.00 EUR",
    "Mia -30.00 EUR",
  ]);
});

test("payments and debts that are let go", async () => {
  const paying = { from: "Jonas", to: "Asha", amount: "30 EUR" };
  expect(await said(pay(ledger, paying, now()))).toBe("Jonas paid Asha 30.00 EUR.");
  const forgiveness = { creditor: "Asha", debtor: "Mia", amount: "30 EUR", date: "2026-10-04" };
  expect(await said(forgive(ledger, forgiveness, now()))).toBe(
    "Asha forgave 30.00 EUR that Mia owed. No money moved.",
  );
  expect(await owed("Trip")).toEqual(["Asha 30.00 EUR", "Ben -30.00 EUR"]);
  expect(await said(pay(ledger, { ...paying, to: "jonas" }, now()))).toBe("Jonas is on both sides");
  expect(await said(pay(ledger, { ...paying, amount: "-3 EUR" }, now()))).toContain("more than 0");
  expect(await said(pay(ledger, { ...paying, date: "2026-02-30" }, now()))).toContain(
    "is not a valid date",
  );
});

test("groups and members are called otherwise, each name once", async () => {
  await addPeople(ledger, { group: "Flat", members: ["Ann", "Bea"] }, now());
  const dinner = { title: "Dinner", amount: "12 EUR", paid: "Ann" };
  expect(await said(add(ledger, dinner, now()))).toBe(
    "no group specified, and the ledger has Flat and Trip: select one with --group",
  );
  expect(await said(add(ledger, { ...dinner, group: "fl" }, now()))).toContain(
    "Ann paid 12.00 EUR",
  );
  expect(await said(rename(ledger, { group: "Flat", member: "Ann", to: "Bea" }, now()))).toContain(
    "already",
  );
  expect(await said(rename(ledger, { group: "Flat", member: "Ann", to: "Ana" }, now()))).toBe(
    "Renamed Ann to Ana in Flat.",
  );
  expect(await said(rename(ledger, { group: "Flat", to: "Trip" }, now()))).toContain("already");
  expect(await said(rename(ledger, { group: "Flat", to: "House" }, now()))).toBe(
    "Renamed Flat to House.",
  );
  expect(await owed("House")).toEqual(["Ana 6.00 EUR", "Bea -6.00 EUR"]);
});

describe("corrections", () => {
  const group = "Office";
  const people = { group, members: ["Asha", "Jonas", "Mia"] };
  const newest = async () => String(orThrow(await log(ledger, { group }))[0]?.entries[0]?.number);
  const undone = () => said(undo(ledger, { group }, now()));

  test("an expense is changed, undone, deleted, and back again", async () => {
    await addPeople(ledger, people, now());
    const lunch = { group, title: "Lunch", amount: "30 EUR", paid: "Asha" };
    await add(ledger, lunch, now());
    const even = ["Asha 20.00 EUR", "Jonas -10.00 EUR", "Mia -10.00 EUR"];
    expect(await owed(group)).toEqual(even);
    expect(await said(edit(ledger, { group, entry: "lun", amount: "60" }, now()))).toContain(
      "Corrected: Asha paid 60.00 EUR for “Lunch”",
    );
    expect(await owed(group)).toEqual(["Asha 40.00 EUR", "Jonas -20.00 EUR", "Mia -20.00 EUR"]);
    expect(await undone()).toContain("Corrected: Asha paid 30.00 EUR for “Lunch”");
    expect(await owed(group)).toEqual(even);
    expect(await said(remove(ledger, { group, entry: "Lunch" }, now()))).toContain("was deleted");
    expect(await owed(group)).toEqual([]);
    expect(await undone()).toContain("Asha paid 30.00 EUR for “Lunch”");
    expect(await owed(group)).toEqual(even);
    const changes = { title: "Late lunch", paid: "Mia", for: "Jonas,Mia", date: "2026-10-01" };
    await edit(ledger, { group, entry: "Lunch", ...changes }, now());
    expect(await owed(group)).toEqual(["Jonas -15.00 EUR", "Mia 15.00 EUR"]);
  });

  test.each([
    ["a payment", () => pay(ledger, { group, from: "Jonas", to: "Mia", amount: "15 EUR" }, now())],
    [
      "a debt that was let go",
      () => forgive(ledger, { group, creditor: "Mia", debtor: "Jonas", amount: "15 EUR" }, now()),
    ],
  ])("%s is taken back, counts again, and is changed", async (_, tell) => {
    const before = await owed(group);
    await tell();
    expect(await owed(group)).toEqual([]);
    await undone();
    expect(await owed(group)).toEqual(before);
    await undo(ledger, { group, entry: await newest() }, now());
    expect(await owed(group)).toEqual([]);
    await edit(ledger, { group, entry: await newest(), amount: "5 EUR" }, now());
    expect(await owed(group)).toEqual(["Jonas -10.00 EUR", "Mia 10.00 EUR"]);
    await undone();
    expect(await owed(group)).toEqual([]);
    await undone();
    expect(await owed(group)).toEqual(before);
  });

  test("what cannot be corrected says why", async () => {
    const wrong = async (entry: string, changes = {}) =>
      said(edit(ledger, { group, entry, ...changes }, now()));
    expect(await wrong("1", { amount: "3" })).toMatch(/^entry 1 was already edited or reversed/);
    expect(await wrong("99", { amount: "3" })).toContain("Office has no entry 99");
    expect(await wrong("Late lunch")).toContain("nothing to change");
    expect(await wrong("Breakfast", { amount: "3" })).toContain(
      'there is no "Breakfast" in Office',
    );
    await add(
      ledger,
      { group, title: "Tea", amount: "9 EUR", paid: "Asha=4,Mia", for: "Asha=9" },
      now(),
    );
    expect(await wrong("Tea", { amount: "10" })).toContain("has several payers");
    expect(await wrong("Tea", { amount: "10", paid: "Mia" })).toContain(
      "was split by exact amounts",
    );
    await add(ledger, { group, title: "Tea", amount: "9 EUR", paid: "Mia", for: "Mia" }, now());
    expect(await wrong("Tea", { amount: "10" })).toContain("use the entry number");
    const empty = { group: "Nobody", members: ["Ann"] };
    await addPeople(ledger, empty, now());
    expect(await said(undo(ledger, { group: "Nobody" }, now()))).toContain(
      "Nobody has no entries yet",
    );
  });

  test("a balance is the sum of what it is made of", async () => {
    expect(people.members).not.toEqual([]);
    for (const member of people.members) {
      const reasons = orThrow(await why(ledger, { group, member }));
      const sums = reasons
        .filter(({ minor }) => minor !== 0n)
        .map(({ text }) => `${member} ${text}`);
      expect(sums).toEqual((await owed(group)).filter((each) => each.startsWith(member)));
      for (const { minor, parts } of reasons) {
        expect(parts.reduce((sum, part) => sum + part.minor, 0n)).toBe(minor);
        expect(parts.map(({ entry }) => entry)).toEqual(
          parts.map(({ entry }) => entry).toSorted((a, b) => b - a),
        );
      }
    }
  });
});

describe("who leaves", () => {
  const going = (member: string, date?: string) =>
    said(leave(ledger, { group: "Home", member, date }, now()));

  test("is at 0, and out of new splits until they are back", async () => {
    await addPeople(ledger, { group: "Home", members: ["Asha", "Ben", "Cleo"] }, now());
    const gas = { group: "Home", title: "Gas", amount: "90 EUR", paid: "Asha", date: "2026-09-30" };
    await add(ledger, gas, now());
    expect(await going("Ben")).toBe("Ben has a balance of -30.00 EUR: settle it before leaving");
    await pay(ledger, { group: "Home", from: "Ben", to: "Asha", amount: "30 EUR" }, now());
    expect(await going("Ben")).toBe("Ben left Home on 2026-10-03.");
    expect(await going("Ben")).toBe("Ben already left Home on 2026-10-03");
    expect(await said(add(ledger, { ...gas, date: undefined }, now()))).toContain("shared by");
    expect(await owed("Home")).toEqual(["Asha 75.00 EUR", "Cleo -75.00 EUR"]);
    const later = { ...gas, for: "Ben", date: "2026-10-04" };
    expect(await said(add(ledger, later, now()))).toContain(
      "Ben left Home on 2026-10-03: `evenly group add Home Ben`",
    );
    // What happened before is theirs as well.
    expect(await said(add(ledger, { ...gas, for: "Ben" }, { ...now(), preview: true }))).toContain(
      "shared by Ben",
    );
    expect(await said(addPeople(ledger, { group: "Home", members: ["Ben", "Dora"] }, now()))).toBe(
      "Added to Home: Dora.\nRejoined Home: Ben.",
    );
    expect(
      await said(add(ledger, { ...later, for: "Ben", amount: "-1 EUR", paid: "Ben" }, now())),
    ).toContain("Ben");
    expect(await going("Ben", "2026-10-05")).toBe("Ben left Home on 2026-10-05.");
  });
});

describe("a trip in three currencies", () => {
  const group = "Kyoto";
  const rates = { into: "EUR", rates: ["JPY=0.0061", "INR=0.011"] };
  const settled = (settling = {}) => said(settle(ledger, { group, ...settling }, now()));

  test("is settled in one of them, to the last yen", async () => {
    await addPeople(ledger, { group, members: ["Asha", "Jonas", "Mia"] }, now());
    for (const [title, amount, paid] of [
      ["Hotel", "48000 JPY", "Asha"],
      ["Dinner", "96.50 EUR", "Jonas"],
      ["Train", "5400 INR", "Mia"],
    ] as const) {
      await add(ledger, { group, title, amount, paid }, now());
    }
    expect(await settled({ rates: { into: "EUR", rates: [] } })).toMatch(
      /^no exchange rate from (JPY|INR) to EUR:/,
    );
    expect(await settled({ rates: { into: "EUR", rates: ["JPY=-1"] } })).toContain(
      '"JPY=-1" is not a rate',
    );
    expect(await settled({ rates: { into: "EURO", rates: [] } })).toContain(
      "EURO is not an ISO 4217 currency",
    );
    const text = await settled({ rates });
    expect(text).toMatch(/exchanged 16,000 JPY for 97\.60 EUR with Asha/);
    expect(await owed(group)).toEqual([]);
    expect(await settled()).toBe("nothing to settle in Kyoto");
  });

  test("what is worth less than a cent is let go", async () => {
    await add(ledger, { group, title: "Sweet", amount: "1 JPY", paid: "Asha", for: "Mia" }, now());
    expect(await settled({ rates: { into: "EUR", rates: ["JPY=0.001"] } })).toContain(
      "Asha forgave 1 JPY",
    );
    expect(await owed(group)).toEqual([]);
  });

  test("only the payments count that some members made", async () => {
    await add(
      ledger,
      { group, title: "Tea", amount: "9 EUR", paid: "Asha", for: "Asha,Jonas,Mia" },
      now(),
    );
    expect(await settled({ by: "Mia" })).toBe("Mia paid Asha 3.00 EUR.");
    expect(await owed(group)).toEqual(["Asha 3.00 EUR", "Jonas -3.00 EUR"]);
    expect(await settled({ by: "Mia" })).toBe("nothing to settle in Kyoto");
  });
});

test("what was written stands in a ledger without a fault", async () => {
  expect(orThrow(await verify(ledger)).findings).toEqual([]);
});
