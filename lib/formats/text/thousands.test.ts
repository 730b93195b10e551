import { expect, test } from "vitest";
import { formatThousands } from "./thousands.ts";

test.each([
  [0, "0"],
  [999n, "999"],
  [1000, "1,000"],
  [-123456n, "-123,456"],
  ["-1234.5678", "-1,234.5678"],
  ["0.12345", "0.12345"],
  ["12345678901234567890123", "12,345,678,901,234,567,890,123"],
])("formatThousands writes %s as %s", (number, text) => {
  expect(formatThousands(number)).toBe(text);
});
