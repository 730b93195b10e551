import { expect, test } from "vitest";
import {
  getExchangeKey,
  getExpenseKey,
  getReversalKey,
  getSettlementKey,
  getWriteOffKey,
} from "./keys.ts";

// These formats must not change: existing ledgers store the keys, and use them to find the journal of a repeated
// event.
test("idempotency keys have a fixed format built only from ids and versions", () => {
  expect(getExpenseKey("e1", 3)).toBe("expense:e1:v3");
  expect(getSettlementKey("s1")).toBe("settlement:s1");
  expect(getWriteOffKey("w1")).toBe("write_off:w1");
  expect(getExchangeKey("x1")).toBe("exchange:x1");
  expect(getReversalKey("expense:e1:v3")).toBe("expense:e1:v3:reversal");
});
