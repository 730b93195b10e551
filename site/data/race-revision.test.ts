import { readFileSync } from "node:fs";
import { decodeRace, type Race } from "@receipts/formats/solver/race.ts";
import { expect, test } from "vitest";
import { getRaceRevision } from "./race-revision.ts";

const run = "race/ledger-once";
const race = decodeRace(
  readFileSync(new URL(`../../accepted/${run}/race.json`, import.meta.url), "utf8"),
);
const { statements, transactions } = race;

test.for<[string, Partial<Race>, boolean]>([
  ["no change", {}, true],
  ["another title", { title: "nurses" }, true],
  ["an edited statement", { statements: statements.with(0, { text: "select 1" }) }, false],
  ["reordered statements", { statements: statements.toReversed() }, false],
  ["swapped transactions", { transactions: transactions.toReversed() }, false],
])("the revision of a race after %s", ([, change, isKept]) => {
  expect(getRaceRevision({ ...race, ...change }) === getRaceRevision(race)).toBe(isKept);
});
