import { expect, test } from "vitest";
import { checkOptions } from "./options.ts";

const describeUnknown = (names: readonly string[]) =>
  checkOptions<Record<string, unknown>>(
    "receipts",
    { words: {} },
    Object.fromEntries(names.map((name) => [name, true])),
  )?.message;

test("an unknown option without a near match gets the other options before the advice to remove it", () => {
  expect(describeUnknown(["layout", "messages"])).toBe(
    'receipts: unknown option "words". Use one of the options layout, messages instead, or remove it.',
  );
});

test.for([
  [0, "Remove it."],
  [1, "Use the option key0 instead, or remove it."],
  [31, "Use one of the documented options instead, or remove it."],
] as const)("with %i known options, the advice is: %s", ([length, advice]) => {
  const names = Array.from({ length }, (_, index) => `key${index}`);
  expect(describeUnknown(names)).toBe(`receipts: unknown option "words". ${advice}`);
});
