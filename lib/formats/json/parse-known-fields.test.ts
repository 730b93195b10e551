import { expect, test } from "vitest";
import * as z from "zod";
import { parseKnownFields } from "./parse-known-fields.ts";

const schema = z.strictObject({
  version: z.literal(1),
  items: z.array(z.strictObject({ name: z.string(), of: z.strictObject({ it: z.int() }) })),
});
const document = { version: 1, items: [{ name: "a", of: { it: 1 } }] };

test.for([
  ["no unknown fields", document],
  ["an unknown top-level field", { ...document, more: [] }],
  [
    "unknown fields at every level",
    { ...document, more: {}, items: [{ name: "a", x: 1, of: { it: 1, y: 2 } }] },
  ],
] as const)("parses a document with %s without modifying it", ([, input]) => {
  const before = structuredClone(input);
  expect(parseKnownFields(schema, input)).toEqual(document);
  expect(input).toEqual(before);
});

test.for([
  ["a document of another version", { ...document, version: 2, more: 1 }],
  ["a document with a missing field", { version: 1, more: 1 }],
  ["a value that is not an object", "<html>"],
] as const)("rejects %s", ([, input]) => {
  expect(() => parseKnownFields(schema, input)).toThrow(z.core.$ZodError);
});
