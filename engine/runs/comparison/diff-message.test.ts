import { expect, test } from "vitest";
import { describeChangedLines } from "./diff-message.ts";

test.for([
  ["an inserted row", "a\nc\n", "a\nb\nc\n", /\)\n {4}\+ 2: b$/],
  ["a change late in a long line", `${"x".repeat(900)}1`, `${"x".repeat(900)}2`, /\+ 1: …x{159}2$/],
  ["many rows", "a\n".repeat(50), "b\n".repeat(50), /\+ 10: b\n {4}and 80 more$/],
  ["a control character", "a", "b\rc", /b\ufffdc$/],
  ["other line endings", "a\n", "a\r\n", /^none$/],
  ["binary data", "\0\0\0a", "\0\0\0b", /^none$/],
] as const)(
  "the changed lines of an output with %s stay readable",
  ([, before, after, expected]) => {
    expect(describeChangedLines(Buffer.from(before), Buffer.from(after)) ?? "none").toMatch(
      expected,
    );
  },
);
