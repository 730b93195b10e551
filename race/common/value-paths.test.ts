import { expect, test } from "vitest";
import { findVaryingPaths, maskPaths } from "./value-paths.ts";

test.for([
  ['{"a": 1, "b": "x"}', '{"a": 1, "b": "y"}', '{"a": 1, "b": "(varies)"}'],
  ['[{"id": 1, "n": 2}]', '[{"id": 3, "n": 2}]', '[{"id": "(varies)", "n": 2}]'],
  ['{"k1": {"n": 1}, "n": 2}', '{"k2": {"n": 1}, "n": 2}', '{"(varies)": {"n": 1}, "n": 2}'],
  [
    '{"n": 9007199254740993, "t": 1}',
    '{"n": 9007199254740993, "t": 2}',
    '{"n": 9007199254740993, "t": "(varies)"}',
  ],
  ['{a,"b c"}', '{d,"e f"}', '{"(varies)","(varies)"}'],
  ["[1]", "[1, 2]", undefined],
  ["a", "b", undefined],
] as const)(
  "masking the parts in which the values %s and %s differ gives %s",
  ([one, other, expected]) => {
    const paths = findVaryingPaths(one, other);
    const mask = (value: string) => paths && maskPaths(value, (path) => paths.includes(path));
    expect([mask(one), mask(other)]).toEqual([expected, expected]);
  },
);
