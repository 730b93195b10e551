import { expect, test } from "vitest";
import { createRandomText, keyFormats } from "./key-formats.testing.ts";
import { extendKeyPattern, isRandomKeyPattern } from "./key-patterns.ts";

/** Returns the verdicts on many races, each of which has four keys from two calls. */
function listVerdicts(toKey: (count: number) => string): readonly boolean[] {
  const verdicts = Array.from({ length: 1000 }, () => {
    const pattern = [1, 2, 1, 2].map(toKey).reduce<string | undefined>(extendKeyPattern, undefined);
    return isRandomKeyPattern(pattern ?? "");
  });
  return [...new Set(verdicts)];
}

test.for(Object.entries(keyFormats))("%s keys are random", ([name, toKey]) => {
  const random = createRandomText(name);
  expect(listVerdicts(() => toKey(random))).toEqual([true]);
});

const random = createRandomText("keys");

test.for<[string, (count: number) => string]>([
  ["a count before a separator", (count) => `INV-${count}-${random(16)}`],
  ["a count after a separator", (count) => `${random(16)}_${count}`],
  ["a padded count", (count) => `000${count}${random(16)}`],
  ["a slug", (count) => `my-first-post${count > 1 ? "-2" : ""}-${random(16)}`],
  ["a label that depends on the order", (count) => `${count > 1 ? "late" : "gold"}_${random(16)}`],
  ["a discount", (count) => `SAVE${count}0${random(12)}`],
  ["few characters", () => random(8)],
  ["a time", () => `1893456000${random(3, "0123456789")}`],
  ["a natural key among random ones", (count) => (count > 1 ? random(24) : "counter")],
  ["a constant value", () => "cmjld2cjxh0000qzrmn831i7r"],
  ["an address", () => `${random(16)}@example.test`],
])("keys with %s are not random", ([, toKey]) => {
  expect(listVerdicts(toKey)).toEqual([false]);
});
