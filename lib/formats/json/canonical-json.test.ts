import { describe, expect, test } from "vitest";
import { z } from "zod";
import { toCanonicalJson } from "./canonical-json.ts";
import { encodeWith } from "./encode-with.ts";

describe("canonical JSON", () => {
  test("uses two-space indentation, LF and one final newline, and keeps the key order", () => {
    expect(toCanonicalJson({ b: ["x", 1], a: null })).toBe(
      '{\n  "b": [\n    "x",\n    1\n  ],\n  "a": null\n}\n',
    );
  });

  test.for([
    [{ a: [Number.NaN] }, "/a/0: NaN cannot be represented exactly in JSON"],
    [{ a: -0 }, "/a: 0 cannot be represented exactly in JSON"],
    [{ a: 0.5 }, "/a: 0.5 cannot be represented exactly in JSON"],
    [{ a: 2 ** 53 }, "/a: 9007199254740992 cannot be represented exactly in JSON"],
    [{ a: 1n }, "/a: bigint is not JSON"],
    [{ a: undefined }, "/a: undefined is not JSON"],
    [{ a: { 10: "x" } }, '/a: the key "10" would be reordered'],
  ] as const)("rejects %o", ([value, message]) => {
    expect(() => toCanonicalJson(value)).toThrow(message);
  });

  test("encodeWith orders keys as the schema does and rejects unknown keys", () => {
    const schema = z.strictObject({ first: z.string(), second: z.string() });
    expect(encodeWith(schema, { second: "2", first: "1" })).toBe(
      '{\n  "first": "1",\n  "second": "2"\n}\n',
    );
    const withUnknownKey = { first: "1", second: "2", third: "3" };
    expect(() => encodeWith(schema, withUnknownKey)).toThrow("third");
  });
});
