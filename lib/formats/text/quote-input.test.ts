import { expect, test } from "vitest";
import { quotedLengthMax, quoteInput } from "./quote-input.ts";

test.each([
  ["plain", '"plain"'],
  ['a "b"\n', '"a \\"b\\"\\n"'],
  ["\u001b[31m", '"\\u001b[31m"'],
  ["\u009b31m", '"\\u009b31m"'],
  ["a\u202eb\u2066", '"a\\u202eb\\u2066"'],
  ["\u200b\ufeff", '"\\u200b\\ufeff"'],
  ["\u{e0041}", '"\\udb40\\udc41"'],
  ["\ud800", '"\\ud800"'],
  ["夕食 é 🎉", '"夕食 é 🎉"'],
])("quotes %j as a JSON string with invisible characters escaped", (text, quoted) => {
  expect(quoteInput(text)).toBe(quoted);
  expect(JSON.parse(quoted)).toBe(text);
});

test("truncates a long text and reports how many characters were omitted", () => {
  const quoted = quoteInput("a".repeat(quotedLengthMax + 7));
  expect(quoted).toBe(`"${"a".repeat(quotedLengthMax)}" and 7 more characters`);
});
