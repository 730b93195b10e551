import fc from "fast-check";
import { expect, test } from "vitest";
import { type ExactJson, readExactJson } from "./exact-json.ts";
import { parsePlainJson, readPlainJson } from "./plain-json.ts";

test("law: what JSON.stringify writes is read as JSON.parse reads it", () => {
  const doubles = (_: string, value: unknown) =>
    typeof value === "bigint" ? Number(value) : value;
  fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      const text = JSON.stringify(value);
      expect(JSON.stringify(parsePlainJson(text), doubles)).toBe(JSON.stringify(JSON.parse(text)));
    }),
    { numRuns: 500 },
  );
});

test("whole numbers beyond a double are kept, and no key is special", () => {
  expect(parsePlainJson("[9007199254740991, 9007199254740993]")).toEqual([
    9007199254740991,
    9007199254740993n,
  ]);
  const read = parsePlainJson('{"__proto__": {"a": 1}}');
  expect(Object.keys(Object(read))).toEqual(["__proto__"]);
  expect(Object(read).a).toBeUndefined();
});

test("a key that stands twice is refused where it stands", () => {
  expect(() => parsePlainJson('{"a": 1,\n "a": 2}')).toThrow(
    new SyntaxError('2:2: the key "a" appears twice'),
  );
});

/** What `JSON.parse` would lose or read otherwise: keys that stand twice, and numbers that are not safe. */
const fields = [
  '"a": 1, "a": 2',
  '"b": 1, "\\u0062": 2',
  '"a:": ":\\":", "\\\\": 9007199254740993',
  '"c": -0, "d": 1.0',
  '"e": 1e400',
  '"f": 0.1, "1": [1e3]',
  '"__proto__": {"a": 1}',
  '"g": [{"a": 1}, {"a": "\\ud800"}]',
];

test("law: it is read and refused as by the exact reader", () => {
  const plain = (value: ExactJson): unknown => {
    if (typeof value === "bigint")
      return Number.isSafeInteger(Number(value)) ? Number(value) : value;
    if (Array.isArray(value)) return value.map(plain);
    if (!(value instanceof Map)) return value;
    return Object.fromEntries([...value].map(([key, item]) => [key, plain(item)]));
  };
  fc.assert(
    fc.property(
      fc.uniqueArray(fc.constantFrom(...fields), { maxLength: 2 }),
      fc.json({ maxDepth: 3 }),
      fc.constantFrom("", "\uFEFF", " ", "["),
      (some, other, before) => {
        const text = `${before}[{${some.join(", ")}}, ${other}]`;
        const exact = readExactJson(text);
        const expected = exact.ok ? { ok: true, value: plain(exact.value) } : exact;
        expect(readPlainJson(text)).toStrictEqual(expected);
      },
    ),
    { numRuns: 500 },
  );
});
