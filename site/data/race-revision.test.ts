import { readFileSync } from "node:fs";
import { decodeRace, type Race } from "@receipts/formats/solver/race.ts";
import { expect, test } from "vitest";
import { getRaceRevision } from "./race-revision.ts";

const run = "race/doctors";
const race = decodeRace(
  readFileSync(new URL(`../../accepted/${run}/race.json`, import.meta.url), "utf8"),
);
const { statements, transactions } = race;

test.for<[string, Partial<Race>, RegExp]>([
  ["no change", {}, /^$/],
  ["another title", { title: "nurses" }, /^$/],
  ["an edited statement", { statements: statements.with(0, { text: "select 1" }) }, /^\w{8}$/],
  ["reordered statements", { statements: statements.toReversed() }, /^\w{8}$/],
  ["swapped transactions", { transactions: transactions.toReversed() }, /^\w{8}$/],
])("the revision of a race after %s", ([, change, expected]) => {
  expect(getRaceRevision(run, { ...race, ...change })).toMatch(expected);
});
