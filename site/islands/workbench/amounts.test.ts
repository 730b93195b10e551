import { expect, test } from "vitest";
import { findAmount, replaceAmount } from "./amounts.ts";
import { formatBatch } from "./generate-batch.ts";

const format = (...amounts: readonly number[]) =>
  formatBatch(
    amounts.map((amount, index) => ({ id: `t${10 ** index}`, from: "A", to: "B", amount })),
  );

test("replaceAmount changes one transfer's amount and no other byte", () => {
  expect(replaceAmount(format(5, 5, 5), "t1", "120")).toBe(format(120, 5, 5));
  expect(replaceAmount(format(5, 5, 5), "t100", "7")).toBe(format(5, 5, 7));
  expect(findAmount(format(5, 6, 7), "t10")).toBe(6);
});

test.each([
  ["an amount beyond the slider's range", format(151)],
  ["a negative amount", format(-5)],
  ["another layout", JSON.stringify(JSON.parse(format(5)))],
])("findAmount offers no slider for %s", (_, batch) => {
  expect(findAmount(batch, "t1")).toBeUndefined();
});
