import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import { expect, test } from "vitest";
import { type BalanceChoice, selectBalance } from "./select.ts";

const createGroup = (name: string, balances: readonly string[]) => ({
  group: `id-${name}`,
  name,
  members: ["Ann", "Zoë"].map((each) => ({ member: `id-${each}`, name: each })),
  journals: [],
  balances: balances.map((it) => ({ member: `id-${it.slice(0, 3)}`, currency: it.slice(4) })),
});
const book = {
  currencies: [
    { currency: "EUR", exponent: 2 },
    { currency: "JPY", exponent: 0 },
  ],
  groups: [
    createGroup("Flat", ["Ann EUR"]),
    createGroup("Trip", ["Ann EUR", "Zoë EUR", "Ann JPY"]),
  ],
} as unknown as LedgerSnapshot;

test.for<[BalanceChoice, string, number]>([
  [{ member: "Zoe\u0308" }, "/groups/1/balances/1/minor", 2],
  [{ member: "Ann", group: "Flat" }, "/groups/0/balances/0/minor", 2],
  [{ member: "id-Ann", group: "Trip", currency: "JPY" }, "/groups/1/balances/2/minor", 0],
])("the balance %j is at %s", ([choice, pointer, decimals]) => {
  expect(selectBalance(book, choice)).toMatchObject({ pointer, decimals });
});

test.for<[BalanceChoice, string]>([
  [{ member: "Bea" }, "no balance of Bea. It has those of: Ann, Zoë"],
  [{ member: "Ann", currency: "EUR" }, 'several balances. Set one of: currency="EUR" group="Flat"'],
  [{ member: "Zoë", currency: "JPY" }, "no balance in JPY"],
])("the balance %j fails the build", ([choice, message]) => {
  expect(() => selectBalance(book, choice)).toThrow(message);
});
