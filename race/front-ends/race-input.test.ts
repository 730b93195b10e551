import { describe, expect, test } from "vitest";
import { readExpectedRace, readExpectedScan } from "./race-input.ts";

describe.for([
  ["race", readExpectedRace],
  ["scan", readExpectedScan],
] as const)("the expected result of a %s", ([kind, readExpected]) => {
  test.for([
    ["no content", "", /\(1:1: /],
    ["a merge conflict", "{\n<<<<<<< HEAD", /\(2:1: /],
    ["another schema", `{"schema": "yichus.${kind}/2"}`, /"schema" is not/],
    ["a missing field", `\uFEFF{"schema": "yichus.${kind}/1"}`, /\(\/\w+: /],
  ] as const)("is refused with the cause if it has %s", ([, text, cause]) => {
    const context = { read: () => ({ ok: true, value: Buffer.from(text) }) };
    expect(() => readExpected("saved.json", context as never)).toThrow(cause);
  });
});
