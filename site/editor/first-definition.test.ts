import { expect, test } from "vitest";
import { findFirstDefinition } from "./first-definition.ts";

const header = "# About.\npackage A\n\nfrom B import (\n  b,\n)\n\nexport a\nexposes B\n\n";

test.for([
  "def a(x): x\n",
  "struct A(b: Int)\n",
  "a = b\n",
  "a: Int = b\n",
  "exported = b\n",
  "# One.\n# Two.\na = b\n",
])("the first definition after a header starts at %j", (definition) => {
  expect(findFirstDefinition(`${header}${definition}\nc = 1\n`)).toBe(header.length);
});

test("a file without a definition opens at its start", () => {
  expect(findFirstDefinition(header)).toBe(0);
});
