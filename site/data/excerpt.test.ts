import { expect, test } from "vitest";
import { extractExcerpt } from "./excerpt.ts";

const text = ["one {", "  two", "    three", "  }", "one more", "end"].join("\n");

test.each([
  ["one {", "}", "1-4: one {|  two|    three|  }"],
  ["two", "}", "2-4: two|  three|}"],
  ["one {", "  }", "1-4: one {|  two|    three|  }"],
  ["two", "end", "2-6:   two|    three|  }|one more|end"],
  ["end", "end", "6-6: end"],
  ["one", "end", 'error: 2 lines contain "one"; name one'],
  ["four", "end", 'error: no line contains "four"'],
  ["end", "two", 'error: no line from 6 on contains "two"'],
])('extracts the lines from "%s" to "%s", or reports why it cannot', (from, to, expected) => {
  const result = extractExcerpt(text, from, to);
  const actual = result.ok
    ? `${result.value.first}-${result.value.last}: ${result.value.text.replaceAll("\n", "|")}`
    : `error: ${result.error}`;
  expect(actual).toBe(expected);
});
