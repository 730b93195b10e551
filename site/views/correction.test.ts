import { splitAmount } from "evenly/money/split.ts";
import { expect, test } from "vitest";
import { computeCorrectionJournals } from "./correction.ts";
import { formatSignedYen, formatThousands } from "./yen.ts";

test("the correction widget splits every price on its slider the same way as the ledger", () => {
  const names = ["asha", "jonas", "mika"];
  for (let price = 30_000n; price <= 90_000n; price += 3000n) {
    const parts = splitAmount(price, { mode: "equal", among: names }, "ryokan");
    if (!parts.ok) throw new Error("a price that cannot be shared");
    const [, , corrected = []] = computeCorrectionJournals(54_000n, price, names.length);
    const shares = parts.value.map(({ amount }) => -amount);
    expect(corrected).toEqual(shares.map((share, index) => (index === 2 ? share + price : share)));
    const all = computeCorrectionJournals(54_000n, price, names.length).flat();
    expect(all.reduce((sum, amount) => sum + amount, 0n)).toBe(0n);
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
