import { expect, test } from "vitest";
import { toIntegerDigits } from "./integer-digits.ts";

test.each([
  ["30.0", "30"],
  ["1e2", "100"],
  ["1.20E+1", "12"],
  ["-5.00", "-5"],
  ["1200e-2", "12"],
  ["0.0", "0"],
  ["-0.0", "0"],
  ["9007199254740993.0", "9007199254740993"],
  ["0012", "12"],
])("normalizes the integer %s to %s", (text, digits) => {
  expect(toIntegerDigits(text)).toBe(digits);
});

test.each(["30.5", "1e-1", "1.0000000000000000001", "12e-3", "", "x", "1.", "1e999", "1,0"])(
  "returns undefined for %j, which is not a supported integer",
  (text) => {
    expect(toIntegerDigits(text)).toBeUndefined();
  },
);
