import { formatThousands } from "@receipts/formats/text/thousands.ts";
import { splitAmount } from "evenly/money/split.ts";
import { expect, test } from "vitest";
import { computeCorrectionJournals, priceRange } from "./correction.ts";
import { formatSignedYen } from "./yen.ts";

test("the correction widget splits every price on its slider the same way as the ledger", () => {
  const names = ["asha", "jonas", "mika"];
  const bill = { members: ["mika", ...names], enteredPrice: "48000" };
  for (let price = priceRange.min; price <= priceRange.max; price += priceRange.step) {
    const parts = splitAmount(BigInt(price), { mode: "equal", among: names }, "ryokan");
    if (!parts.ok) throw new Error("a price that cannot be shared");
    const [original = [], reversal, corrected] = computeCorrectionJournals(bill, BigInt(price));
    expect(corrected).toEqual([BigInt(price), ...parts.value.map(({ amount }) => -amount)]);
    expect(reversal).toEqual(original.map((amount) => -amount));
  }
});

test("formats amounts with a sign and thousands separators", () => {
  expect([0n, -1800n, 54_000n, 1_000_000n].map(formatSignedYen)).toEqual([
    "0",
    "−1,800",
    "+54,000",
    "+1,000,000",
  ]);
  expect(formatThousands(999n)).toBe("999");
});
