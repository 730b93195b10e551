import { expect, test } from "vitest";
import { compareBytes } from "./compare-bytes.ts";

const encode = (text: string) => new TextEncoder().encode(text);

const cases = [
  ["compareBytes reports identical files as matching", "abc", "abc", "good 3"],
  ["compareBytes reports two empty files as matching", "", "", "good 0"],
  ["reports the offset of a changed byte", "abc", "abd", "bad 2"],
  ["reports the offset of an extra byte", "abc", "abcd", "bad 3"],
  ["reports the offset of a missing byte", "abc", "ab", "bad 2"],
  [
    "reports the pointer and both values when a JSON value differs",
    '{"a":[1,2]}',
    '{"a":[1,3]}',
    "bad 8 /a/1 2 3",
  ],
  ["reports only the offset when JSON differs in whitespace", '{"a":1}', '{"a": 1}', "bad 5"],
  ["reports only the offset when one file is not valid JSON", '{"a":1}', '{"a":', "bad 5"],
] as const;

test.each(cases)("%s", async (_, deployed, actual, expected) => {
  const outcome = await compareBytes("x", encode(deployed), encode(actual));
  if (outcome.verdict === "good") {
    expect(`good ${outcome.bytes}`).toBe(expected);
    return;
  }
  const { offset, difference } = outcome;
  const differenceFields = difference === undefined ? [] : Object.values(difference);
  expect(["bad", offset, ...differenceFields].join(" ")).toBe(expected);
  expect(outcome.deployed).not.toBe(outcome.here);
});
