import { afterAll, expect, test } from "vitest";
import { add, addPeople, edit, forgive, open, orThrow, pay } from "../index.ts";
import { parseAmountInput } from "../operations/input/parse-amount.ts";

const at = "2026-10-03T09:00:00.000Z";
const preview = { at, seed: "preview", preview: true };
const rent = { title: "Rent", amount: "30000 USD", paid: "Ann" };
const amount = "9.995 USD";

const ledger = orThrow(await open({ memory: true, decimalMark: "." }));
afterAll(ledger.close);
orThrow(await addPeople(ledger, { group: "Flat", members: ["Ann", "Bea"] }, { at, seed: "flat" }));
orThrow(await add(ledger, rent, { at, seed: "rent" }));

test.each([
  ["9.995 USD", undefined, "rejected"],
  ["9,995 USD", undefined, "rejected"],
  ["9.995 USD", ".", "rejected"],
  ["9.995 USD", ",", 999500n],
  ["9,995 USD", ".", 999500n],
  ["9,995 USD", ",", "rejected"],
  ["-9.990 USD", ".", -999n],
  ["0,125 USD", ",", "rejected"],
  ["1.500 JPY", ".", "rejected"],
  ["1.200 KWD", ",", 1200000n],
  ["1,200 KWD", ",", 1200n],
  ["12,50 EUR", ".", 1250n],
  ["12,00 JPY", undefined, "rejected"],
  ["-１２，０円", undefined, "rejected"],
  ["1,0000 JPY", ".", "rejected"],
  ["1234,0000 KRW", undefined, "rejected"],
  ["12,00 JPY", ",", 12n],
  ["1200,00 JPY", undefined, 1200n],
  ["1.200,00 JPY", undefined, 1200n],
  ["1200.00 JPY", undefined, 1200n],
  ["900,- ISK", undefined, 900n],
] as const)("%s with the decimal mark %s is %s", (text, decimalMark, expected) => {
  const parsed = parseAmountInput(text, { currencies: [], decimalMark });
  expect(parsed.ok ? parsed.value.minor : "rejected").toBe(expected);
});

test.each(
  Object.entries({
    "an expense": () => add(ledger, { ...rent, amount }, preview),
    "a payer's part": () => add(ledger, { ...rent, paid: "Ann=9.995,Bea" }, preview),
    "a share": () => add(ledger, { ...rent, for: "Ann=9.995,Bea" }, preview),
    "an edited total": () => edit(ledger, { entry: "Rent", amount }, preview),
    "an edited share": () => edit(ledger, { entry: "Rent", for: "Ann=+9.995,Bea" }, preview),
    "a payment": () => pay(ledger, { from: "Bea", to: "Ann", amount }, preview),
    "a write-off": () => forgive(ledger, { debtor: "Bea", creditor: "Ann", amount }, preview),
  }),
)("decimalMark rejects %s of 9.995 USD as too precise", async (_, call) => {
  expect(await call()).toMatchObject({
    problem: { code: "amount", message: expect.stringContaining("decimal") },
  });
});

test("decimalMark decides a weight such as 1.500x", async () => {
  const split = (weight: string) => add(ledger, { ...rent, for: `Ann=${weight},Bea` }, preview);
  expect(orThrow(await split("1.500x")).text).toBe(orThrow(await split("1.5x")).text);
});

test("open rejects another decimal mark", async () => {
  // @ts-expect-error Untyped callers can pass any value.
  const opened = await open({ memory: true, decimalMark: "dot" });
  expect(opened).toMatchObject({ problem: { code: "shape" } });
});
