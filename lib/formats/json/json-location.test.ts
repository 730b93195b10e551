import { expect, test } from "vitest";
import { locateJsonPointer } from "./json-location.ts";

const text = '[ {"id": "a,]}", "in\\u0070ut": {"x": [1, -2.5e3, []]}} , {"a/b~": true}, {} ]';

const cases: readonly (readonly [pointer: string, found: string])[] = [
  ["", text],
  ["/0/id", '"a,]}"'],
  ["/0/input", '{"x": [1, -2.5e3, []]}'],
  ["/0/input/x/1", "-2.5e3"],
  ["/0/input/x/2", "[]"],
  ["/1/a~1b~0", "true"],
  ["/2", "{}"],
  ["/2/id", "{}"],
  ["/0/input/none/deeper", '{"x": [1, -2.5e3, []]}'],
  ["/9", text],
  ["/0/id/0", '"a,]}"'],
];

test.each(cases)(
  'locates the value at the pointer "%s", or its nearest existing ancestor',
  (pointer, expected) => {
    const { start, end } = locateJsonPointer(text, pointer);
    expect(text.slice(start, end)).toBe(expected);
  },
);

test("locates a value after a very long string", () => {
  const long = `["${"a\\n".repeat(3e6)}", 1]`;
  expect(locateJsonPointer(long, "/1")).toEqual({ start: long.length - 2, end: long.length - 1 });
});
