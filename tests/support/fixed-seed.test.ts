import fc from "fast-check";
import { expect, test } from "vitest";

test("a property test without a seed of its own gets the same inputs every time", () => {
  expect(fc.sample(fc.integer(), 20)).toEqual(fc.sample(fc.integer(), 20));
});
