import { expect, test } from "vitest";
import { exchangeKey, expenseKey, reversalKey, settlementKey, writeOffKey } from "./keys.ts";

// These formats must not change: existing ledgers store them, and a repeated event finds its journal by them.
test("idempotency keys have a fixed format built only from ids and versions", () => {
  expect(expenseKey("e1", 3)).toBe("expense:e1:v3");
  expect(settlementKey("s1")).toBe("settlement:s1");
  expect(writeOffKey("w1")).toBe("write_off:w1");
  expect(exchangeKey("x1")).toBe("exchange:x1");
  expect(reversalKey("expense:e1:v3")).toBe("expense:e1:v3:reversal");
});
