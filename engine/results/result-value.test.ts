import { expect, test } from "vitest";
import { countEntries } from "./result-value.ts";

test.for([
  ["stdout.txt", "[\n[1, 2, 3],\n4\n]\n", "", 2],
  ["stderr.txt", "[]\n", "", 0],
  ["stdout.txt", '{"a": [1]}', "", undefined],
  ["stdout.txt", "[[1, 2, 3]]", "/0", undefined],
  ["stdout.txt", "a,b\n1,2\n", "", undefined],
  ["notes.txt", "[1]", "", undefined],
] as const)("%s with %j has at %j a list of length %s", ([name, text, pointer, length]) => {
  expect(countEntries(name, Buffer.from(text), pointer)).toBe(length);
});
