import { expect, test } from "vitest";
import * as z from "zod";
import { knownPart } from "./known-part.ts";

const schema = z.strictObject({
  version: z.literal(1),
  items: z.array(z.strictObject({ name: z.string(), of: z.strictObject({ it: z.int() }) })),
});
const document = { version: 1, items: [{ name: "a", of: { it: 1 } }] };

test.for([
  ["nothing more", document],
  ["more at the top", { ...document, more: [] }],
  [
    "more in every part",
    { ...document, more: {}, items: [{ name: "a", x: 1, of: { it: 1, y: 2 } }] },
  ],
] as const)("%s is read, and the document stays as it is", ([, given]) => {
  const before = structuredClone(given);
  expect(knownPart(schema, given)).toEqual(document);
  expect(given).toEqual(before);
});

test.for([
  ["another version", { ...document, version: 2, more: 1 }],
  ["a field that is missing", { version: 1, more: 1 }],
  ["no object", "<html>"],
] as const)("%s is not", ([, given]) => {
  expect(() => knownPart(schema, given)).toThrow(z.core.$ZodError);
});
