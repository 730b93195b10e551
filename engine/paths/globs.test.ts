import { expect, test } from "vitest";
import { matchesGlob } from "./globs.ts";

test.for([
  ["data/*.csv", "data/a b.csv", true],
  ["data/*.csv", "data/x/a.csv", false],
  ["data/*.csv", "data/.a.csv", false],
  ["data/*.csv", "data/axcsv", false],
  ["data/**", "data/x/y/a", true],
  ["data/**", "data/.git/a", false],
  ["**/*.py", "a.py", true],
  ["a (1)/?.txt", "a (1)/é.txt", true],
] as const)("the glob %s matches %s: %s", ([pattern, name, expected]) => {
  expect(matchesGlob(pattern, name)).toBe(expected);
});
