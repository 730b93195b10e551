import { expect, test } from "vitest";
import { parseListingView } from "./listing.ts";

const file = { name: "a.py", bytes: Buffer.from("a\r\n  b\r\nc\r\n"), sha256: "" };
const cut = (lines: string | undefined) =>
  parseListingView(file, { run: "a", kind: "input", lines }).text;

test.for([
  [undefined, "a\n  b\nc"],
  ["2", "  b"],
  ["1-2", "a\n  b"],
  ["2-", "  b\nc"],
] as const)("a listing of the lines %s is %j", ([lines, text]) => {
  expect(cut(lines)).toBe(text);
});

test.for(["0-1", "2-4", "3-2", "1,3", ""])("a listing refuses the lines %j", (lines) => {
  expect(() => cut(lines)).toThrow("a range within 1-3");
});

test("listings of one file share its decoded lines, unless one reads it as a terminal would", () => {
  const stream = { ...file, name: "stdout.txt", bytes: Buffer.from("a\rb\nc\n") };
  const list = (kind: "input" | "stream", lines: number) =>
    parseListingView(stream, { run: "a", kind, lines }).lines;
  expect(list("stream", 1)).toBe(list("stream", 2));
  expect([list("stream", 1), list("input", 1)]).toEqual([
    ["b", "c"],
    ["a", "b", "c"],
  ]);
});
