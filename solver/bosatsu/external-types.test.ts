import { expect, test } from "vitest";
import { compile } from "./compile.ts";
import { findMismatchedExternals } from "./external-types.ts";

function findMismatches(...texts: readonly string[]): readonly string[] {
  const sources = texts.map((text, index) => ({ path: `${index}.bosatsu`, text }));
  const { packages, failed, problems } = compile(sources, { lints: "warn" });
  if (failed) throw new Error(JSON.stringify(problems));
  return findMismatchedExternals(packages);
}

const lazy = "package Bosatsu/Lazy\nexport Lazy, lazy\nexternal struct Lazy[a: +*]\n";

test.each([
  [
    "accepts a replacement external with the native type",
    `${lazy}external def lazy[b](fn: () -> b) -> Lazy[b]`,
    [],
  ],
  ["accepts a Bosatsu function that replaces an external", `${lazy}def lazy(n: Lazy[Int]): n`, []],
  [
    "ignores an external that has no native implementation",
    `${lazy}external def lazy[b](fn: () -> b) -> Lazy[b]\nexternal def x(n: Int) -> Int`,
    [],
  ],
  [
    "reports an external with a different parameter type",
    `${lazy}external def lazy[b](fn: b) -> Lazy[b]`,
    ["Bosatsu/Lazy::lazy"],
  ],
  [
    "reports an external with a less general type",
    `${lazy}external def lazy(fn: () -> Int) -> Lazy[Int]`,
    ["Bosatsu/Lazy::lazy"],
  ],
  [
    "ignores externals outside library packages",
    "package Own\nexternal def lazy(n: Int) -> Int",
    [],
  ],
])("findMismatchedExternals %s", (_, text, expected) => {
  expect(findMismatches(text)).toEqual(expected);
});

test("the library's own externals match their native implementations", () => {
  expect(findMismatches("package A\nfrom Bosatsu/Eval import done\nx = done(1)")).toEqual([]);
});
