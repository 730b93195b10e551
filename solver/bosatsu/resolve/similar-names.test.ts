import { expect, test } from "vitest";
import { findSimilarNames } from "./similar-names.ts";

const suggestions = [
  ["fea", ["fee", "feat", "x", "far"], ["feat", "fee"]],
  ["true", ["tree", "True"], ["True", "tree"]],
  ["x", ["y", "X", "xx"], ["X"]],
  ["length", ["lenght", "len", "length_List", "width"], ["lenght"]],
  ["aaaa", ["aaab", "aaac", "aaad", "aaae"], ["aaab", "aaac", "aaad"]],
  ["a_longer_name", ["b_longer_nam", "c_ligher_nam"], ["b_longer_nam"]],
] as const;
for (const [name, candidates, expected] of suggestions) {
  test(`findSimilarNames suggests the closest spellings of "${name}" among ${candidates.join(" ")}`, () => {
    expect(findSimilarNames(name, [...candidates, ...candidates])).toEqual(expected);
  });
}
