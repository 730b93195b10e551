import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { migrationSources } from "./migrations/sources.ts";
import type { Database } from "./store/database.ts";
import { migrate } from "./store/migrate.ts";
import { openPglite } from "./store/pglite.ts";
import { evenlyWith } from "./testing/evenly.ts";

let ledger: Database;
beforeAll(async () => {
  ledger = await openPglite();
});
afterAll(() => ledger.close());

const guide = readFileSync("docs/evenly/quick-start.md", "utf8");
const [, trip = ""] = /## Share the costs of a trip[\s\S]*?```sh\n([\s\S]*?)```/.exec(guide) ?? [];
const lines = trip.trimEnd().split("\n");

test("the trip in the quick start runs without errors and leaves all three members at 0", async () => {
  let hasLedger = false;
  const person = {
    ownFolder: () => ({ path: "/home/asha/evenly", hasLedger }),
    today: () => "2026-10-03",
    ask: async () => undefined,
  };
  const open = async () => {
    if (!hasLedger) await migrate(ledger, migrationSources);
    hasLedger = true;
    return { ...ledger, close: async () => undefined };
  };
  const said: string[] = [];
  for (const line of lines) {
    const words = line.split(" ");
    expect(words.splice(0, 4)).toEqual(["npx", "--no", "--", "evenly"]);
    const { status, out, err } = await evenlyWith({ open, person }, words);
    expect({ line, status, err: err.replace(/^creating a ledger in .*\n/, "") }).toEqual({
      line,
      status: 0,
      err: "",
    });
    said.push(out);
  }
  const left = said.at(-1)?.match(/\S+ (?:EUR|INR|JPY)$/gm) ?? [];
  expect(left.length).toBeGreaterThanOrEqual(8);
  expect(left.filter((amount) => !/^0(\.00)? /.test(amount))).toEqual([]);
  for (const name of ["Asha", "Jonas", "Mia"]) expect(said.at(-1)).toContain(name);
});
