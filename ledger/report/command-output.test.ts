import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { expect, test } from "vitest";
import { formatBalances } from "./command-output.ts";

test("balances are aligned after names with wide characters, emoji and combining marks", async () => {
  const balances = ["山田太郎", "Ann 🙂", "Zoe\u0301"].map((name) => ({
    member: name,
    name,
    currency: "JPY",
    minor: toMinor(5n),
  }));
  const groups = [{ group: "trip", name: "Trip", balances }];
  expect(await formatBalances({ asOf: null, recordedUntil: null, groups })).toBe(
    "Trip\n  Ann 🙂    5 JPY\n  Zoe\u0301       5 JPY\n  山田太郎  5 JPY\n",
  );
});
